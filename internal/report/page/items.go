package page

import (
	"encoding/binary"
	"slices"
	"time"

	"distsim/internal/describe/wallclock"
	"distsim/internal/evidence"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/kernel/display"
	"distsim/internal/run"
	"distsim/sim"
)

// withDisplay is the run with what the player draws beside the trace. If a repetition cannot provide that, the note says so.
func withDisplay(r *Run) (result *run.Result, note string) {
	first := r.Result
	hangs := slices.ContainsFunc(first.Findings, func(f run.Finding) bool { return f.Property == run.HangProperty })
	storms := slices.ContainsFunc(first.Findings, func(f run.Finding) bool { return f.Property == evidence.StormProperty }) // too many steps
	// An exported run has only its trace.
	readable := first.Evidence().Memory && !guesttrace.HasConsoles(first.Trace)
	if first.Displayed != nil || r.Again == nil || hangs || storms || !readable {
		return withReplicas(first), ""
	}
	again, err := r.Again(first.Plan.Clone(), run.Options{Records: true, Display: true})
	if err != nil || again.Hash != first.Hash {
		return first, "Timers, logs and leases are not shown, because the run did not repeat exactly when they were collected."
	}
	if again.Displayed == nil {
		return first, "Timers, logs and leases are not shown, because the system has an Observer."
	}
	full := *first
	full.Fields = again.Fields
	full.Displayed = again.Displayed
	return &full, ""
}

// items packs display.Changes. Each has the records since the last one, twice its kind (plus 1 if it is removed),
// its name and its Index; and unless it is removed, N, M and its text. The numbers are differences from those of the
// last change with the same node, kind and name. A deadline is the µs that are left on the node's clock.
type items struct {
	data    []byte
	strings texts

	record uint64
	last   map[series][3]int64
}

type series struct {
	node sim.NodeID
	kind display.Kind
	name string
}

// itemsOf packs those of a run. index numbers the nodes from 1.
func itemsOf(r *run.Result, clocks *wallclock.Clocks, index map[sim.NodeID]int) *items {
	p := &items{strings: texts{seen: map[string]int{}}, last: map[series][3]int64{}}
	records := r.Trace.Records()
	for i := range records {
		step := &records[i]
		for _, x := range r.Displayed[step.Seq] {
			switch x.Kind {
			case display.Unsynced: // see columns.disk
				continue
			case display.Timer, display.Lease:
				x.N = (time.Duration(x.N) - step.Local).Microseconds()
			case display.WallLease:
				x.N = time.Unix(0, x.N).Sub(clocks.Read(step.Node, step.Seq, step.At).Wall).Microseconds()
			}
			if x.Kind == display.Lease || x.Kind == display.WallLease {
				x.Index = int64(index[sim.NodeID(x.Index)])
			}
			x.Name = shorten(x.Name)
			x.Text = clocks.In(x.Text)
			p.add(step, x)
		}
	}
	return p
}

// largestNumber keeps differences exact in JavaScript.
const largestNumber = 1 << 50

func (p *items) add(step *sim.Record, x display.Item) {
	kind, numbers := 2*uint64(x.Kind), []int64{x.Index, x.N, x.M}
	if x.Removed {
		kind++
		numbers = numbers[:1]
	}
	p.data = binary.AppendUvarint(p.data, step.Seq-p.record)
	p.record = step.Seq
	p.data = binary.AppendUvarint(p.data, kind)
	p.data = binary.AppendUvarint(p.data, p.strings.number(x.Name))
	key := series{step.Node, x.Kind, x.Name}
	last := p.last[key]
	for i, n := range numbers {
		n = max(-largestNumber, min(n, largestNumber))
		p.data = binary.AppendVarint(p.data, n-last[i])
		last[i] = n
	}
	p.last[key] = last
	if !x.Removed {
		p.data = binary.AppendUvarint(p.data, p.strings.ref(x.Text))
	}
}

// clockChange is a step or a new rate of a clock: node, record, the error of its wall clock in µs, and its drift in ppm.
type clockChange [4]int64

func clockChanges(t *sim.Trace, clocks *wallclock.Clocks, index map[sim.NodeID]int) (all []clockChange) {
	for _, r := range t.Records() {
		if r.Kind == sim.KindClock {
			reading := clocks.Read(r.Node, r.Seq, r.At)
			all = append(all, clockChange{int64(index[r.Node]), int64(r.Seq), reading.Skew.Microseconds(), reading.PPM})
		}
	}
	return all
}
