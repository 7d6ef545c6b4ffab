//go:build linux && (amd64 || arm64)

package withguests

import (
	"os"
	"regexp"
	"sync"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/report/certify"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/guest"
)

// seats sells one seat in each round, to two buyers. Its argument says whether they check again under the lock.
var seats = guest.Func(func() {
	warmUp()
	for range 6 {
		s := &seat{careful: os.Args[1] == "careful"}
		go s.buy()
		time.AfterFunc(time.Millisecond, s.buy)
		time.Sleep(50 * time.Millisecond)
	}
})

type seat struct {
	sync.Mutex
	careful, sold bool
}

func (s *seat) buy() {
	s.Lock()
	free := !s.sold
	s.Unlock()
	s.Lock()
	defer s.Unlock()
	if free && s.sold && !s.careful {
		panic("sold twice")
	}
	s.sold = true
}

// shop is a subject of which all runs have the given kind of buyers.
func shop(buyers string) reduce.Subject {
	node := seats.Node(buyers)
	system := run.System{Chaos: 400 * time.Millisecond, Model: faults.Model{Kinds: []faults.Kind{"stall"}, Stall: time.Second},
		Build: func(s *run.Setup) { s.World.AddServer(node) }}
	return reduce.Subject{Run: system.Run}
}

// The plans stand for one that was recorded before an edit of the source.
func TestFixedDoesNotCertifyOnAnotherStatement(t *testing.T) {
	stalling := func(lines ...string) faults.Plan {
		stall := faults.Stall{Target: faults.On(sim.Server(1)), Lines: lines, By: 10 * time.Millisecond}
		before := faults.Near{Broken: 20, Of: 20, Distinct: true}
		return faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{{Fault: stall}}, Expect: &faults.Expect{Build: "earlier", Near: before}}
	}
	const buy = "withguests.(*seat).buy"
	for _, c := range []struct {
		edit, line, buyers string
		want               certify.Verdict
	}{
		{"above the function", buy + "+4 at old/edits_test.go:9", "hasty", certify.There},
		{"that puts a harmless lock there", buy + "+1 at old/edits_test.go:9", "hasty", certify.Moved},
		{"that puts no lock there", buy + "+2 at old/edits_test.go:9", "hasty", certify.Moved},
		{"under a plan with line numbers", "edits_test.go:37", "hasty", certify.Moved},
		{"that moves the race to another file", "withguests.warmUp+1 at old/programs_test.go:9", "hasty", certify.Moved},
		{"that fixes it, and moves the line", buy + "+2 at old/edits_test.go:9", "careful", certify.Fixed},
	} {
		got, err := certify.Check(shop(c.buyers), stalling(c.line), "panic", certify.Options{})
		if err != nil || got.Verdict != c.want || (got.Example != nil) != (c.buyers == "hasty") {
			t.Errorf("an edit %s: %+v, error %v; want %s", c.edit, got, err, c.want)
		}
	}
}

func TestRecordedStallsNameTheirFunctions(t *testing.T) {
	sample := faults.Stall{Target: faults.On(sim.Server(1)), OneIn: 1, SkipAtomics: true, Always: true}
	r, err := shop("careful").Run(faults.Plan{Version: faults.Version, Faults: []faults.Entry{{Fault: sample}}}, run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if got := r.Plan.Faults[0].String(); !regexp.MustCompile(`withguests\.\(\*seat\)\.buy\+4 at \S+/withguests/edits_test\.go:\d+`).MatchString(got) {
		t.Errorf("the recorded fault is %s", got)
	}
}
