// Package challenge has the tasks that a student solves by breaking a quiet cluster by hand.
// The properties of the scenario decide whether a run solves one.
package challenge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/moves"
	"distsim/cmd/simctl/whatif"
	"distsim/sim"
	"distsim/sim/run"
)

// Challenge is one task. Links contain its Name and Start, so those must not change.
type Challenge struct {
	Name     string      `json:"name"`
	Title    string      `json:"title"`
	Task     string      `json:"task"`
	Hints    []string    `json:"hints"`
	Start    whatif.Path `json:"start"`
	Property string      `json:"property"` // to violate
	Requests []string    `json:"requests"` // that the page offers
	Fix      Fix         `json:"fix"`

	objection func(*run.Result) string // why a violation does not count; "": it does
	cure      string                   // the task of a second stage, in which the run must pass again; "": none
}

// Fix is the corrected protocol.
type Fix struct {
	Title  string `json:"title"`
	Change string `json:"change"`
	Note   string `json:"note"` // what differs between the two runs
}

// Progress is how far a run has got.
type Progress struct {
	Solved bool   `json:"solved"`
	Text   string `json:"text"`

	caused   bool     // this run or one with fewer moves has the violation
	causedAt sim.Time // the last move that it took
	last     sim.Time // the latest of all moves
	void     bool     // a change was not a move
}

// Find returns the challenge that a path attempts.
func Find(name string, p whatif.Path) (*Challenge, error) {
	all := All()
	i := slices.IndexFunc(all, func(c *Challenge) bool { return c.Name == name })
	if i < 0 {
		return nil, fmt.Errorf("there is no challenge %q; choose one on the home page", name)
	}
	start := all[i].Start
	given := p.Changes[:min(len(p.Changes), len(start.Changes))]
	if p.Scenario != start.Scenario || p.Seed != start.Seed || !slices.Equal(p.Set, start.Set) || !slices.Equal(given, start.Changes) {
		return nil, fmt.Errorf("this run does not begin as the challenge %q does; open that from the home page", name)
	}
	return all[i], nil
}

// Advance is the progress after one more change, which has led to a run. The zero Progress is that of Start.
func (c *Challenge) Advance(p Progress, change string, r *run.Result) Progress {
	m, err := moves.Parse(change)
	isMove := err == nil
	p.void = p.void || !isMove && !strings.HasPrefix(change, "extend ")
	early := p.caused && isMove && termAt(r, m.At) < termAt(r, p.causedAt)+2
	p.caused = p.caused && !early
	p.last = max(p.last, m.At)
	p.Solved = false

	found := violation(r, c.Property)
	switch {
	case p.void:
		p.Text = "Only moves count in a challenge; undo the other changes."
	case early && len(r.Findings) == 0:
		p.Text = "That move prevents the livelock before anything has repeated. Undo it, and first play two more terms."
	case c.cure != "" && p.caused && len(r.Findings) == 0:
		p.Text = faultLeft(r)
		p.Solved = p.Text == ""
		p.Text = cmp.Or(p.Text, "You violated "+c.Property+", and with your later moves it holds again.")
	case found == nil && len(r.Findings) > 0:
		p.Text = fmt.Sprintf("A checker reports %s, but your goal is %s.", r.Findings[0].Property, c.Property)
	case found == nil:
		p.Text = ""
	case !found.Stalled && found.At >= moves.FaultPhase(r).To && len(r.Phases) > 1:
		p.Text = "Almost: " + c.Property + " is violated only after the simulator has healed your faults at the end. Do that yourself."
	case c.objection != nil && c.objection(r) != "":
		p.Text = c.objection(r)
	case c.cure == "":
		p.Solved, p.Text = true, found.Detail+"."
	case p.caused:
		p.Text = c.cure
	default:
		p.caused, p.causedAt = true, p.last
		p.Text = c.cure
	}
	return p
}

func violation(r *run.Result, property string) *run.Finding {
	for i, f := range r.Findings {
		if f.Property == property && f.Verdict.Broken() {
			return &r.Findings[i]
		}
	}
	return nil
}
