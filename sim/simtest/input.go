package simtest

import (
	"fmt"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/run"
	"distsim/internal/text/exactjson"
	"distsim/sim"
)

// An input is a value that rapid has drawn for a run. The plan stores it as a parameter, in JSON, so that it replays
// without rapid, and after the generator has changed.
type input struct {
	param string
	// bind returns the test for a stored value.
	bind func(c resolved, text string) (resolved, func(w *sim.World), error)
	// lacks lists the fields that a stored value does not have.
	lacks func(text string) []string
	// ofSeed completes a plan that has no value, such as a numbered seed.
	ofSeed func(faults.Plan) (faults.Plan, error)

	// act repeats the actions of a state machine with a seed and rapid's bits; nil for any other input.
	act func(seed uint64, bits []uint64) acted
}

// The parameters of [CheckWith] and [CheckStateMachine].
const (
	inputParam   = "input"
	actionsParam = "actions"
)

// withInput is a plan with the input that the test needs.
func (c resolved) withInput(plan faults.Plan) (faults.Plan, error) {
	if c.input == nil {
		return plan, nil
	}
	if _, ok := plan.Param(c.input.param); ok {
		return plan, nil
	}
	return c.input.ofSeed(plan)
}

// bound is the test for the input of a plan, with that input.
func (c resolved) bound(plan faults.Plan) (_ resolved, build func(w *sim.World), stored faults.Param, err error) {
	in := c.input
	if plan, err = c.withInput(plan); err != nil {
		return c, nil, stored, err
	}
	text, _ := plan.Param(in.param)
	c.input = nil
	if c, build, err = in.bind(c, text); err != nil {
		err = fmt.Errorf("the plan's parameter %s does not fit this test: %w; correct it or, %s", in.param, err, hunt.RecordAgain)
	} else if names := in.lacks(text); len(names) > 0 {
		err = fmt.Errorf("the plan's parameter %s lacks %s, and the test may never draw zero there; add a value to the plan or, %s",
			in.param, strings.Join(names, ", "), hunt.RecordAgain)
	}
	return c, build, faults.Param{Name: in.param, Value: text}, err
}

// systemWithInput is resolved.system for a test that has an input.
func (c resolved) systemWithInput(plan faults.Plan) (*run.System, []faults.Param, error) {
	if _, ok := plan.Param(drawsParam); ok && c.input.act != nil {
		return c.systemWithDraws(plan)
	}
	c, build, stored, err := c.bound(plan)
	if err != nil {
		return nil, nil, err
	}
	plan.Params = withoutParam(plan.Params, stored.Name)
	s, params, err := c.system(plan, build)
	return s, append(params, stored), err
}

func withoutParam(params []faults.Param, name string) []faults.Param {
	return slices.DeleteFunc(slices.Clone(params), func(p faults.Param) bool { return p.Name == name })
}

// withParam is a plan with another value of a parameter.
func withParam(plan faults.Plan, name, value string) faults.Plan {
	plan.Params = append(withoutParam(plan.Params, name), faults.Param{Name: name, Value: value})
	return plan
}

// encode is a value as a plan stores it. It refuses one that would replay as another.
func encode[V any](value V) (string, error) {
	text, err := exactjson.Encode(value)
	if err != nil {
		return "", fmt.Errorf("a plan cannot store a %T as JSON: %w", value, err)
	}
	return text, nil
}
