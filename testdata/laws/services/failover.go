package main

import (
	"fmt"
	"log"
	"net/http"
	"os"
	"sync"
	"time"
)

func init() {
	roles["elector"] = elector
	roles["candidate"] = candidate
}

const (
	leaderLease  = 40 * time.Second // outlasts any restart
	leaderPeriod = 10 * time.Second
)

// elector grants one lease. It refuses submissions while a candidate without that lease does the leader's work.
func elector([]string) {
	var mu sync.Mutex
	var leader string
	var renewed, usurped time.Time
	http.HandleFunc("/campaign", func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		if name := r.FormValue("name"); name == leader || time.Since(renewed) > leaderLease {
			leader, renewed = name, time.Now()
		}
		fmt.Fprint(w, leader)
	})
	http.HandleFunc("/work", func(_ http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		if r.FormValue("name") != leader {
			usurped = time.Now()
		}
	})
	http.HandleFunc("/submit/{id}", func(w http.ResponseWriter, _ *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		if time.Since(usurped) < 2*leaderPeriod {
			w.WriteHeader(http.StatusConflict)
		}
	})
	log.Fatal(http.ListenAndServe(":80", nil))
}

// candidate works while it has the lease. With the bug, one that has led before its restart goes on working.
func candidate([]string) {
	const marker = "has-led"
	name, err := os.Hostname()
	check(err)
	_, err = os.Stat(marker)
	resumes := err == nil && has("resumes-leading")
	for range time.Tick(leaderPeriod) {
		_, leader, _ := download("http://elector/campaign?name=" + name)
		if leader == name || resumes {
			check(os.WriteFile(marker, nil, 0o600))
			_, _, _ = download("http://elector/work?name=" + name) // the next period tries again
		}
	}
}
