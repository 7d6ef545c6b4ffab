// Package course has tests that get the defaults of a course lab.
package course

import (
	"testing"

	_ "distsim/cmd/simctl/internal/stress/testdata/course/tester"
)

func TestLeavesApplier(t *testing.T) {
	applied := make(chan int)
	go func() { applied <- 1 }()
}

func TestUnsolved(t *testing.T) { t.Fatal("no leader") }
