package checker

import (
	"errors"
	"fmt"
	"hash/maphash"
	"strings"

	"github.com/anishathalye/porcupine"

	"distsim/internal/misuse"
	"distsim/internal/visualize"
	"distsim/sim/history"
)

// Porcupine is [Linearizable] for a Porcupine model. For a NondeterministicModel, pass its ToModel().
// The model never sees a failed operation. A panic in one of its functions is an error.
//
// An operation of unknown outcome takes effect at any time after its invocation, or never. Step gets a nil
// output for it, and must accept that and return the state after the operation. If it has rejected nil, a
// history without a legal order is an error, not a violation.
//
// The optional argument unknown is an output that Step gets in place of nil, such as kvOutput{}. Step may
// reject it where the operation would leave the state as it is, as a read does. The checker cannot tell that
// from a rejected write, so the Detail of a violation in that partition ends with a warning.
//
// The operations of a violation have their outputs as text if the model has DescribeOperation.
func Porcupine(h []history.Op, model porcupine.Model, budget Budget, unknown ...any) (results []Result, err error) {
	switch {
	case model.Init == nil || model.Step == nil && model.StepContext == nil:
		return nil, misuse.Workload{Err: errors.New("the Porcupine model needs Init, and Step or StepContext")}
	case len(unknown) > 1:
		return nil, misuse.Workload{Err: fmt.Errorf("%d outputs stand for an unknown outcome; pass at most one", len(unknown))}
	}
	m := &userModel{Model: model, h: h, seed: maphash.MakeSeed(), declared: len(unknown) == 1}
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
	unknown  any          // the output of an operation of unknown outcome
	declared bool         // the user has chosen that output
	seed     maphash.Seed // decides only where a cache keeps a state
	err      error        // the first failure; see fail
}

// modelCall is an operation as the search sees it. It includes the output, because an explanation puts
// answered operations in doubt, and the model need not know unknown outcomes if the history has none.
type modelCall struct {
	model   *userModel
	in, out any
	unknown bool
}

// modelPart is one partition.
type modelPart struct {
	model *userModel
	key   string
	ops   []history.Op // with a modelCall as input, and a modelOutput

	inert    bool       // an operation of unknown outcome had no effect in some state
	rejected *modelCall // the first one that Step should have accepted
	suspect  *modelCall // the first one that Step rejected, perhaps rightly
	guesses  []any      // other outputs to try for those
}

// firstTry is the budget that every partition gets before any gets more, so that a hard one does not delay a violation.
const firstTry = firstRound * nextRound * nextRound

func (m *userModel) check(budget Budget) []Result {
	parts := m.partitions()
	results := make([]Result, len(parts))
	for i, p := range parts {
		results[i] = p.check(Budget(min(firstTry, budget.steps())))
	}
	for i, p := range parts {
		switch {
		case results[i].Verdict != Unknown || budget.steps() <= firstTry:
		case Merge(results).Verdict == Violated:
			results[i].Detail = stoppedSearch(results[i].Checked, p.key)
		default:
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
	if r.Verdict == Violated && p.inert && p.guesses == nil {
		p.guesses = likelyOutputs(p.model.h)
		r = p.search(budget)
	}
	if r.Verdict == Violated && p.rejected != nil {
		p.model.misused("the Porcupine model's Step rejected %s, so the history may be linearizable after all; %s",
			p.rejected.name(), p.model.unknownRemedy())
	}
	r.Detail = strings.TrimSuffix(r.Detail, whateverOthers) // only their real outputs were tried
	if r.Verdict == Violated && p.suspect != nil {
		r.Detail += fmt.Sprintf("; but the model's Step rejected %s, so this may be a false alarm if it rejects writes of unknown outcome: %s",
			p.suspect.name(), p.model.unknownRemedy())
	}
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
	return results[0]
}
