package checker

import (
	"cmp"
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"

	"distsim/sim/history"
)

// Porcupine has no unknown outcomes, so a model may overlook their effects, which would be a false alarm.
// Such an operation may have had any output. An order that is legal with a guessed one is therefore legal.

// callNotes is what the searches have seen of an operation.
type callNotes struct {
	modelCall
	placed        bool  // it is answered, and Step has accepted it
	rejected      bool  // its outcome is unknown, and Step has accepted no output for it in some state
	lostEffect    bool  // its outcome is unknown, and it has an effect that the search could not follow
	before, after any   // the states around the last step that placed or rejected it
	inertIn       []any // the first states in which its unknown outcome had no effect
	guesses       []any // other outputs to try
}

// step is the Step of a partition's specification.
func (p *modelPart) step(state any, c modelCall, _ modelOutput, known bool) (any, bool) {
	m, n := p.model, p.notes[c.notes]
	if !known && !c.unknown && m.unknown == history.Unknown { // an explanation has put its answer in doubt
		if next, ok := m.probe(state, c.in, m.unknown); ok && m.differ(next, state) {
			return m.newStates(state, next), true
		}
	}
	next, ok := m.step(state, c)
	if !c.unknown {
		if ok {
			n.placed, n.before, n.after = true, state, next
		}
		return next, ok
	}
	if ok && !m.equal(next, state) {
		return m.newStates(state, next), true
	}
	if !p.guessing {
		if len(n.inertIn) < mostInert {
			n.inertIn = append(n.inertIn, state)
		}
		return state, true
	}
	after, changed, legal := m.guess(state, n, !ok)
	if !ok && !changed {
		n.lostEffect = n.lostEffect || m.hasMarker() || showsEffect(state, next)
		if !legal {
			n.rejected, n.before = true, state
		}
	}
	return after, true
}

// hasMarker reports whether Step must accept every unknown outcome.
func (m *userModel) hasMarker() bool { return !m.declared || m.unknown == history.Unknown }

// isPowerSet reports whether a model comes from NondeterministicModel.ToModel, so that its state is a set of states.
func isPowerSet(m porcupine.Model) bool {
	if m.StepContext == nil {
		return false
	}
	example := (&porcupine.NondeterministicModel{Step: func(_, _, _ any) []any { return nil }}).ToModel()
	sameCode := func(f, g any) bool { return reflect.ValueOf(f).Pointer() == reflect.ValueOf(g).Pointer() }
	return sameCode(m.StepContext, example.StepContext) && sameCode(m.Equal, example.Equal)
}

// newStates is the state after an operation of unknown outcome. From a set it drops the states that were possible
// before, because the search also tries the order without the operation. So n writes lead to n sets, and not to 2^n.
func (m *userModel) newStates(before, after any) any {
	if !m.powerSet {
		return after
	}
	added := slices.DeleteFunc(after.([]any), func(a any) bool {
		return slices.ContainsFunc(before.([]any), func(b any) bool { return m.equal([]any{a}, []any{b}) })
	})
	if len(added) == 0 {
		return before
	}
	return added
}

// showsEffect reports whether a rejected step has returned a new state, as a counter's "out == n+1, n+1" does.
func showsEffect(state, next any) bool {
	return next != nil && !reflect.ValueOf(next).IsZero() && !reflect.DeepEqual(state, next)
}

// guess returns the state after the first of an operation's guesses that changes it, and whether any is legal.
// If Step has rejected the unknown outcome, nothing stands for the effects of the other guesses.
func (m *userModel) guess(state any, n *callNotes, rejected bool) (after any, changed, legal bool) {
	after = state
	for _, out := range n.guesses {
		next, ok := m.probe(state, n.in, out)
		legal = legal || ok
		switch {
		case !ok || !m.differ(next, state):
		case !changed:
			after, changed = next, true
		case rejected && m.differ(next, after):
			n.lostEffect = true
		}
	}
	return after, changed, legal
}

// startGuessing gives each operation of unknown outcome the likely outputs that have its type.
// It reports whether one of them has an effect that the search has missed.
func (p *modelPart) startGuessing() (helps bool) {
	m := p.model
	p.guessing = true
	outputs := likelyOutputs(m.h)
	for i, n := range p.notes {
		if !n.unknown {
			continue
		}
		n.notes = int32(i)
		n.guesses = slices.DeleteFunc(slices.Clone(outputs), func(out any) bool { return m.mistyped(n.in, out) })
		helps = helps || slices.ContainsFunc(n.inertIn, func(state any) bool {
			next, _ := p.step(state, n.modelCall, modelOutput{}, false)
			return m.differ(next, state)
		})
	}
	return helps
}

func (m *userModel) mistyped(in, out any) (wrong bool) {
	state := m.initial()
	defer func() {
		err, ok := recover().(*runtime.TypeAssertionError)
		wrong = ok && strings.Contains(err.Error(), fmt.Sprintf(" is %T, not ", out))
	}()
	m.unguardedStep(state, in, out)
	return false
}

// assumption says what a violation takes for granted about unknown outcomes, as the end of its sentence.
// It ends the check if that is known to be false.
func (p *modelPart) assumption() (text string) {
	m, samples := p.model, p.samples()
	for _, n := range p.notes {
		if n.lostEffect || n.rejected && m.rejectsWrite(n, samples) {
			m.misused("the Porcupine model's Step rejected %s, or ignored its effect, so the history may be linearizable after all; %s", n.name(), m.unknownRemedy())
		}
		reads := func(s sample) bool { return m.accepts(s.state, n.in, s.out) && !m.accepts(s.state, n.in, m.unknown) }
		if n.rejected && text == "" && !slices.ContainsFunc(samples, reads) {
			text = fmt.Sprintf("; this assumes that %s changes no state, since Step rejected it; if it does, %s", n.name(), useMarker)
		}
	}
	return text
}

const (
	mostGuesses = 16
	mostInert   = 4096
)

// likelyOutputs are the most frequent outputs of a history, and true.
func likelyOutputs(h []history.Op) []any {
	var texts []string
	count, output := map[string]int{}, map[string]any{}
	for i := range h {
		if h[i].Outcome != history.OK {
			continue
		}
		text := fmt.Sprintf("%T %#[1]v", h[i].Output)
		if count[text] == 0 {
			texts = append(texts, text)
			output[text] = h[i].Output
		}
		count[text]++
	}
	slices.SortStableFunc(texts, func(a, b string) int { return cmp.Compare(count[b], count[a]) })
	var outputs []any
	for _, text := range texts[:min(len(texts), mostGuesses)] {
		outputs = append(outputs, output[text])
	}
	return append(outputs, true)
}

// Advice never asks Step to accept a value that an operation can return, not even nil: that would hide wrong answers.
const (
	handleMarker = "for the output history.Unknown make Step return true and the state after the operation"
	useMarker    = "call simtest.Porcupine(model, history.Unknown), and " + handleMarker
)

// unknownRemedy says how to teach the model unknown outcomes.
func (m *userModel) unknownRemedy() string {
	if m.unknown == history.Unknown {
		return handleMarker
	}
	return useMarker
}
