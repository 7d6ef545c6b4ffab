// Tenants signs customers up and creates a bucket for each in the background.
// Bug: "already exists", after a lost reply, counts as a failure, so that tenant
// never becomes ready and is retried for ever.

package main

import (
	"log"
	"net/http"
	"sync"
	"time"
)

func runTenants() {
	db := openStore()
	stuck := map[string]bool{}
	go every(10*time.Second, "provision", func() error {
		for _, id := range db.list("pending/") {
			reply, err := call(http.MethodPost, "buckets/create/"+id, "")
			if err != nil {
				return err
			}
			if buggy && reply != "created" {
				log.Printf("provision %s: %s", id, reply)
				if !stuck[id] {
					stuck[id] = true
					damage()
				}
				continue
			}
			db.put("ready/"+id, "ready")
			db.remove("pending/" + id)
		}
		return nil
	})
	route("/signup/", func(id, name string) (string, error) {
		db.put("pending/"+id, name)
		return "accepted", nil
	})
	route("/status/", func(id, _ string) (string, error) {
		return db.get("ready/" + id)
	})
	serve()
}

func runBuckets() {
	db := openStore()
	var mu sync.Mutex
	route("/create/", func(id, _ string) (string, error) {
		// Allocating storage takes a moment.
		time.Sleep(500 * time.Millisecond)
		mu.Lock()
		defer mu.Unlock()
		if db.has(id) {
			return "already exists", nil
		}
		db.put(id, "bucket")
		return "created", nil
	})
	serve()
}

func probeTenants() error {
	return submitAndCheck("tenants/signup/", "acme", "tenants/status/", "ready")
}
