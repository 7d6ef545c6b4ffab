package checker

import (
	"cmp"
	"errors"
	"fmt"
	"hash/maphash"
	"strings"

	"github.com/anishathalye/porcupine"

	"distsim/internal/check/visualize"
	"distsim/internal/misuse"
	"distsim/sim/history"
)

// Porcupine is like [Linearizable], for a Porcupine model. For a NondeterministicModel, pass its ToModel().
// The model never sees a failed operation. A panic in one of its functions is an error.
//
// An operation of unknown outcome takes effect at any time after its invocation, or never. Step gets the argument
// unknown as its output. Pass [history.Unknown], which no operation returns; for that output, Step must return true and
// the state after the operation. The package's documentation covers other values, and nil, which is the default.
//
// If the model has DescribeOperation, the operations that a violation lists have text in place of their outputs.
func Porcupine(h []history.Op, model porcupine.Model, budget Budget, unknown ...any) (results []Result, err error) {
	switch {
	case model.Init == nil || model.Step == nil && model.StepContext == nil:
		return nil, misuse.Workload{Err: errors.New("the Porcupine model needs Init, and Step or StepContext")}
	case len(unknown) > 1:
		return nil, misuse.Workload{Err: fmt.Errorf("%d outputs stand for an unknown outcome; pass at most one", len(unknown))}
	}
	m := &userModel{Model: model, h: h, seed: maphash.MakeSeed(), declared: len(unknown) == 1, powerSet: isPowerSet(model)}
	if m.declared {
		m.unknown = unknown[0]
	}
	if err := m.catch(func() { results = m.check(budget) }); err != nil {
		return nil, err
	}
	return results, nil
}

// userModel is the check of one history against a Porcupine model.
type userModel struct {
	porcupine.Model
	h        []history.Op
	parts    []*modelPart
	unknown  any          // the output of an operation of unknown outcome
	declared bool         // the user has chosen that output
	powerSet bool         // see isPowerSet
	work     int64        // in steps, beyond those that the searches count; no result has it yet
	seed     maphash.Seed // decides only where a cache keeps a state
	err      error        // the first failure; see fail
}

// modelCall is an operation as the search sees it. It includes the output, because an explanation puts
// answered operations in doubt, and the model need not know unknown outcomes if the history has none.
type modelCall struct {
	model   *userModel
	in, out any
	unknown bool
	notes   int32 // index in its partition
}

// modelPart is one partition.
type modelPart struct {
	model *userModel
	key   string
	ops   []history.Op // with a modelCall as input, and a modelOutput

	guessing bool // other outputs are tried for operations of unknown outcome
	notes    []*callNotes
}

// firstTry is the budget that every partition gets before any gets more, so that a hard one does not delay a violation.
const firstTry = firstRound * nextRound * nextRound

func (m *userModel) check(budget Budget) []Result {
	parts := m.partitions()
	m.parts = parts
	results := make([]Result, len(parts))
	first := budget.steps()
	if len(parts) > 1 {
		first = min(first, firstTry)
	}
	for i, p := range parts {
		results[i] = p.check(Budget(first))
	}
	for i, p := range parts {
		switch {
		case results[i].Verdict != Unknown || budget.steps() == first:
		case Merge(results).Verdict == Violated:
			results[i].Detail = stoppedSearch(results[i].Checked, p.key)
		default:
			m.work += results[i].Evidence.Work
			results[i] = p.check(budget)
		}
	}
	source := visualize.NewSource(func() (drawn []visualize.Part) {
		for _, p := range parts {
			drawn = append(drawn, p.drawn())
		}
		return drawn
	})
	if len(results) > 0 { // a model also draws a history without a violation
		results[0].Ops = visualize.Attach(results[0].Ops, source)
	}
	return withDrawing(results, source)
}

func (p *modelPart) spec() Spec[any, modelCall, modelOutput] {
	return Spec[any, modelCall, modelOutput]{
		Init: p.model.initial, Step: p.step, Equal: p.model.equal, Hash: p.model.hash,
		Partition: func(modelCall) string { return p.key },
	}
}

// check reports a violation only if the model's handling of unknown outcomes does not account for it.
func (p *modelPart) check(budget Budget) Result {
	r := p.search(budget)
	if r.Verdict == Violated && !p.guessing && p.startGuessing() {
		r = p.search(budget)
	}
	r.Detail = strings.TrimSuffix(r.Detail, whateverOthers) // without history.Unknown, only their real outputs were tried
	if r.Verdict == Violated {
		assumption := p.assumption() // first, since a further search changes the notes
		p.addState(&r)
		r.Detail += assumption
	}
	if d := r.Evidence.Doubt; r.Verdict == Holds && (d == nil || d == needsEqual) {
		r.Evidence.Doubt = cmp.Or(p.blindSpot(), d)
	}
	r.Evidence.Work, p.model.work = p.model.work, 0
	for i := range r.Ops {
		r.Ops[i] = unwrapped(r.Ops[i])
	}
	return r.WithRetry(func(budget Budget) Result {
		again := r
		if err := p.model.catch(func() { again = p.check(budget) }); err != nil {
			again = Result{Property: r.Property, Key: r.Key, Detail: "undecided: " + err.Error()}
		}
		return again
	})
}

func (p *modelPart) search(budget Budget) Result {
	results, err := Linearizable(p.ops, p.spec(), budget)
	if err != nil {
		p.model.fail(err)
	}
	p.model.work += results[0].Evidence.Work
	return results[0]
}
