//go:build linux && amd64

package tracer_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	simrun "distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
)

// logsOf runs two servers for 15 s under some semantics, and returns the lines of each. The fault strikes n1 at 5 s for 1 s.
func logsOf(t *testing.T, version int, node func() sim.Node, fault faults.Fault) (n1, n2 []string) {
	t.Helper()
	const end = 15 * time.Second
	system := simrun.System{Chaos: end, Build: func(s *simrun.Setup) {
		s.World.AddServer(node)
		s.World.AddServer(node)
		s.World.AddClient(func() sim.Node { return sim.NewProc(func(p *sim.Proc) { p.Sleep(end) }) })
	}}
	entries := []faults.Entry{{At: sim.Time(5 * time.Second), For: time.Second, Fault: fault}}
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1, Semantics: version, Faults: entries}, simrun.Options{Records: true})
	must(t, err)
	if len(r.Findings) > 0 {
		t.Fatal(r.Findings)
	}
	lines := map[sim.NodeID][]string{}
	for _, x := range r.Trace.Records() {
		if x.Kind == sim.KindLog {
			lines[x.Node] = append(lines[x.Node], x.Text)
		}
	}
	return lines[sim.Server(1)], lines[sim.Server(2)]
}

var (
	first     = faults.On(sim.Server(1))
	kill      = faults.Crash{Target: first, Model: sim.KeepAll}
	powerLoss = faults.Crash{Target: first, Model: sim.LoseAll}
)

// uptimeIn returns the first reading in a line of the probe "uptimes", and checks the others.
func uptimeIn(t *testing.T, line string) (seconds int) {
	t.Helper()
	_, err := fmt.Sscan(line, &seconds)
	must(t, err)
	if want := fmt.Sprint(seconds) + strings.Repeat(fmt.Sprint(" ", seconds+3), 5); line != want {
		t.Errorf("the clocks read %q, want %q", line, want)
	}
	return seconds
}

func TestMonotonicClockCountsFromTheBootOfItsMachine(t *testing.T) {
	node := probe(t).Node("uptimes")
	n1, n2 := logsOf(t, faults.Semantics, node, kill)
	before := uptimeIn(t, n1[0])
	if other := uptimeIn(t, n2[0]); before == other || min(before, other) < 3600 {
		t.Errorf("the machines have been up for %d s and %d s, want different times of at least an hour", before, other)
	}
	if after := uptimeIn(t, n1[1]); after != before+6 {
		t.Errorf("a kill takes the clock from %d to %d, want %d", before, after, before+6)
	}
	n1, _ = logsOf(t, semantics.Uptime.Since(), node, powerLoss)
	if after := uptimeIn(t, n1[1]); after > 30 {
		t.Errorf("after a power loss the clock reads %d, want at most 30", after)
	}
	n1, _ = logsOf(t, semantics.Uptime.Before(), node, powerLoss)
	if before, after := uptimeIn(t, n1[0]), uptimeIn(t, n1[1]); before != 1 || after != 7 {
		t.Errorf("an old plan has the clock at %d and %d, want 1 and 7", before, after)
	}
}

func TestSharedMemoryOutlivesAllButAPowerLoss(t *testing.T) {
	const (
		fresh = "file=1,1 named=1 segment=1 set=1 undone=1 abandoned=0 removed=0"
		kept  = "file=2,2 named=2 segment=2 set=2 undone=1 abandoned=1 removed=0"
	)
	p := probe(t)
	p.Restart = 10 * time.Second
	for _, c := range []struct {
		name      string
		semantics int
		fault     faults.Fault
		want      string
	}{
		{"kill", semantics.SharedMemory.Since(), kill, kept},
		{"terminate", faults.Semantics, faults.Terminate{Target: first}, kept},
		{"power loss", faults.Semantics, powerLoss, fresh},
		{"wipe", faults.Semantics, faults.Wipe{Target: first}, fresh},
		{"kill in an old plan", semantics.SharedMemory.Before(), kill, fresh},
	} {
		if got, _ := logsOf(t, c.semantics, p.Node("count_in_shared"), c.fault); !slices.Equal(got, []string{fresh, c.want}) {
			t.Errorf("%s: got %q, want the second line to be %q", c.name, got, c.want)
		}
	}
	if _, got := logsOf(t, faults.Semantics, p.Node("count_in_shared", "exit"), kill); !slices.Equal(got, []string{fresh, kept}) {
		t.Errorf("exit: got %q, want the second line to be %q", got, kept)
	}
}

func TestKillWithinAStepThatEmptiesSharedMemoryLosesNothing(t *testing.T) {
	w := sim.New(sim.Config{Seed: 1, Records: true})
	defer w.Close()
	id := w.AddServer(probe(t).Node("spool"))
	wakes := sim.Identity{Subject: sim.OfTimer, Node: id, Name: "guest.timer", K: 1}
	w.StrikeAt(sim.Strike{On: wakes, Node: id, Effect: 1, Model: sim.KeepAll}, nil)
	w.RunUntil(sim.Time(2 * time.Second))
	if w.Up(id) {
		t.Fatal("the kill has missed the step")
	}
	w.Restart(id)
	w.RunUntil(sim.Time(3 * time.Second))
	if got, want := output(t, w), "0\n1"; got != want {
		t.Errorf("the boots find %q copies of the job, want %q", got, want)
	}
}
