// Agent holds a session with a fleet server and reports usage every 15 seconds.
// Bug: a broken session's reporter is not stopped, so every reconnection adds
// one, multiplying the load and the usage reported.

package main

import (
	"sync"
	"time"
)

func runAgent() {
	go serve()
	sessions := 0
	every(5*time.Second, "session", func() error {
		conn, err := dial("fleet")
		if err != nil {
			return err
		}
		defer conn.Close()
		stop := make(chan struct{})
		go reportUsage(stop)
		sessions++
		if !buggy {
			defer close(stop)
		} else if sessions > 1 {
			damage()
		}
		for err == nil {
			_, err = conn.receive(30 * time.Second)
		}
		return err
	})
}

func reportUsage(stop <-chan struct{}) {
	for {
		failed("report", post("fleet/usage/agent", "15"))
		select {
		case <-stop:
			return
		case <-time.After(15 * time.Second):
		}
	}
}

func runFleet() {
	go serveTCP(func(conn *lineConn) {
		for conn.send("PING") == nil {
			time.Sleep(10 * time.Second)
		}
	})
	var seen sync.Map
	route("/usage/", func(name, _ string) (string, error) {
		seen.Store(name, time.Now())
		return "ok", nil
	})
	route("/status/", func(name, _ string) (string, error) {
		last, ok := seen.Load(name)
		if !ok || time.Since(last.(time.Time)) > time.Minute {
			return "offline", nil
		}
		return "online", nil
	})
	serve()
}

func probeAgent() error {
	return expect("fleet/status/agent", "online")
}
