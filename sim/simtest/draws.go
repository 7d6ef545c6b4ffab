package simtest

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/run"
	"distsim/internal/text/exactjson"
	"distsim/sim/history"
)

// An assertion in the actions of a state machine is no part of a run. So its plan has the bits from which rapid has drawn
// the actions, and a replay calls them again.

const (
	drawsParam   = "draws"
	drawsVersion = 1
)

// draws is that parameter.
type draws struct {
	Version int      `json:"version"`
	Of      string   `json:"of"` // see digestOf
	Bits    []uint64 `json:"bits"`
}

// digestOf covers all in a plan that its actions have decided, or that would change their run.
func digestOf(plan faults.Plan) string {
	actions, _ := plan.Param(actionsParam)
	all := fmt.Sprint(plan.GoString(), actions, len(plan.Overrides), len(plan.Quotas), plan.Calm, plan.Reseed != nil)
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(all)))
}

// acted is what the actions have done with some bits.
type acted struct {
	plan    faults.Plan
	used    int    // of the bits
	failure string // "": all assertions hold
}

// act calls the actions outside rapid's search, and without failing a test.
func (m StateMachine[Op]) act(t *testing.T, h *search, seed uint64, bits []uint64, actions func(*rapid.T, *Cluster[Op])) (a acted) {
	own := rapid.Custom(func(t *rapid.T) bool { // a generator has a T of its own, which logs nothing
		c := newCluster(t, h, m)
		c.seed, c.repeats = seed, true
		defer func() {
			a = acted{plan: c.plan(), used: len(bits) - len(bitsLeft(t))}
			if signal := recover(); isFailure(signal) {
				a.failure = cmp.Or(fmt.Sprint(signal), "it has called t.Fatal")
			} else if t.Failed() {
				a.failure = "it has called t.Error"
			}
			panic(enough{})
		}()
		defer h.actions.watch(t)()
		actions(t, c)
		return true
	})
	input, _ := binary.Append(nil, binary.LittleEndian, bits)
	rapid.MakeFuzz(func(t *rapid.T) {
		defer func() { _ = recover() }()
		own.Draw(t, "actions")
	})(t, input)
	return a
}

// actionsOfSeed draws the actions of a numbered seed. A plan that lists its faults gets none.
func (in *input) actionsOfSeed(plan faults.Plan) (faults.Plan, error) {
	if plan.Faults != nil {
		text, err := encode(timetable[int]{Version: scheduleVersion})
		return withParam(plan, actionsParam, text), err
	}
	const most = 1 << 13 // enough for about a thousand actions
	random, bits := rand.NewPCG(plan.Seed, drawsVersion), make([]uint64, most)
	for i := range bits {
		bits[i] = random.Uint64()
	}
	a := in.act(plan.Seed, bits)
	a.plan.Scenario = plan.Scenario
	if a.failure != "" {
		return withDraws(a.plan, bits[:a.used]), nil
	}
	return a.plan, nil
}

// withDraws adds that parameter.
func withDraws(plan faults.Plan, bits []uint64) faults.Plan {
	text, _ := encode(draws{drawsVersion, digestOf(plan), bits})
	return withParam(plan, drawsParam, text)
}

// forAnySteps returns bits that give the same actions under any -rapid.steps and -short. rapid shrinks the coin that lets
// t.Repeat go on to the least value that does, which depends on those flags. The highest value always does.
func (in *input) forAnySteps(seed uint64, bits []uint64) []uint64 {
	const highest = 1<<53 - 1
	bits = slices.Clone(bits)
	want := in.act(seed, bits)
	for i, old := range bits {
		if old < highest>>20 || old > highest/2+1 {
			continue
		}
		bits[i] = highest
		if got := in.act(seed, bits); got.failure != want.failure || digestOf(got.plan) != digestOf(want.plan) {
			bits[i] = old
		}
	}
	return bits
}

// systemWithDraws is systemWithInput with the verdict of the assertions.
func (c resolved) systemWithDraws(plan faults.Plan) (*run.System, []faults.Param, error) {
	text, _ := plan.Param(drawsParam)
	d, err := exactjson.Decode[draws](text)
	if err == nil && d.Version != drawsVersion {
		err = fmt.Errorf("version is %d, and this build reads version %d", d.Version, drawsVersion)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("the plan's parameter %s is damaged: %w; remove it, or delete the plan", drawsParam, err)
	}
	verdict := checker.Result{Property: testProperty, Verdict: checker.Holds, Witnessed: true}
	if d.Of != digestOf(plan) {
		verdict.Verdict = checker.Unknown
		verdict.Detail = "the plan was changed, so the assertions of its actions do not apply; to run it without them, remove its parameter draws"
	} else if a := c.input.act(plan.Seed, d.Bits); a.failure != "" {
		verdict.Verdict, verdict.Detail = checker.Violated, "An action has failed: "+a.failure
	} else if !beginsWith(a.plan, plan) {
		return nil, nil, fmt.Errorf("the plan is stale: its draws now give other actions, so its assertion is not repeated; %s", hunt.RecordAgain)
	}
	own := c.Judge
	c.Judge = func(h []history.Op) (results []checker.Result, err error) {
		if own != nil {
			results, err = own(h)
		}
		return append(slices.Clip(results), verdict), err
	}
	plan.Params = withoutParam(plan.Params, drawsParam)
	s, params, err := c.systemWithInput(plan)
	return s, append(params, faults.Param{Name: drawsParam, Value: text}), err
}

// beginsWith reports whether a plan begins with the operations and the kinds of faults of another, whatever their times.
func beginsWith(plan, first faults.Plan) bool {
	list := func(plan faults.Plan) (calls, kinds string) {
		text, _ := plan.Param(actionsParam)
		s, _ := exactjson.Decode[timetable[json.RawMessage]](text)
		for _, c := range s.Calls {
			calls += fmt.Sprintln(c.Client, string(c.Op))
		}
		for _, e := range plan.Faults {
			kinds += fmt.Sprintln(e.Fault.Kind())
		}
		return calls, kinds
	}
	calls, kinds := list(plan)
	firstCalls, firstKinds := list(first)
	return strings.HasPrefix(calls, firstCalls) && strings.HasPrefix(kinds, firstKinds)
}
