package main

import (
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"sync/atomic"
	"time"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

func init() {
	roles["front"] = front
	roles["smoke"] = smoke
	roles["browser"] = browser
}

// front passes HTTP requests on to the server jobs, through a pool. It also has three tasks that repeat a request: one
// for good, one until it has finished, and one for as long as this replica is the leader.
func front([]string) {
	pool := make(chan struct{}, 3)
	var gaveUp, leaked atomic.Bool
	http.HandleFunc("/submit/{id}", func(w http.ResponseWriter, r *http.Request) {
		select {
		case pool <- struct{}{}:
		case <-time.After(5 * time.Second):
			http.Error(w, "the pool is empty", http.StatusServiceUnavailable)
			return
		}
		_, err := call("jobs", "submit", r.PathValue("id"))
		if err == nil || !has("leaks") || leaked.Swap(true) { // only one leaks, so that the service still works
			<-pool
		} else {
			markDamage()
		}
		switch {
		case err != nil && has("forgets-call"):
			<-r.Context().Done()
		case err != nil && has("panics"):
			markDamage()
			go func() { panic("jobs is away") }()
		case err != nil || gaveUp.Load():
			http.Error(w, "jobs is away", http.StatusServiceUnavailable)
		}
	})
	go watchJobs(&gaveUp)
	go backfill()
	go lead()
	log.Fatal(http.ListenAndServe(":80", nil))
}

func watchJobs(gaveUp *atomic.Bool) {
	for seen := time.Now(); ; time.Sleep(2 * time.Second) {
		_, err := call("jobs", "ping")
		switch {
		case err == nil:
			seen = time.Now()
		case has("stops-polling"):
			markDamage()
			return
		case has("gives-up") && time.Since(seen) > 10*time.Minute:
			if !gaveUp.Swap(true) {
				markDamage()
			}
		}
	}
}

// backfill outlasts the time in which a run without faults learns what is periodic.
func backfill() {
	for end := time.Date(2024, 1, 1, 0, 3, 0, 0, time.UTC); time.Now().Before(end); time.Sleep(3 * time.Second) {
		_, _ = call("jobs", "backfill") // the next batch makes up for it
	}
}

// lead sends heartbeats while this replica has the lease.
func lead() {
	self, err := os.Hostname()
	check(err)
	for ; ; time.Sleep(4 * time.Second) {
		if holder, err := call("jobs", "lease", self); err == nil && holder[0] == self {
			_, _ = call("jobs", "heartbeat", self) // the next one makes up for it
		}
	}
}

func post(host, id string) error {
	reply, err := (&http.Client{Timeout: 3 * time.Second}).Get("http://" + host + "/submit/" + id)
	if err != nil {
		return err
	}
	defer reply.Body.Close()
	if reply.StatusCode != http.StatusOK {
		return errors.New(reply.Status)
	}
	return nil
}

// smoke HOST is a probe.
func smoke(args []string) {
	if err := post(args[0], guest.Unique()); err != nil {
		fmt.Println("cannot submit:", err)
		os.Exit(1)
	}
}

// browser HOST submits some work.
func browser(args []string) {
	pace(func() {
		id := guest.Unique()
		_, _ = guest.Do(ops.Submit{ID: id}, func() (bool, error) { return true, post(args[0], id) })
	})
}
