package maelstrom

import (
	"fmt"
	"maps"
	"slices"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// counter is g-counter or pn-counter. Its deltas go from least to 4.
type counter struct{ least int }

func (w counter) draw(c *client) request {
	if c.below(2) == 0 {
		return request{Type: "read"}
	}
	return request{Type: "add", Value: int64(w.least + c.below(5-w.least))}
}

func (counter) final() request { return request{Type: "read", Final: true} }

func (counter) perform(c *client, r request) (any, error) {
	if r.Type == "add" {
		_, err := c.call(r, object{"delta": r.Value})
		return ops.Result{OK: true}, err
	}
	response, err := c.call(r, object{}, "value")
	value, ok := response.integer("value")
	if err == nil && !ok {
		err = wrongValue(response, "value", "an integer")
	}
	return value, err
}

// judge takes every error for an unknown outcome, as Maelstrom's client does. An extra check holds errors to their codes.
func (counter) judge(h []history.Op) ([]checker.Result, error) {
	exact := sumsUp("counter-exact", errorsAsUnknown(h))
	if exact.Verdict != checker.Holds {
		return []checker.Result{exact}, nil
	}
	definite := sumsUp(extra+"definite-errors", h)
	if i := slices.IndexFunc(h, failedAdd); i >= 0 && definite.Verdict == checker.Violated {
		definite.Detail = fmt.Sprintf("an add took effect although its error code says that it did not (the first such error: %s got %s); %s", call(&h[i]), why(&h[i]), definite.Detail)
		definite.Ops = append(definite.Ops, h[i])
	}
	return []checker.Result{exact, definite, finalsAnswered(h)}, nil
}

func failedAdd(op history.Op) bool { return op.Outcome == history.Failed && requestOf(&op).Value != 0 }

// sumsUp requires each final read to be the sum of the acknowledged adds and of some whose outcome is unknown.
func sumsUp(property string, h []history.Op) checker.Result {
	var acknowledged []*history.Op
	sum, unknown, further := int64(0), 0, map[int64]bool{0: true}
	for i := range slices.Backward(h) {
		switch r := requestOf(&h[i]); {
		case r.Type != "add" || r.Value == 0:
		case h[i].Outcome == history.OK:
			sum, acknowledged = sum+r.Value, append(acknowledged, &h[i])
		case h[i].Outcome == history.Unknown:
			unknown++
			for _, s := range slices.Collect(maps.Keys(further)) {
				further[s+r.Value] = true
			}
		}
	}
	for _, read := range finals(h) {
		if got := read.Output.(int64); !further[got-sum] {
			detail := fmt.Sprintf("wrong total: the final read of %s returned %d, but the acknowledged adds sum to %d", requestOf(read).Node, got, sum)
			if unknown > 0 {
				detail += fmt.Sprintf(", and no choice among %s of unknown outcome makes up the difference", english.Plural(unknown, "add"))
			}
			return violated(property, detail, append([]*history.Op{read}, acknowledged[:min(len(acknowledged), 3)]...)...)
		}
	}
	return holdsAtTheEnd(property, h, 1)
}

// holdsAtTheEnd is vacuous if fewer final reads were answered than a violation needs.
func holdsAtTheEnd(property string, h []history.Op, needed int) checker.Result {
	return checker.Result{Property: property, Verdict: checker.Holds, Vacuous: len(finals(h)) < needed}
}
