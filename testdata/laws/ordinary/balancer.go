// Balancer spreads requests over two servers, ejecting one that fails three checks.
// Bug: an ejected server is no longer checked, so it never comes back.

package main

import (
	"errors"
	"sync/atomic"
	"time"
)

type upstream struct {
	host    string
	healthy atomic.Bool
}

func (u *upstream) watch() {
	waitFor(u.host)
	misses := 0
	for {
		if failed("check "+u.host, expect(u.host+"/health", "ok")) {
			misses++
		} else {
			misses = 0
		}
		u.healthy.Store(misses < 3)
		if buggy && misses == 3 {
			damage()
			return
		}
		time.Sleep(10 * time.Second)
	}
}

func runBalancer() {
	servers := []*upstream{{host: "web1"}, {host: "web2"}}
	for _, server := range servers {
		go server.watch()
	}
	var turn atomic.Int64
	route("/page/", func(key, _ string) (string, error) {
		first := int(turn.Add(1))
		for n := range servers {
			server := servers[(first+n)%len(servers)]
			if !server.healthy.Load() {
				continue
			}
			page, err := get(server.host + "/page/" + key)
			if !failed("proxy", err) {
				return page, nil
			}
		}
		return "", errors.New("no healthy upstream")
	})
	serve()
}

func probeBalancer() error {
	return expect("balancer/page/home", "content for home")
}
