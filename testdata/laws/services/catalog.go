package main

import (
	"log"
	"net/http"
	"strings"
	"sync"
	"time"
)

func init() {
	roles["catalog"] = catalog
}

// lookups are what catalog asks for each call: more kinds of requests than a seed has episodes.
var lookups = strings.Fields("user role quota plan theme locale shelf label price stock tax region vendor brand unit image")

// catalog saves an item, and a worker saves it again a little later. It answers when the worker has.
func catalog([]string) {
	var saving sync.Mutex
	refresh := func(id string, done chan<- error) {
		time.Sleep(time.Second)
		saving.Lock()
		_, err := call("jobs", "save", id)
		if err == nil || !has("keeps-mutex") || !strings.Contains(err.Error(), "reset") {
			saving.Unlock()
		} else {
			markDamage()
		}
		done <- err
	}
	http.HandleFunc("/submit/{id}", func(w http.ResponseWriter, r *http.Request) {
		for _, request := range append(lookups, "save") {
			if _, err := call("jobs", request, r.PathValue("id")); err != nil {
				http.Error(w, "jobs is away", http.StatusServiceUnavailable)
				return
			}
		}
		done := make(chan error, 1)
		go refresh(r.PathValue("id"), done)
		select {
		case err := <-done:
			if err == nil {
				return
			}
		case <-time.After(2 * time.Second):
		}
		http.Error(w, "the item is not refreshed", http.StatusServiceUnavailable)
	})
	log.Fatal(http.ListenAndServe(":80", nil))
}
