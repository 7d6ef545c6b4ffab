package main

import (
	"time"

	"distsim/adapters/published/contract"
	"distsim/adapters/published/lock"
	"distsim/sim/guest"
)

// acquireAt takes the lock through an app. An attempt whose outcome is unknown is released too, or a library that
// renews its leases would hold the lock for good.
func acquireAt(host string) lock.Acquire {
	return func() (*lock.Grant, error) {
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
		return &lock.Grant{Release: release}, nil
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
