package main

import (
	"testing"
	"time"

	"distsim/internal/child"
)

// The shell only waits, and the process that computes has lost its parent. Its own limit ends it if measure does not.
func TestOrphansCountTowardsTheLimit(t *testing.T) {
	if err := adoptOrphans(); err != nil {
		t.Fatal(err)
	}
	const limit = 100 * time.Millisecond
	cmd := child.Command(t.Context(), "", "sh", "-c", `( (ulimit -t 20; while :; do :; done) & ) | cat`)
	u, err := measure(cmd, limit, func(time.Duration) {})
	if err == nil || !u.stopped || u.cpu <= limit {
		t.Errorf("got %+v and the error %v, want it killed after %v", u, err, limit)
	}
}
