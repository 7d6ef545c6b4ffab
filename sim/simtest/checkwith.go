package simtest

import (
	"math"
	"sync"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/text/exactjson"
	"distsim/sim"
)

// CheckWith is like [Check], for a world that depends on an input, such as the size of the cluster or the operations of
// its clients. Each check draws an input from your generator, and runs it with the faults of ten seeds. With
// Config.Adapt, the protocol's timeouts are measured for each input.
//
// After a failure, the input and the faults shrink together. The plan stores the input as JSON in its parameter
// "input", so the type In needs exported fields. SIM_PLAN and simctl can then replay the plan without rapid.
func CheckWith[In any](t *testing.T, cfg Config, inputs *rapid.Generator[In], build func(w *sim.World, in In)) {
	t.Helper()
	if cfg.System != nil || inputs == nil || build == nil {
		t.Fatal("simtest: CheckWith needs a generator and a function that builds the world, and takes no Config.System")
	}
	h := &inputSearch{search: newSearch(t, cfg, nil), searched: map[[2]int]bool{}, extents: map[string]extent{}}
	h.cfg.input = inputOf(inputs, build)
	draw := func(t *rapid.T) (d drawn, err error) {
		t.Helper()
		d.Seed = seeds().Draw(t, "seed")
		d.Input, err = encode(inputs.Draw(t, "input"))
		return d, err
	}
	h.workers.draws = func(c check) (d drawn, ok bool) {
		defer func() { _ = recover() }() // the generator will fail again in its own check
		d = rapid.Custom(func(t *rapid.T) drawn {
			d, _ := draw(t)
			return d
		}).Example(int(c.Seed))
		return d, d.Input != ""
	}
	h.check(t, func(t *rapid.T) {
		t.Helper()
		h.workers.beginCheck(t)
		d, err := draw(t)
		if err != nil {
			fatalf(t, "simtest: %v", err)
		}
		h.workers.drawn = d
		h.tryInput(t, d.Seed, d.Input)
	})
}

// inputOf keeps the time scale of the latest input, whose runs follow each other.
func inputOf[In any](inputs *rapid.Generator[In], build func(w *sim.World, in In)) *input {
	var (
		mu     sync.Mutex
		latest string
		scale  *measured
	)
	in := &input{param: inputParam, lacks: missingFields[In]}
	in.ofSeed = func(plan faults.Plan) (faults.Plan, error) {
		text, err := encode(inputs.Example(int(plan.Seed / seedsPerInput % math.MaxInt32)))
		return withParam(plan, inputParam, text), err
	}
	in.bind = func(c resolved, text string) (resolved, func(w *sim.World), error) {
		mu.Lock()
		defer mu.Unlock()
		if text != latest {
			latest, scale = text, &measured{ofInput: true}
		}
		if c.Adapt {
			c.measured = scale
		}
		_, err := exactjson.Decode[In](text)
		return c, func(w *sim.World) {
			value, _ := exactjson.Decode[In](text) // for each world, which may modify it
			build(w, value)
		}, err
	}
	return in
}

const (
	seedsPerInput = 10  // so that they share the cost of measuring its time scale
	seedsPerSize  = 300 // at least, for the first input with fewer nodes, which mostly needs other faults
	seedsPerScale = 30  // for an input with other timeouts
	mostMoves     = 4   // ways in which the faults of a failure are moved for a smaller input
)

// inputSearch is a search whose cases are inputs.
type inputSearch struct {
	*search
	seed     uint64            // of the check that has failed
	searched map[[2]int]bool   // the sizes of worlds that have had seedsPerSize
	extents  map[string]extent // by input
	stored   []faults.Plan     // see savedWith
}

// tryInput fails t if some faults make an input fail.
func (h *inputSearch) tryInput(t *rapid.T, seed uint64, text string) {
	t.Helper()
	if h.failing != nil && seed != h.seed { // a smaller seed is no smaller failure
		return
	}
	h.seed = seed
	h.tryCase(t, text, func() *failure {
		if h.failing != nil {
			return h.smaller(t, text)
		}
		if f := h.savedWith(t, text); f != nil {
			return f
		}
		h.inputs++
		return h.underSeeds(t, text, seedsPerInput)
	})
}

// underSeeds returns the first failure of an input in n seeds, with its faults shrunk, or nil.
func (h *inputSearch) underSeeds(t T, text string, n int) *failure {
	for i := range uint64(n) {
		if f := h.run(t, withParam(seedPlan(h.seed+i), inputParam, text)); f != nil {
			return h.withFewFaults(f)
		}
	}
	return nil
}

// withFewFaults shrinks those of a failure. With guests it returns nil if more are left than the best failure so far has.
func (h *inputSearch) withFewFaults(f *failure) *failure {
	if h.inputBudget == nil {
		return h.reduced(h.t, f, h.order.shrink/3, timeoutShare(h.t))
	}
	f = h.reduced(h.t, f, h.inputBudget.forFaults(h.failing == nil), timeoutShare(h.t))
	if h.failing != nil && f.outcome == nil && (f.generated || len(f.plan.Faults) > len(h.failing.plan.Faults)) {
		return nil
	}
	return f
}

// smaller judges an input that rapid has shrunk. It gets the few faults of the smallest failure so far, also sooner by
// as much as its work is shorter. Failing that, less work or fewer nodes get new faults.
func (h *inputSearch) smaller(t T, text string) *failure {
	plan := withParam(h.failing.plan, inputParam, text)
	now, before := h.extentOf(plan), h.extentOf(h.failing.plan)
	plan = shrink.Fit(plan, now.nodes[0], now.nodes[1])
	plan.Quotas = nil // the input says what the clients do
	f := h.run(t, plan)
	for from := 0; f == nil && from < min(len(plan.Faults), mostMoves) && now.end < before.end; from++ {
		f = h.run(t, sooner(plan, from, before.end-now.end))
	}
	switch {
	case f != nil && h.paceOf(h.failing.plan) == h.paceOf(plan):
		return f
	case f != nil: // it may fail only because that network is too slow for its timeouts
		return h.underSeeds(t, text, seedsPerScale)
	case now.nodes != before.nodes && !h.searched[now.nodes]:
		h.searched[now.nodes] = true
		return h.underSeeds(t, text, max(seedsPerSize, h.seen.Coverage.Runs))
	case now.operations < before.operations:
		return h.underSeeds(t, text, seedsPerInput)
	}
	return nil
}

// paceOf is the latency and the timeout that Config.Adapt gives to the input of a plan.
func (h *inputSearch) paceOf(plan faults.Plan) (pace [2]time.Duration) {
	if cfg, build, _, err := h.cfg.bound(plan); err == nil && cfg.Adapt {
		scale := cfg.measure(build).scale
		pace = [2]time.Duration{scale.Latency, scale.Timeout}
	}
	return pace
}

// sooner moves the faults of a plan from an index on.
func sooner(plan faults.Plan, from int, by sim.Time) faults.Plan {
	plan = plan.Clone()
	for i := from; i < len(plan.Faults); i++ {
		plan.Faults[i].At = max(plan.Faults[i].At-by, 0)
	}
	return plan
}

// extent is how large the run of an input is without faults.
type extent struct {
	nodes      [2]int // servers and clients
	operations int
	end        sim.Time
}

func (h *inputSearch) extentOf(plan faults.Plan) extent {
	text, _ := plan.Param(inputParam)
	if x, ok := h.extents[text]; ok {
		return x
	}
	bare := faults.Plan{Version: faults.Version, Params: plan.Params, Seed: plan.Seed, Calm: true, Faults: []faults.Entry{}}
	if r := h.quietly(h.t, bare, run.Options{}); r != nil {
		h.inputBudget.spend(r)
		h.inputBudget.spend(r) // for the run that has measured the input
		h.extents[text] = extent{[2]int{len(r.Servers), r.WorkloadClients()}, len(r.Operations), r.End}
	}
	return h.extents[text]
}

// savedWith returns the failure of a saved plan with this input, or nil. rapid's fail file has the shrunk input, and the
// faults that were shrunk with it are in that plan.
func (h *inputSearch) savedWith(t T, text string) *failure {
	if h.stored == nil {
		h.stored = []faults.Plan{}
		files, _ := hunt.PlansIn(h.site.folder())
		for _, file := range files {
			if plan, err := planfile.Read(file); err == nil { // its own subtest reports an error
				h.stored = append(h.stored, plan)
			}
		}
	}
	for _, plan := range h.stored {
		if stored, _ := plan.Param(inputParam); stored != text {
			continue
		}
		if f := h.run(t, plan); f != nil {
			return f
		}
	}
	return nil
}
