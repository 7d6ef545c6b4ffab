//go:build linux

package laws

import (
	"slices"
	"testing"

	"distsim/internal/dev/testlevel"
)

// A law that ranges over the corpus runs in the gate on each kind of subject: Go guests, a native server and a Compose
// project. An image and a protocol with observed state must pass too, and their bugs must be found.
// Only Go guests have the bugs that the two laws of known causes need.
// These lists say what the further runs add to that.

// further has services, and bugs as SERVICE/BUG. They reach no code of distsim, or next to none, that the gate's other
// tests miss. A new service is in the gate until its coverage has been measured.
var further = []string{
	"catalog", "moving", "queue", "quorum", "shipping",
	"ordinary agent", "ordinary billing", "ordinary greeter", "ordinary recommend", "ordinary shipping", "ordinary tenants",

	"browsed/gives-up", "inbox/drains-pool", "migration/in-place", "migration/needs-db", "payments/random-key",
	"prefork/trusts-pid", "pricing/keeps-partial", "pricing/runs-out", "probed/forgets-call", "probed/gives-up",
	"replica/quits", "smoke/gives-up", "tiers/no-dedup", "tiers/no-sync",
}

// thorough has the bugs that the gate also shrinks, and for which it checks that their damage is reported.
var thorough = []string{
	"orders/new-key", "jobs/idles-out", "replica/keeps-quitting", "mutex/keeps-lock", "probed/stops-polling", "leases/no-fence",
	"tickets/saves-start", "twophase/aborts-alone", "journal/no-sync", "tiers/quits", "observed-raft/lost-vote",
	"pricing/loses-count", "chain/acks-alone", "orders/panics",
}

func isRelease(t *testing.T) bool { return testlevel.Pick(t, false, false, true) }

// corpus has the services and bugs of the level of the tests.
func corpus(t *testing.T) []subject {
	all := wholeCorpus(t)
	if testlevel.Further(t) {
		return all
	}
	all = slices.DeleteFunc(all, func(s subject) bool { return slices.Contains(further, s.name) })
	for i, s := range all {
		all[i].Bugs = slices.DeleteFunc(s.Bugs, func(b bug) bool { return slices.Contains(further, s.name+"/"+b.Name) })
	}
	return all
}

// isThorough reports whether the level of the tests checks all laws on a bug.
func (s *subject) isThorough(t *testing.T, b bug) bool {
	return isRelease(t) || slices.Contains(thorough, s.name+"/"+b.Name)
}

// A misspelled name would silently take a law out of the gate.
func TestSweepListsOfTheGateNameTheCorpus(t *testing.T) {
	var names []string
	for _, s := range wholeCorpus(t) {
		names = append(names, s.name)
		for _, b := range s.Bugs {
			names = append(names, s.name+"/"+b.Name)
		}
	}
	for _, name := range further {
		if !slices.Contains(names, name) {
			t.Errorf("further has %q, which is not in the corpus", name)
		}
	}
	for name := range rerun {
		if !slices.Contains(thorough, name) {
			t.Errorf("rerun has %q, which the gate does not shrink", name)
		}
	}
	missing := slices.Clone(thorough)
	for _, x := range allSettings {
		missing = append(missing, x.inGate+" with "+x.name)
	}
	for _, s := range corpus(t) {
		for _, b := range s.Bugs {
			missing = slices.DeleteFunc(missing, func(name string) bool { return name == s.name+"/"+b.Name })
		}
		for _, x := range s.tolerated() {
			missing = slices.DeleteFunc(missing, func(name string) bool { return name == s.name+" with "+x.name })
		}
	}
	if len(missing) > 0 {
		t.Errorf("the gate is meant to run %q, but its corpus lacks them", missing)
	}
}
