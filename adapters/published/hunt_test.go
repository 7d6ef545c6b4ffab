//go:build hunt

package published

import (
	"os"
	"testing"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

// TestHunt is the test that a user of the library would write. It fails if it finds the bug.
func TestHunt(t *testing.T) {
	l, version := selected(t)
	t.Run(l.Name, func(t *testing.T) {
		s := l.test(t, version)
		if out := os.Getenv(OutVariable); out != "" {
			hunt.StartDir = out // which gets the plans
		}
		simtest.Run(t, s.config, func(_ *testing.T, w *sim.World) { s.build(w) })
	})
}

// TestBuild compiles and installs what a hunt needs.
func TestBuild(t *testing.T) {
	l, version := selected(t)
	l.test(t, version)
}

// TestWithoutFaults checks an entry without hunting its bug.
func TestWithoutFaults(t *testing.T) {
	l, version := selected(t)
	s := l.test(t, version)
	s.config.Faults = faults.Model{}
	outcome := simtest.Try(s.config, 1, s.build)
	if outcome.Failed() {
		t.Fatal(outcome.Report())
	}
	for _, op := range outcome.Result.Operations {
		if op.Outcome != history.OK && !op.Audit { // an audit is repeated until a slow queue has caught up
			t.Errorf("%v: %s", op, op.Note)
		}
	}
	t.Logf("%s %s: %d operations", l.Name, version, len(outcome.Result.Operations))
}

func selected(t *testing.T) (l Library, version string) {
	t.Helper()
	name := os.Getenv(LibraryVariable)
	l, ok := Lookup(name)
	if !ok {
		t.Fatalf("%s=%s: want the name of a library, such as one of %v", LibraryVariable, name, Names(Tuning))
	}
	switch which := os.Getenv(VersionVariable); which {
	case "", "bug":
		version = l.Bug
	case "fixed":
		version = l.Fixed
	case "current":
		version = l.Current
	default:
		t.Fatalf("%s=%s: want bug, fixed or current", VersionVariable, which)
	}
	if version == "" {
		t.Fatalf("%s has no such version; these have a current one: %v", name, CurrentNames())
	}
	return l, version
}
