package outline

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/describe/faultindex"
	"distsim/internal/explain/account"
	"distsim/internal/run"
	"distsim/internal/run/injected"
	"distsim/internal/shrink/ddmin"
	"distsim/internal/shrink/reduce"
	"distsim/internal/text/english"
	"distsim/sim"
)

const (
	defaultBudget = 150_000
	runWork       = 200 // of a rerun beside its records
	mostFaults    = 8   // that an outline names one by one
	mostTwins     = 3
)

// needs is what reruns have shown about the faults of a run.
type needs struct {
	records []uint64        // of the faults that the outline names
	marked  []uint64        // those of them that Story.Tested is about
	planned map[uint64]bool // those of the plan's faults; the others are of the liveness check
	twins   []*sim.Trace    // of runs without one of them

	tested  bool // records replace the guesses of the summary, and a plan with only them has failed
	each    bool // and none without one of them has
	moved   bool // that failure was at another time
	pinned  bool // that plan had further overrides or pauses
	chance  bool // and a network that is not calm
	lossy   bool // which has lost messages without a fault
	count   int  // of the faults that are left, also if they are too many to name
	unnamed int  // of those, the clock faults of bystanders, which get no row
	earlier int  // faults that were not tested, if only the last ones were
	hasNone bool // the plan has no faults

	stop stop
}

// A cause is a fault that a plan can do without: an entry of its list, or the overrides of one message or sync.
type cause struct {
	record uint64 // 0: it was not injected
	entry  int    // injected.None for overrides
}

// test removes faults under the run's own seed, until none can go.
func (b *builder) test(o Options) needs {
	plan := b.result.Plan
	n := needs{planned: map[uint64]bool{}, pinned: len(plan.Overrides) > 0, chance: !plan.Calm}
	n.hasNone = len(plan.Faults) == 0 && !n.pinned
	n.lossy = n.chance && b.losesByChance()
	all := b.causes(n.planned)
	n.stop = b.stopped()
	if n.hasNone {
		n.stop.test(b, plan, o)
		n.tested, n.each = true, true
		return n
	}
	if b.subject.Run == nil || plan.Faults == nil || b.result.Cost().Costly && o.Budget == 0 || b.finding.Property == run.HangProperty {
		return n
	}
	if n.pinned {
		var shown []uint64
		all, shown = b.shownCauses(all)
		if len(all) > mostFaults {
			if !b.result.Cost().Costly {
				(&tester{builder: b, all: all, judge: reduce.NewJudge(b.subject, b.result, b.finding.Property)}).testLast(&n)
			}
			n.records, n.count, n.tested = shown, len(shown), true
			return n
		}
	}
	t := &tester{builder: b, all: all, judge: reduce.NewJudge(b.subject, b.result, b.finding.Property), o: o}
	needed, complete := t.least()
	n.count = len(needed)
	if n.count > mostFaults && !complete && !n.pinned && !b.result.Cost().Costly {
		t.testLast(&n)
		return n
	}
	if n.count > mostFaults && !complete || slices.ContainsFunc(needed, func(c cause) bool { return c.record == 0 }) {
		return n
	}
	named := t.withoutBystanders(needed)
	for _, c := range named {
		n.records = append(n.records, c.record)
	}
	n.unnamed, n.marked = len(needed)-len(named), n.records
	n.tested, n.each, n.moved = true, complete && !t.open, t.moved
	if n.pinned && (!n.each || len(needed) < len(all)) {
		n.marked = t.indispensable(needed)
	}
	n.stop.test(b, t.only(needed), o)
	if complete && len(needed) <= mostTwins && !b.result.Cost().Costly {
		n.twins = t.twins(needed)
	}
	return n
}

// losesByChance reports whether a message is lost before the violation while no fault loses any.
func (b *builder) losesByChance() bool {
	return slices.ContainsFunc(b.trace.Records()[:b.last], func(r sim.Record) bool {
		return r.Kind == sim.KindSend && r.Fate == sim.Lost && !b.faults.InForce(r.Seq, "loss")
	})
}

// causes has one for each entry of the plan, in the order of their injection. It notes their records.
func (b *builder) causes(planned map[uint64]bool) (all []cause) {
	entries := injected.Entries(b.result.Plan.Faults, b.trace)
	for i, entry := range entries {
		if entry != injected.None {
			all = append(all, cause{b.faults[i].Fault, entry})
			planned[b.faults[i].Fault] = true
		}
	}
	for entry := range b.result.Plan.Faults {
		if !slices.Contains(entries, entry) {
			all = append(all, cause{0, entry})
		}
	}
	return all
}

// shownCauses are those that the steps of a pinned schedule show. The others only keep nodes idle. The records are of all
// faults that the steps count, also if the plan cannot do without them.
func (b *builder) shownCauses(entries []cause) (all []cause, records []uint64) {
	steps := account.Of(b.subject.Run, b.result, b.finding.Property)
	if steps == nil {
		for _, c := range entries {
			if c.record != 0 {
				records = append(records, c.record)
			}
		}
		return entries, records
	}
	for _, record := range steps.FaultRecords {
		if i := slices.IndexFunc(entries, func(c cause) bool { return c.record == record }); i >= 0 {
			all = append(all, entries[i])
		} else if slices.ContainsFunc(b.result.Plan.Overrides, b.decides(record)) {
			all = append(all, cause{record, injected.None})
		}
	}
	slices.SortFunc(all, func(x, y cause) int { return cmp.Compare(x.record, y.record) })
	return all, steps.FaultRecords
}

// decides returns a test for the overrides of the message or sync of a record.
func (b *builder) decides(record uint64) func(faults.Override) bool {
	id := b.trace.Identity(b.trace.At(record))
	id.Copy = 0
	return func(o faults.Override) bool {
		o.ID.Purpose, o.ID.Copy = id.Purpose, 0
		return o.ID == id
	}
}

// A tester runs the plan with some of its causes.
type tester struct {
	*builder
	all   []cause
	judge *reduce.Judge
	o     Options
	spent uint64

	moved bool // the latest rerun that failed did so at another time than the run
	open  bool // a rerun has had no verdict since the latest that failed
}

func (t *tester) over() bool {
	return t.spent >= cmp.Or(t.o.Budget, defaultBudget) || t.o.Stop != nil && t.o.Stop()
}

// least begins with the causes before the violation. It removes early ones first, so that those next to it stay.
func (t *tester) least() (needed []cause, complete bool) {
	needed = slices.DeleteFunc(slices.Clone(t.all), func(c cause) bool { return c.record == 0 || c.record > t.last })
	if len(needed) < len(t.all) && (t.over() || !t.fails(needed)) {
		needed = t.all
	}
	return ddmin.Least(needed, t.over, t.fails)
}

// testLast is for a plan with too many faults to test. It removes each of the last few alone, also if the budget is used up.
func (t *tester) testLast(n *needs) {
	const few = 4
	before := slices.DeleteFunc(slices.Clone(t.all), func(c cause) bool { return c.record == 0 || c.record > t.last })
	earlier := max(len(before)-few, 0)
	t.o, t.spent = Options{Budget: math.MaxUint64}, 0
	if marked := t.indispensable(before[earlier:]); len(marked) > 0 && earlier > 0 {
		n.records, n.marked, n.tested, n.earlier = marked, marked, true, earlier
	}
}

// indispensable are the records of the causes without which the whole plan does not fail. A cause that a smaller plan
// needs may not be one of them, since another can do the same.
func (t *tester) indispensable(some []cause) (records []uint64) {
	for _, c := range some {
		if t.over() {
			break
		}
		t.open = false
		if others := slices.DeleteFunc(slices.Clone(t.all), func(x cause) bool { return x == c }); !t.fails(others) && !t.open {
			records = append(records, c.record)
		}
	}
	return records
}

// withoutBystanders leaves out the clock faults of clients that have no part in a violation between other clients. The
// smallest plan may need such a fault to keep the order of requests. It stays if the whole plan needs it too.
func (t *tester) withoutBystanders(needed []cause) []cause {
	named := slices.DeleteFunc(slices.Clone(needed), t.skewsBystander)
	if len(named) == len(needed) || len(named) == 0 || len(t.result.Plan.Overrides) > 0 || t.over() {
		return needed
	}
	seen, fails := t.judge.Fails(t.only(slices.DeleteFunc(slices.Clone(t.all), t.skewsBystander)))
	t.spent += seen.Took + runWork
	if !fails {
		return needed
	}
	return named
}

func (t *tester) skewsBystander(c cause) bool {
	isInvolved := func(id sim.NodeID) bool { return !id.IsClient() || slices.Contains(t.finding.Nodes, id) }
	f := t.faults.At(c.record)
	if f == nil || !f.OnClock() || len(f.Nodes) == 0 {
		return false
	}
	return slices.ContainsFunc(t.finding.Nodes, sim.NodeID.IsClient) && !slices.ContainsFunc(f.Nodes, isInvolved)
}

func (t *tester) fails(some []cause) bool {
	seen, fails := t.judge.Fails(t.only(some))
	t.spent += seen.Took + runWork
	t.open = !fails && (t.open || seen.Open)
	if fails {
		own, _ := t.judge.Seen(t.result)
		t.moved = seen.At != own.At
	}
	return fails
}

// only is the plan without the other causes.
func (t *tester) only(some []cause) faults.Plan {
	p := t.result.Plan.Clone()
	p.Expect, p.MinChaos = nil, injected.Lasting(p, t.trace)
	gone := map[int]bool{}
	for _, c := range t.all {
		switch {
		case slices.Contains(some, c):
		case c.entry == injected.None:
			p.Overrides = slices.DeleteFunc(p.Overrides, t.decides(c.record))
		default:
			gone[c.entry] = true
		}
	}
	p.Faults = []faults.Entry{}
	for i, e := range t.result.Plan.Faults {
		if !gone[i] {
			p.Faults = append(p.Faults, e)
		}
	}
	return p
}

// twins are the traces of the runs without one of the needed causes.
func (t *tester) twins(needed []cause) (all []*sim.Trace) {
	for i := range needed {
		r, err := t.subject.Run(t.only(slices.Delete(slices.Clone(needed), i, i+1)), run.Options{Records: true, MaxRecords: 4*t.last + 1000})
		if err != nil {
			return nil
		}
		all = append(all, r.Trace)
	}
	return all
}

// names reports whether the outline names a fault.
func (n needs) names(f *faultindex.Fault) bool { return slices.Contains(n.records, f.Fault) }

// isLastMarked reports whether a fault is marked as one of the last, which alone were tested.
func (n needs) isLastMarked(record uint64) bool {
	return n.earlier > 0 && slices.Contains(n.marked, record)
}

// sentence says what was tested, and what was not.
func (n needs) sentence() string {
	text := n.result()
	if len(n.records) > mostFaults && n.pinned {
		text += " The outline has the last of each kind."
	} else if len(n.records) > mostFaults {
		text = strings.Replace(text, " (!)", "", 1) + " The outline has the last of each kind (!)."
	}
	if n.count > 0 && n.stop.words != "" && (!n.stop.tested || n.pinned && n.stop.needed) {
		text += " Also, " + n.stop.words + "."
	}
	if n.lossy && n.tested && !n.pinned {
		text += " The network also loses messages by chance."
	}
	return text
}

func (n needs) result() string {
	how := "Tested"
	if n.chance {
		how = "Tested with this seed"
	}
	enough, without := fmt.Sprintf("the %d faults (!) are enough", n.count), "without any one of them"
	if n.count == 1 {
		enough, without = "the fault (!) is enough", "without it"
	}
	if n.unnamed > 0 {
		enough = fmt.Sprintf("the marked faults (!) and %d more on the clocks of other clients are enough", n.unnamed)
	}
	absent := " this does not happen."
	if n.moved {
		enough, absent = enough+" for a violation of this kind", " there is none."
	}
	if n.stop.needed {
		enough, without = enough+" while "+n.stop.words, without+", or with all servers healthy,"
	}
	switch {
	case n.hasNone:
		return "The plan has no faults." + n.stop.sentence()
	case !n.tested:
		return "Not tested: which faults this needs. Those shown are a guess."
	case n.earlier > 0 && len(n.marked) == 1:
		return fmt.Sprintf("%s: without the fault (!) this does not happen. Not tested: %s.", how, english.Plural(n.earlier, "earlier fault"))
	case n.earlier > 0:
		return fmt.Sprintf("%s: without any one of the faults (!) this does not happen. Not tested: %s.", how, english.Plural(n.earlier, "earlier fault"))
	case n.pinned && n.count > mostFaults:
		return fmt.Sprintf("Not tested: which of the %d faults this needs.", n.count)
	case n.pinned && n.count == 0:
		return "Not tested: the plan fixes the order of events."
	case n.pinned && len(n.marked) == 0:
		return "Not tested: which of the faults this needs. The plan also fixes the order of events."
	case n.pinned && len(n.marked) == 1:
		return "Tested: without the fault (!) this does not happen. Not tested: whether it is enough in another order of events."
	case n.pinned:
		return "Tested: without any one of the faults (!) this does not happen. Not tested: whether they are enough in another order of events."
	case n.count == 0 && n.moved:
		return how + ": a violation of this kind also happens without any fault." + n.stop.sentence()
	case n.count == 0:
		return how + ": this also happens without any fault." + n.stop.sentence()
	case !n.each:
		return how + ": " + enough + ". Not tested: whether fewer would do."
	}
	return how + ": " + enough + ", and " + without + absent
}
