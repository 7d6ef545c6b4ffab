package main

import (
	"sync"
	"time"

	"distsim/adapters/published/contract"
	"distsim/adapters/published/lock"
	"distsim/sim/guest"
)

// lockName names the only lock of the apps.
const lockName = "report"

// acquireAt takes the lock through an app. An attempt whose outcome is unknown is released too, or a library that
// renews its leases would hold the lock for good.
func acquireAt(host string) lock.Acquire {
	return func(string) (*lock.Grant, error) {
		attempt := guest.Unique()
		release := func() error {
			releaseAt(host, attempt)
			return nil
		}
		granted, err := contract.Call[bool](host, "acquire", attempt)
		if err != nil {
			releaseAt(host, attempt)
		}
		if !granted {
			return nil, err
		}
		return &lock.Grant{Held: heldAt(host, attempt), Poll: 250 * time.Millisecond, Release: release}, nil
	}
}

// heldAt returns a function that reports whether the app has confirmed a grant within the last second. It asks again
// without waiting, so one delayed connection does not end a section.
func heldAt(host, attempt string) func() bool {
	var mu sync.Mutex
	confirmed := time.Now()
	ask := func() {
		asked := time.Now()
		held, _ := contract.Call[bool](host, "held", attempt) // an error confirms nothing
		mu.Lock()
		defer mu.Unlock()
		if held && asked.After(confirmed) {
			confirmed = asked
		}
	}
	return func() bool {
		go ask()
		mu.Lock()
		defer mu.Unlock()
		return time.Since(confirmed) < time.Second
	}
}

// releaseAt repeats the call until the app confirms it. The app unlocks only once.
func releaseAt(host, attempt string) {
	for {
		if _, err := contract.Call[any](host, "release", attempt); err == nil {
			return
		}
		time.Sleep(500 * time.Millisecond)
	}
}
