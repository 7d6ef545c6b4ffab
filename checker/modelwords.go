package checker

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"distsim/internal/check/visualize"
	"distsim/internal/evidence"
	"distsim/sim/history"
)

// modelOutput is an operation that prints as its output.
type modelOutput modelCall

func (o modelOutput) String() string {
	_, output := modelCall(o).words()
	return output
}

func (c modelCall) String() string {
	call, _ := c.words()
	return call
}

// words splits the model's description, such as "get(x) -> 1", because reports show the two halves apart.
func (c modelCall) words() (call, output string) {
	text := c.description()
	if text == "" {
		return history.Call(c.in), fmt.Sprint(c.out)
	}
	for _, arrow := range []string{" -> ", " → ", " => "} {
		if call, output, found := strings.Cut(text, arrow); found {
			return call, output
		}
	}
	if out := reflect.ValueOf(c.out); c.out == nil || out.Kind() == reflect.Struct && out.IsZero() {
		return text, "ok"
	}
	return text, fmt.Sprint(c.out)
}

// description is "" if the model has none.
func (c modelCall) description() string {
	if c.model.DescribeOperation == nil {
		return ""
	}
	if c.unknown {
		defer func() { _ = recover() }() // only Step has to handle unknown outcomes
	} else {
		defer c.model.blame("DescribeOperation", &c)
	}
	return c.model.DescribeOperation(c.in, c.out)
}

// unwrapped is an operation of a partition as results have it.
func unwrapped(o history.Op) history.Op {
	c := o.Input.(modelCall)
	o.Input, o.Output = c.in, c.out
	if c.model.DescribeOperation != nil {
		call, output := c.words()
		o.Asked, o.Output = call, visualize.Described(output)
	}
	return o
}

// answersUntil describes the latest answers up to a moment, for the rows of a report. It is nil if the model has no words.
func (m *userModel) answersUntil(until uint64) (answers []evidence.Answer) {
	const most = 100
	if m.DescribeOperation == nil {
		return nil
	}
	var answered []history.Op
	for _, p := range m.parts {
		answered = append(answered, p.ops...)
	}
	answered = slices.DeleteFunc(answered, func(o history.Op) bool { return o.Outcome != history.OK || o.Returned > until })
	slices.SortStableFunc(answered, func(a, b history.Op) int { return cmp.Compare(b.Returned, a.Returned) })
	for _, o := range answered[:min(len(answered), most)] {
		call, output := o.Input.(modelCall).words()
		answers = append(answers, evidence.Answer{Returned: o.Returned, Call: call, Output: output})
	}
	return answers
}

// drawn is the partition with the model's descriptions.
func (p *modelPart) drawn() visualize.Part {
	s, _ := withDefaults(erase(p.spec())) // it has all that is required
	part := s.drawn(p.ops)[0]
	part.DescribeOperation = func(o *history.Op) string { return unwrapped(*o).String() }
	if p.model.DescribeState != nil {
		part.DescribeState = func(state any) string {
			defer p.model.blame("DescribeState", nil)
			return p.model.DescribeState(state)
		}
	}
	return part
}
