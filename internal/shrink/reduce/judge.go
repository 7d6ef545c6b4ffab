package reduce

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/kernel/names"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/sim"
)

// soon is how long a system is given at first to show that it makes progress.
const soon = 500 * time.Millisecond

// judge runs candidates, several at once if the subject can.
type judge struct {
	Subject
	property  string
	alike     string    // of the first failure: what it said, if that tells it from others
	quotas    quotaRule // for its candidates
	faultless bool      // the failure has been seen without faults and quotas, so a run with only quotas does not fake it
	shrinks   bool      // its candidates are those of a search, which adds quotas
	any       bool      // failure of the property will do
	inside    bool      // the fault model
	promised  bool      // the property must hold, so it must in a candidate too
	noNotes   bool      // see run.Shortcuts.NoNote
	hasCore   bool      // runs have a liveness phase, which a quick one leaves out
	sizes     map[string][2]int
	bareRuns  sync.Map // see failsWithoutFaults

	bounds   faults.Bounds  // of a candidate's faults
	original []faults.Entry // from which those derive
	chaos    time.Duration  // for up to so long, the fault phase of a candidate lasts until its faults have ended

	here bool // plans run in this process, in worlds that are used again
	mu   sync.Mutex
	free []*sim.World // guarded by mu
}

func newJudge(s Subject, failing *run.Result, property string) *judge {
	j := &judge{Subject: s, property: property, inside: failing.OutsideModel == nil, sizes: map[string][2]int{}}
	j.here, j.promised = failing.World != nil, run.Promised(failing.Declared, property) == run.Holds
	j.bounds, j.original, j.noNotes = failing.Bounds, failing.Plan.Faults, failing.Evidence().Memory
	j.hasCore = slices.ContainsFunc(failing.Properties, func(p run.Property) bool { return p.Name == faults.ProgressProperty })
	if f := found(failing, property); f != nil {
		j.alike = signature(f)
	}
	return j
}

// found is the violation of a property, or nil.
func found(r *run.Result, property string) *run.Finding {
	for i := range r.Findings {
		if f := &r.Findings[i]; f.Property == property && f.Verdict != checker.Unknown {
			return f
		}
	}
	return nil
}

// open reports whether a run neither keeps nor breaks a promise as far as its checkers can tell.
func open(r *run.Result, property string) bool {
	return found(r, property) == nil && slices.ContainsFunc(r.Findings, func(f run.Finding) bool { return f.Property == property })
}

// signature tells the violations of one property apart: by their anomaly, or for panics and failed checks by their words.
func signature(f *run.Finding) string {
	return f.Verdict.String() + f.Evidence.Kind(f.Property, f.Detail)
}

// together runs several candidates at once.
func (j *judge) together(plans []faults.Plan, ask shrink.Ask) []shrink.Answer {
	answers := make([]shrink.Answer, len(plans))
	var wg sync.WaitGroup
	for i, p := range plans {
		wg.Go(func() { answers[i].Seen, answers[i].Fails = j.run(p, ask) })
	}
	wg.Wait()
	return answers
}

// run runs a candidate.
func (j *judge) run(plan faults.Plan, ask shrink.Ask) (seen shrink.Seen, fails bool) {
	plan = j.held(plan)
	o := run.Options{MaxRecords: ask.Records, Excerpt: ask.Excerpt, Shortcuts: run.Shortcuts{Early: ask.Early}}
	if ask.Quick {
		o.Property, o.Bound = j.property, j.bound()
	}
	stalled, fakable, lacksWorld := false, false, false
	seen.Open = true // until there is a result
	if j.bounds.Check(plan.Faults, j.original) != nil {
		return seen, false
	}
	j.result(plan, o, func(r *run.Result) {
		seen.Took, seen.Costly, seen.Open = r.Work(), r.Cost().Costly, open(r, j.property)
		f := found(r, j.property)
		fails = f != nil && j.same(r, f)
		if fails {
			lacksWorld = j.here && r.World == nil // only that tells which clients must finish
			j.before(r, f, &seen)
			stalled, fakable = f.Verdict == checker.Stalled, len(plan.Quotas) > 0 && expectsAllWork(r, f)
			if r.Cost().Lingers {
				j.hints(r, f, &seen)
			}
			if plan.Faults == nil {
				seen.Faults = r.Plan.Faults
				seen.Scenes, _ = slices.BinarySearch(r.Scenes, seen.At+1)
			}
		}
	})
	mayBeFaked := fails && fakable && j.shrinks && !j.faultless
	mayStallSooner := stalled && !ask.Quick && j.property == faults.ProgressProperty // no other property has a bound to lower

	if ask.Early && (mayBeFaked || mayStallSooner || lacksWorld) { // the candidate runs again when its turn comes
		return shrink.Seen{}, false
	}
	if mayBeFaked && j.failsWithoutFaults(plan, &seen) {
		return seen, false
	}
	if mayStallSooner {
		j.soonest(plan, &seen)
	}
	return seen, fails
}

// held is a candidate with the length of its fault phase.
func (j *judge) held(plan faults.Plan) faults.Plan {
	if j.chaos == 0 || plan.Faults == nil {
		return plan
	}
	var end time.Duration
	for _, e := range plan.Faults {
		end = max(end, time.Duration(max(e.At-plan.Start, 0))+e.For)
	}
	plan.MinChaos = min(end, j.chaos)
	return plan
}

// hints adds what spares a search some runs of guests.
func (j *judge) hints(r *run.Result, f *run.Finding, seen *shrink.Seen) {
	inHistory := f.Verdict == checker.Violated && len(f.Ops) > 0
	beforeCore := len(r.Phases) > 0 && f.At <= r.Phases[0].To
	seen.Final = (!r.Limited || inHistory) && (!j.hasCore || beforeCore)
	seen.Nodes = f.Nodes
	for _, u := range r.Unapplied {
		if u.Key == "faults" && r.Plan.Faults[u.Index].Fault.Kind() != "stall" { // one is listed for any line that it has not delayed
			seen.Idle = append(seen.Idle, u.What)
		}
	}
}

// same reports whether a violation can be the first one again. Other parameters or faults may withdraw the
// guarantee, and then correct code violates the property too.
func (j *judge) same(r *run.Result, f *run.Finding) bool {
	return (j.any || signature(f) == j.alike) && (!j.inside || r.OutsideModel == nil) &&
		(!j.promised || run.Promised(r.Declared, j.property) == run.Holds)
}

// has reports whether a run has the failure.
func (j *judge) has(r *run.Result) bool {
	f := found(r, j.property)
	return f != nil && j.same(r, f)
}

// soonest counts the records of a stall until it was plain to see, not to the end of the declared bound.
func (j *judge) soonest(plan faults.Plan, seen *shrink.Seen) {
	took := seen.Took
	j.result(plan, run.Options{Property: j.property, Bound: soon}, func(r *run.Result) {
		took += r.Work()
		if f := found(r, j.property); f != nil && f.Verdict == checker.Stalled {
			j.before(r, f, seen)
		}
	})
	seen.Took = took
}

func (j *judge) bound() time.Duration {
	if j.property == faults.ProgressProperty {
		return soon
	}
	return 0
}

// result runs a plan and has somebody look at the run, unless the plan does not fit.
func (j *judge) result(plan faults.Plan, o run.Options, look func(r *run.Result)) {
	o.Shortcuts.NoNote = j.noNotes
	if j.here {
		o.World = j.take()
	}
	r, err := j.Run(plan, o)
	if err == nil {
		look(r)
	}
	if j.here && (err != nil || r.World == o.World) { // a run that hangs keeps its world
		j.mu.Lock()
		j.free = append(j.free, o.World)
		j.mu.Unlock()
	}
}

// take is a world that nobody uses.
func (j *judge) take() *sim.World {
	j.mu.Lock()
	defer j.mu.Unlock()
	last := len(j.free) - 1
	if last < 0 {
		return sim.New(sim.Config{})
	}
	w := j.free[last]
	j.free = j.free[:last]
	return w
}

// before says when it came to the failure, and what had come until then.
func (j *judge) before(r *run.Result, f *run.Finding, seen *shrink.Seen) {
	seen.At, seen.Records, seen.Asked, seen.Kept = f.At, f.Seq, nil, 0
	for _, op := range f.Ops {
		seen.Records = max(seen.Records, op.Invoked, op.Returned)
	}
	if f.Verdict == checker.Stalled {
		seen.Records = 0
		if l := r.Liveness; l != nil && l.Lasso != nil {
			seen.Records = l.Lasso.ToSeq
		}
	}
	if seen.Records == 0 {
		seen.Records = r.Trace.Len
	}
	asked := make([]int, len(r.Clients)+1)
	for _, op := range r.Beginnings() {
		if op.Record <= seen.Records && op.ID.Client < len(asked) {
			asked[op.ID.Client] = max(asked[op.ID.Client], op.ID.N)
		}
	}
	for i, n := range asked[1:] {
		switch {
		case i >= r.WorkloadClients() || i < len(names.Current().Services):
		case mustFinish(r, f, sim.Client(i+1)) || j.quotas == noQuotas || j.quotas == zeroQuotas && n > 0:
			seen.Kept += n
		default:
			seen.Asked = append(seen.Asked, faults.Quota{Client: i + 1, Ops: n})
		}
	}
}

// listed is the plan with the operations that its clients ask.
func (j *judge) listed(plan faults.Plan) (faults.Plan, bool) {
	return j.recorded(plan, run.Options{ListOperations: true})
}

// drawn is the plan with the faults that its run has drawn.
func (j *judge) drawn(plan faults.Plan) (faults.Plan, bool) { return j.recorded(plan, run.Options{}) }

// recorded is the plan as a run of it writes it.
func (j *judge) recorded(plan faults.Plan, o run.Options) (out faults.Plan, ok bool) {
	j.result(plan, o, func(r *run.Result) { out, ok = r.Plan.Clone(), true })
	out.Expect = nil
	return out, ok
}

// timed is the plan with times in place of the records that its faults follow. It drops those that came
// after the failure.
func (j *judge) timed(plan faults.Plan, failure shrink.Seen) (out faults.Plan, ok bool) {
	j.result(plan, run.Options{Records: true, MaxRecords: failure.Records}, func(r *run.Result) {
		out, ok = plan.Clone(), true
		out.Faults = []faults.Entry{}
		for _, e := range r.Plan.Faults {
			if e.After.Subject == sim.OfRecord {
				after := r.Trace.At(e.After.K)
				if after == nil {
					continue
				}
				e.At, e.After = (after.At/microsecond+1)*microsecond, sim.Identity{}
			}
			out.Faults = append(out.Faults, e)
		}
	})
	return out, ok
}

const microsecond = sim.Time(time.Microsecond)

// machines counts who is in the world of some parameters.
func (j *judge) machines(params []faults.Param) (servers, clients int) {
	key := fmt.Sprint(params)
	if n, ok := j.sizes[key]; ok {
		return n[0], n[1]
	}
	empty := faults.Plan{Version: faults.Version, Params: params, Faults: []faults.Entry{}}
	j.result(empty, run.Options{MaxRecords: 1, Property: j.property}, func(r *run.Result) { servers, clients = len(r.Servers), r.WorkloadClients() })
	j.sizes[key] = [2]int{servers, clients}
	return servers, clients
}
