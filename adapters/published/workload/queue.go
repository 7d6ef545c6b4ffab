package main

import (
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"time"

	"distsim/adapters/published/contract"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

func submitJobs(hosts []string) {
	for range 15 {
		time.Sleep(rand.N(800 * time.Millisecond))
		id := guest.Unique()
		guest.Do(ops.Submit{ID: id}, func() (bool, error) {
			_, err := contract.Call[any](oneOf(hosts), "enqueue", id)
			return true, err
		})
	}
}

func listJobs() {
	guest.Do(ops.Effects{Of: "run"}, func() ([]string, error) { return contract.Call[[]string]("ledger", "list") })
}

// serveLedger records the jobs that workers have done.
func serveLedger() {
	var mu sync.Mutex
	var done []string
	contract.Handle("/done/{id}", func(r *http.Request) (any, error) {
		mu.Lock()
		defer mu.Unlock()
		done = append(done, r.PathValue("id"))
		return nil, nil
	})
	contract.Handle("/list", func(*http.Request) (any, error) {
		mu.Lock()
		defer mu.Unlock()
		return slices.Clone(done), nil
	})
	contract.Serve()
}
