package account

import (
	"cmp"
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/describe/faultindex"
	"distsim/internal/describe/story"
	"distsim/internal/describe/values"
	"distsim/internal/describe/wallclock"
	"distsim/internal/run"
	"distsim/internal/run/extent"
	"distsim/sim"
)

// index is what the trace says about the steps of a run. Its maps are by record.
type index struct {
	result  *run.Result
	finding *run.Finding
	trace   *sim.Trace
	teller  *story.Teller
	clocks  *wallclock.Clocks
	values  values.Result

	first, last uint64   // the records whose steps count
	end         uint64   // that of the violation; after last only in a stall
	listed      uint64   // the last record of Account.Rows; before last only if the steps after it repeat
	steps       []uint64 // from first to last

	number    map[uint64]int               // of each step up to end
	effects   map[uint64][]*sim.Record     // of each step
	outcome   map[uint64]*sim.Record       // of each send or sync: its delivery, miss or completion
	calls     map[sim.NodeID][]*sim.Record // the steps in which a node's handler ran
	pauses    map[sim.NodeID][]*sim.Record // their beginnings and ends
	lastTimer map[sim.NodeID]uint64
	views     map[uint64][]Change
	view      map[sim.NodeID][]Change // at the end
	aliases   map[nodeField]string    // the name under which the View shows a field
	overrides map[sim.Identity]int64
	faults    faultindex.Index
}

func newIndex(r *run.Result, f *run.Finding) *index {
	told := *f
	if isUnanswered(f) {
		told.Seq = max(f.Seq, firstTimeout(r.Trace, f.Ops[0].Invoked))
	}
	x := &index{
		result: r, finding: f, trace: r.Trace, steps: extent.Steps(r, &told),
		teller: story.New(r.Trace, r.Servers, r.Clients), clocks: wallclock.Of(r.Trace),
		number: map[uint64]int{}, effects: map[uint64][]*sim.Record{}, outcome: map[uint64]*sim.Record{},
		calls: map[sim.NodeID][]*sim.Record{}, pauses: map[sim.NodeID][]*sim.Record{}, lastTimer: map[sim.NodeID]uint64{},
		views: map[uint64][]Change{}, view: map[sim.NodeID][]Change{}, overrides: map[sim.Identity]int64{},
	}
	x.faults = x.teller.Faults()
	x.first, x.last = extent.Span(r, &told)
	x.end, x.listed = x.last, x.last
	if f.Verdict == checker.Stalled {
		x.end = max(x.last, min(cmp.Or(f.Seq, r.Trace.Len), r.Trace.Len))
	}
	for seq := uint64(1); seq <= x.end; seq++ {
		x.add(x.trace.At(seq))
	}
	for seq := x.end + 1; seq <= r.Trace.Len; seq++ { // a message may have been waiting for a sync
		if s := x.trace.At(seq); s.Kind == sim.KindSend && s.Cause2 != 0 && s.Cause <= x.end {
			x.add(s)
		}
	}
	for _, o := range r.Plan.Overrides {
		x.overrides[o.ID] = o.Value
	}
	return x
}

// isUnanswered reports whether a checker rejects an operation that has no response.
func isUnanswered(f *run.Finding) bool {
	return f.Verdict == checker.Violated && len(f.Ops) > 0 && f.Ops[0].Returned == 0
}

// firstTimeout is the first timer of a client after an invocation, or else the last message that it gets; 0 if neither happens.
// The steps up to it show what has become of the request.
func firstTimeout(t *sim.Trace, invoked uint64) (seq uint64) {
	for r := t.At(invoked); r != nil; r = t.At(r.Seq + 1) {
		switch {
		case r.Node != t.At(invoked).Node:
		case r.Kind == sim.KindTimer:
			return r.Seq
		case r.Kind == sim.KindDeliver:
			seq = r.Seq
		}
	}
	return seq
}

func (x *index) add(r *sim.Record) {
	if r.Seq >= x.first && extent.IsStep(&r.Core) {
		x.number[r.Seq] = len(x.number) + 1
		if r.Kind != sim.KindCrash {
			x.calls[r.Node] = append(x.calls[r.Node], r)
		}
	}
	switch r.Kind {
	case sim.KindTimer:
		x.lastTimer[r.Node] = r.Seq
	case sim.KindDeliver, sim.KindMiss, sim.KindSynced:
		x.outcome[r.Cause] = r
	case sim.KindPause, sim.KindResume, sim.KindCrash:
		x.pauses[r.Node] = append(x.pauses[r.Node], r)
	case sim.KindDraw: // a choice, such as that of Buggify; a duration shows in its timer
		if r.Node.IsServer() && r.Due > 0 && r.Due < sim.Time(time.Microsecond) {
			x.effects[r.Cause] = append(x.effects[r.Cause], r)
		}
	case sim.KindUnsent:
		x.effects[r.Cause2] = append(x.effects[r.Cause2], r)
	case sim.KindSend, sim.KindWrite, sim.KindSync, sim.KindInvoke, sim.KindReturn, sim.KindLog, sim.KindHalt:
		x.effects[r.Cause] = append(x.effects[r.Cause], r)
	}
	for _, f := range r.Fields {
		x.addView(r, f.Name, cmp.Or(f.Value(), `""`))
	}
}

// addView notes the value of a View's field after a step.
func (x *index) addView(r *sim.Record, field, value string) {
	view := x.view[r.Node]
	switch i := slices.IndexFunc(view, func(c Change) bool { return c.Field == field }); {
	case i < 0:
		x.view[r.Node] = append(view, Change{Field: field, To: value})
		x.views[r.Seq] = append(x.views[r.Seq], Change(values.OfTexts(field, "", value)))
	case view[i].To != value:
		x.views[r.Seq] = append(x.views[r.Seq], Change(values.OfTexts(field, view[i].To, value)))
		view[i].To = value
	}
}

// mayFit reports whether the steps are worth reading.
func (x *index) mayFit() bool {
	n, _ := slices.BinarySearch(x.steps, x.listed+1)
	return x.fits(x.steps[:n], mostRows)
}

// fits reports whether some steps may fold into so many rows.
func (x *index) fits(steps []uint64, rows int) bool {
	busy := 0
	for _, seq := range steps {
		if !x.mayBeIdle(x.trace.At(seq)) {
			busy++
		}
	}
	return busy <= rows && len(steps) <= mostSteps
}

// readValues repeats the run. It returns a sentence if some fields could not be read.
func (x *index) readValues(again func(faults.Plan, run.Options) (*run.Result, error), s *stall) string {
	reader := &values.Reader{}
	if x.mayFit() {
		for seq := x.first; seq <= x.listed; seq++ {
			if x.number[seq] > 0 || x.trace.At(seq).Kind == sim.KindBoot {
				reader.Steps = append(reader.Steps, seq)
			}
		}
	}
	if s != nil {
		reader.States = slices.Sorted(slices.Values(s.lastCalls))
		reader.Steps = slices.Sorted(slices.Values(slices.Concat(reader.Steps, s.early, s.samples, s.lastCalls)))
	}
	r, err := again(x.result.Plan, run.Options{Observer: reader})
	if err != nil || r.Hash != x.result.Hash || reader.Result.Steps == nil && len(reader.Steps) > 0 {
		return "Only the fields of Views are shown: the run could not be repeated to read the others."
	}
	x.values = reader.Result
	x.findAliases()
	if x.values.Partial {
		return "Some changes are not shown: the state of the nodes is too large."
	}
	return ""
}

func (x *index) operations() (n int) {
	for seq := x.first; seq <= x.last; seq++ {
		if x.trace.At(seq).Kind == sim.KindInvoke {
			n++
		}
	}
	return n
}

// callsAfter returns the steps of a node's handler after a record.
func (x *index) callsAfter(node sim.NodeID, seq uint64) []*sim.Record {
	i, _ := slices.BinarySearchFunc(x.calls[node], seq+1, func(r *sim.Record, seq uint64) int { return cmp.Compare(r.Seq, seq) })
	return x.calls[node][i:]
}

func (x *index) isPaused(node sim.NodeID, seq uint64) bool {
	for _, r := range slices.Backward(x.pauses[node]) {
		if r.Seq <= seq {
			return r.Kind == sim.KindPause
		}
	}
	return false
}

// delivery returns the step that receives a message, or nil.
func (x *index) delivery(send *sim.Record) *sim.Record {
	if r := x.outcome[send.Seq]; r != nil && r.Kind == sim.KindDeliver {
		return r
	}
	return nil
}

// twin returns the other send of a duplicated message, or nil.
func (x *index) twin(send *sim.Record) *sim.Record {
	for _, r := range x.effects[send.Cause] {
		if r.Kind == sim.KindSend && r.Peer == send.Peer && r.Type == send.Type && r.K == send.K && r.Copy != send.Copy {
			return r
		}
	}
	return nil
}

// override returns what the plan fixes about the event of a record; 0 if nothing.
func (x *index) override(r *sim.Record, p sim.Purpose) int64 {
	id := x.trace.Identity(r)
	id.Purpose = p
	return x.overrides[id]
}
