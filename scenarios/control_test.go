package scenarios

import (
	"fmt"
	"slices"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/scenarios/internal/kit"
)

// control names what causes the failure of a broken scenario. Each cause that is set is necessary
// by itself: with that one removed, and all else equal, the run passes.
type control struct {
	faults []faults.Kind // the run passes without its faults of these kinds
	set    Value         // it passes with this parameter value
	twin   string        // this scenario, which lacks the bug, passes under the same plan

	// always are properties that report the bug itself, whether or not a fault turns it into harm.
	always []string

	// byTiming says that shrinking may replace the faults by the times of the operations. The other causes stay.
	byTiming bool

	// inRequests says that the bug is in what the clients ask. Shrinking must then leave the workload to
	// them: a twin would repeat listed requests, bug included.
	inRequests bool
}

var (
	splits   = []faults.Kind{"partition", "isolate"}
	crashes  = []faults.Kind{"crash"}
	anyFault = kit.RaftModel(3).Kinds
)

var controls = map[string]control{
	"split-brain":            {faults: splits, twin: "split-brain-quorum"},
	"even-cluster":           {twin: "even-cluster-majority"},
	"raft-joint-naive":       {twin: "raft-membership"},
	"livelock":               {set: Value{Name: "spread", Text: "150ms"}},
	"raft-partial-partition": {faults: []faults.Kind{"majorities_ring", "partition", "isolate"}, twin: "raft-partial-prevote"},
	"figure-8":               {faults: splits, twin: "figure-8-own-term"},
	"stale-read":             {faults: splits, twin: "stale-read-index"},
	"kv-lww":                 {twin: "kv-siblings"},
	"kv-lww-skew":            {faults: []faults.Kind{"clock_offset"}, twin: "kv-hlc"},
	"kv-tombstone":           {faults: anyFault, twin: "kv-eventual"},
	"kv-sloppy":              {faults: anyFault, twin: "kv-eventual"},
	"kv-replica-switch":      {twin: "kv-sequential"},
	"kv-causal-broken":       {twin: "kv-causal"},
	"es-naive":               {twin: "es", inRequests: true},
	"es-projection-naive":    {faults: crashes, twin: "es-projection"},
	"es-snapshot-naive":      {faults: crashes, twin: "es-snapshot"},
	"es-upgrade-naive":       {faults: []faults.Kind{"upgrade"}, twin: "es-upgrade"},
	"es-saga-naive":          {faults: crashes, twin: "es-saga"},
	"twopc-naive-decision":   {faults: crashes, always: []string{"twopc.saved-before-said"}},
	"twopc-naive-prepare":    {faults: crashes, always: []string{"twopc.saved-before-said", "twopc.all-voted-yes"}},
	"twopc-naive-timeout":    {faults: []faults.Kind{"filter"}},
	"twopc-blocking":         {faults: crashes, twin: "twopc-raft"},
	"twopc-timeout":          {faults: crashes, twin: "twopc-raft"},
	"twopc-variants":         {faults: crashes, set: Value{Name: "variant", Text: "raft"}},
	"3pc-partition":          {faults: splits},
	"mvcc-lost-update":       {twin: "mvcc-first-committer"},
	"mvcc-fractured-read":    {twin: "mvcc-snapshot-read"},
	"mvcc-write-skew":        {twin: "mvcc-checked-reads"},
	"snowflake-naive":        {twin: "snowflake-rollback"},
	"snowflake-worker":       {set: Value{Name: "distinct", Text: "true"}},
	"shard-stale-owner":      {twin: "shard-move"},
	"lock-naive-put":         {set: Value{Name: "take", Text: "if-absent"}},
	"lock-naive-delete":      {faults: []faults.Kind{"delay"}, set: Value{Name: "unlock", Text: "compare"}, byTiming: true},
	"lock-pause":             {faults: []faults.Kind{"pause"}, twin: "lock-fencing"},
	"redlock-clock":          {faults: []faults.Kind{"clock_step"}},
	"redlock-amnesia":        {faults: crashes, set: Value{Name: "restart", Text: "1.1s"}},
}

// without returns plans that each lack one cause, by a description of that cause.
func (c control) without(plan faults.Plan) map[string]faults.Plan {
	plan.Expect = nil
	all := map[string]faults.Plan{}
	if c.faults != nil {
		p := plan
		p.Faults = slices.DeleteFunc(append([]faults.Entry{}, plan.Faults...), func(e faults.Entry) bool { return slices.Contains(c.faults, e.Fault.Kind()) })
		all["without its faults"] = p
	}
	if c.set.Name != "" {
		p := plan
		p.Params = slices.Clone(plan.Params)
		p.Params[slices.IndexFunc(p.Params, func(x faults.Param) bool { return x.Name == c.set.Name })].Value = c.set.Text
		all[fmt.Sprintf("with %s=%s", c.set.Name, c.set.Text)] = p
	}
	if twin, ok := Find(All(), c.twin); ok {
		p := plan
		p.Scenario = twin.Name
		p.Params = slices.DeleteFunc(slices.Clone(plan.Params), func(x faults.Param) bool {
			return !slices.ContainsFunc(twin.Params, func(p Param) bool { return p.Name == x.Name })
		})
		all["as "+twin.Name] = p
	}
	return all
}

// check returns the violations that remain when a cause is removed from a plan.
func (c control) check(plan faults.Plan) (remaining []string) {
	for how, p := range c.without(plan) {
		s, _ := Find(All(), p.Scenario)
		r, err := s.Run(p, Options{})
		if err != nil {
			remaining = append(remaining, fmt.Sprintf("%s: %v", how, err))
			continue
		}
		for _, x := range r.Result.Properties {
			if x.Verdict.Broken() && !slices.Contains(c.always, x.Name) {
				remaining = append(remaining, fmt.Sprintf("%s, %s is still violated: %s", how, x.Name, x.Finding.Detail))
			}
		}
	}
	return remaining
}

// Every broken scenario names its cause, and passes with that cause removed.
func TestSweepControls(t *testing.T) {
	for _, s := range broken() {
		t.Run(s.Name, func(t *testing.T) {
			t.Parallel()
			c := controls[s.Name]
			from, to := sweep.Few(t, testlevel.Size(1, 2), 200, 5)
			for seed := from; seed <= to; seed++ {
				plan := scenariotest.MustRun(t, s, scenariotest.Seeded(uint64(seed)), Options{}).Plan
				if len(c.without(plan)) == 0 {
					t.Fatal("it names no cause: add it to controls")
				}
				for _, problem := range c.check(plan) {
					t.Errorf("seed %d: %s", seed, problem)
				}
			}
		})
	}
}

// shrunkInGate has a broken scenario of each family, and each kind of control. Add one for a new family.
var shrunkInGate = []string{"split-brain", "livelock", "kv-lww-skew", "shard-stale-owner", "es-naive", "twopc-naive-prepare",
	"mvcc-write-skew", "lock-naive-delete", "snowflake-naive"}

// A shrunk counterexample, of whichever property, still needs the scenario's cause.
func TestSweepShrinkingKeepsTheCause(t *testing.T) {
	testlevel.Costly(t)
	var few []*Scenario
	for _, name := range shrunkInGate {
		few = append(few, named(name))
	}
	for _, s := range testlevel.Pick(t, few[:1], few, broken()) {
		t.Run(s.Name, func(t *testing.T) {
			t.Parallel()
			for _, base := range []uint64{1, 1_000, 2_000}[:testlevel.Pick(t, 1, 1, 3)] {
				failing := firstFailing(t, s, base)
				for more := base + searchedSeeds; failing == nil && more < base+4*searchedSeeds; more += searchedSeeds {
					failing = firstFailing(t, s, more)
				}
				if failing != nil {
					shrinkAndControl(t, s, failing)
				} else if base == 1 {
					t.Errorf("none of the first %d seeds fails", 4*searchedSeeds)
				}
			}
		})
	}
}

func shrinkAndControl(t *testing.T, s *Scenario, failing *Run) {
	t.Helper()
	c := controls[s.Name]
	if c.byTiming {
		c.faults = nil
	}
	for _, p := range failing.Result.Properties {
		if !p.Verdict.Broken() || slices.Contains(c.always, p.Name) {
			continue
		}
		small, err := shrinkOnce(s, failing, p.Name, c.inRequests)
		if err != nil {
			t.Fatal(err)
		}
		for _, problem := range c.check(small.Plan) {
			t.Errorf("seed %d, shrunk for %s: %s", failing.Plan.Seed, p.Name, problem)
		}
	}
}

// The control fails for a scenario that names the wrong cause.
func TestControlDetectsWrongCause(t *testing.T) {
	plan := scenariotest.MustRun(t, named("split-brain"), scenariotest.Seeded(1), Options{}).Plan
	for _, wrong := range []control{{faults: crashes}, {set: Value{Name: "keys", Text: "5"}}, {twin: "split-brain"}} {
		if len(wrong.check(plan)) == 0 {
			t.Errorf("%+v passes as the cause of split-brain", wrong)
		}
	}
}
