// Greeter is found through a registry, in which it renews a 90-second lease.
// Bug: a heartbeat answered with "not found" is only logged, so once the lease
// is gone the instance never registers again.

package main

import (
	"errors"
	"sync"
	"time"
)

func runGreeter() {
	registered := false
	var lost sync.Once
	go func() {
		waitFor("registry")
		every(30*time.Second, "registry", func() error {
			if registered {
				err := post("registry/heartbeat/greeter", "")
				if !errors.Is(err, errNotFound) {
					return err
				}
				if buggy {
					lost.Do(damage)
					return err
				}
			}
			err := post("registry/register/greeter", "greeter")
			registered = err == nil
			return err
		})
	}()
	route("/hello/", func(name, _ string) (string, error) {
		return "hello " + name, nil
	})
	serve()
}

func runRegistry() {
	const lease = 90 * time.Second
	var mu sync.Mutex
	hosts := map[string]string{}
	renewed := map[string]time.Time{}
	route("/register/", func(name, host string) (string, error) {
		mu.Lock()
		defer mu.Unlock()
		hosts[name] = host
		renewed[name] = time.Now()
		return "ok", nil
	})
	route("/heartbeat/", func(name, _ string) (string, error) {
		mu.Lock()
		defer mu.Unlock()
		if time.Since(renewed[name]) > lease {
			return "", errNotFound
		}
		renewed[name] = time.Now()
		return "ok", nil
	})
	route("/lookup/", func(name, _ string) (string, error) {
		mu.Lock()
		defer mu.Unlock()
		if time.Since(renewed[name]) > lease {
			return "", errNotFound
		}
		return hosts[name], nil
	})
	serve()
}

func probeGreeter() error {
	host, err := get("registry/lookup/greeter")
	if err != nil {
		return err
	}
	return expect(host+"/hello/world", "hello world")
}
