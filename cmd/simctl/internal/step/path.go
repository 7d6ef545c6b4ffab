package step

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"distsim/internal/describe/story"
	"distsim/internal/describe/wallclock"
	"distsim/internal/kernel/display"
	"distsim/internal/run"
	"distsim/sim"
)

// path is a run cut into steps.
type path struct {
	result  *run.Result
	trace   *sim.Trace
	records []sim.Record
	steps   []step
	of      []int // the step of each record, by its number − 1
	broken  map[int][]*run.Finding
	arrived map[uint64]uint64 // the end of a message's flight, by the record of its sending
	teller  *story.Teller
	clocks  *wallclock.Clocks
}

// step is an event, and what it brought about at once.
type step struct {
	seq  uint64   // the record of the event
	rest []uint64 // sends, writes, answers, violations …
}

func newPath(r *run.Result) *path {
	trace := withFields(r)
	p := &path{result: r, trace: trace, records: trace.Records(), clocks: wallclock.Of(trace), broken: map[int][]*run.Finding{},
		arrived: map[uint64]uint64{}, teller: story.New(r.Trace, r.Servers, r.Clients)}
	frees := map[uint64]bool{} // syncs that held sends waited for
	for i := range p.records {
		switch r := &p.records[i]; r.Kind {
		case sim.KindSend:
			frees[r.Cause2] = true
		case sim.KindDeliver, sim.KindMiss:
			p.arrived[r.Cause] = r.Seq
		}
	}
	p.of = make([]int, len(p.records))
	for i := range p.records {
		r := &p.records[i]
		at, within := p.within(r, frees)
		if !within {
			at = len(p.steps)
			p.steps = append(p.steps, step{seq: r.Seq})
		} else {
			p.steps[at].rest = append(p.steps[at].rest, r.Seq)
		}
		p.of[i] = at
	}
	for i := range r.Findings {
		f := &r.Findings[i]
		at := p.holding(f.Seq)
		p.broken[at] = append(p.broken[at], f)
	}
	return p
}

// withFields is the trace of a run as if Views showed all fields of its nodes.
func withFields(r *run.Result) *sim.Trace {
	if len(r.Fields) == 0 {
		return r.Trace
	}
	records := slices.Clone(r.Trace.Records())
	for i := range records {
		if fields := r.Fields[records[i].Seq]; fields != nil {
			records[i].Fields = slices.Concat(records[i].Fields, fields)
		}
	}
	return sim.TraceOf(r.Trace, records)
}

// within says which step a record belongs to; false: it begins one.
func (p *path) within(r *sim.Record, frees map[uint64]bool) (int, bool) {
	last := len(p.steps) - 1
	cause := cmp.Or(r.Cause2, r.Cause)
	switch r.Kind {
	case sim.KindBoot, sim.KindTimer, sim.KindDeliver, sim.KindMiss, sim.KindResume, sim.KindFault, sim.KindHeal, sim.KindSkip, sim.KindPhase:
		return 0, false
	case sim.KindSynced:
		if frees[r.Seq] {
			return 0, false
		}
	}
	if cause != 0 && r.Kind != sim.KindUnsent && p.records[cause-1].At == r.At {
		return p.of[cause-1], true
	}
	switch r.Kind {
	case sim.KindSend, sim.KindCrash, sim.KindRestart, sim.KindPause, sim.KindHalt, sim.KindClock, sim.KindUpgrade, sim.KindWipe:
		return 0, false
	}
	return last, last >= 0
}

// holding is the step of a record; the last one for a number beyond the end.
func (p *path) holding(seq uint64) int {
	if seq == 0 {
		return 0
	}
	return p.of[min(seq, uint64(len(p.of)))-1]
}

func (p *path) at(seq uint64) *sim.Record { return &p.records[seq-1] }

// event is the record of a step's event.
func (p *path) event(i int) *sim.Record { return p.at(p.steps[i].seq) }

// end is the last record before the next step.
func (p *path) end(i int) uint64 {
	if i+1 < len(p.steps) {
		return p.steps[i+1].seq - 1
	}
	return uint64(len(p.records))
}

// since is the first step at an instant or after it; the last one if there is none.
func (p *path) since(at sim.Time) int {
	i, _ := slices.BinarySearchFunc(p.steps, at, func(s step, at sim.Time) int { return cmp.Compare(p.at(s.seq).At, at) })
	return min(i, len(p.steps)-1)
}

// like is where another run is at the instant of a step of this one: at the same event, or else
// at the last step that is not later.
func (p *path) like(other *path, i int) int {
	was := p.event(i)
	after := other.upTo(was.At)
	for j := after; j >= 0 && other.event(j).At == was.At; j-- {
		if now := other.event(j); now.Kind == was.Kind && now.Node == was.Node && now.Peer == was.Peer && now.K == was.K && other.trace.NameOf(&now.Core) == p.trace.NameOf(&was.Core) {
			return j
		}
	}
	return after
}

// upTo is the last step that is not after an instant, or else the first.
func (p *path) upTo(at sim.Time) int {
	i := p.since(at + 1)
	if p.event(i).At > at {
		i--
	}
	return max(i, 0)
}

// view is what a machine shows of itself right after a record, in the order in which it came.
func (p *path) view(id sim.NodeID, seq uint64) []sim.Field {
	var out []sim.Field
	for i := range p.records[:seq] {
		r := &p.records[i]
		if r.Node != id {
			continue
		}
		if r.Kind == sim.KindBoot {
			out = nil
		}
		for _, f := range r.Fields {
			if at := slices.IndexFunc(out, func(x sim.Field) bool { return x.Name == f.Name }); at >= 0 {
				out[at] = f
			} else {
				out = append(out, f)
			}
		}
	}
	return out
}

// values is what a machine displays right after a record, as the browser has it: "x=red, y=blue".
func (p *path) values(id sim.NodeID, seq uint64) string {
	texts := map[string]string{}
	for i := range p.records[:seq] {
		r := &p.records[i]
		if r.Node != id {
			continue
		}
		if r.Kind == sim.KindBoot {
			clear(texts)
		}
		for _, x := range p.result.Displayed[r.Seq] {
			switch {
			case x.Kind != display.Value:
			case x.Removed:
				delete(texts, x.Name)
			default:
				texts[x.Name] = x.Text
			}
		}
	}
	var pairs []string
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		pairs = append(pairs, name+"="+texts[name])
	}
	return strings.Join(pairs, ", ")
}
