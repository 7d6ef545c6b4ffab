// Package challenge has the tasks that a student solves by breaking a quiet cluster by hand.
// The properties of the scenario decide whether a run solves one.
package challenge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/moves"
	"distsim/cmd/simctl/internal/whatif"
	"distsim/internal/run"
	"distsim/sim"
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

	stages    []stage                        // on the way to the violation
	goal      string                         // the violation, as something that is missing
	sooner    func(*run.Result) *run.Finding // the goal in a run that ends before Property is violated; may be nil
	explain   func(*run.Result) string       // why moves that look right have not caused it; "": there are none
	objection func(*run.Result) string       // why a violation does not count; "": it does
	cure      string                         // the task of a second stage, in which the run must pass again; "": none
}

// stage is something that a run can reach.
type stage struct {
	text    string
	reached func(*run.Result) bool
}

// Fix is the corrected protocol.
type Fix struct {
	Title  string `json:"title"`
	Change string `json:"change"`
	Note   string `json:"note"` // what differs between the two runs
}

// Progress is how far a run has got.
type Progress struct {
	Solved bool     `json:"solved"`
	Text   string   `json:"text"`
	NextNS sim.Time `json:"next_ns,omitempty"` // a time for the next move; 0: none is suggested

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

// Begin is the progress before the first move.
func (c *Challenge) Begin() Progress {
	return Progress{Text: c.tally(func(stage) bool { return false })}
}

// tally says which stages are reached, and what is missing.
func (c *Challenge) tally(has func(stage) bool) string {
	var reached, missing []string
	for _, s := range c.stages {
		if has(s) {
			reached = append(reached, s.text)
		} else {
			missing = append(missing, s.text)
		}
	}
	text := "Missing: " + strings.Join(append(missing, c.goal), "; ") + "."
	if len(reached) == 0 {
		return text
	}
	return "This run reaches: " + strings.Join(reached, "; ") + ". " + text
}

// shortfall describes a run without the violation.
func (c *Challenge) shortfall(r *run.Result) string {
	text := c.tally(func(s stage) bool { return s.reached(r) })
	if c.explain != nil {
		text += " " + c.explain(r)
	}
	return strings.TrimSpace(text)
}

// Advance is the progress after one more change, which has led to a run.
func (c *Challenge) Advance(p Progress, change string, r *run.Result) Progress {
	m, err := moves.Parse(change)
	isMove := err == nil
	p.void = p.void || !isMove && !strings.HasPrefix(change, "extend ")
	early := p.caused && isMove && termAt(r, m.At) < termAt(r, p.causedAt)+2
	p.caused = p.caused && !early
	p.last = max(p.last, m.At)
	p.Solved, p.NextNS = false, 0

	found := violation(r, c.Property)
	if found == nil && c.sooner != nil {
		found = c.sooner(r)
	}
	switch {
	case p.void:
		p.Text = "Only moves count in a challenge; undo the other changes."
	case early && len(r.Findings) == 0:
		p.Text = "That move prevents the livelock before anything has repeated. Undo it, and first play two more terms."
	case c.cure != "" && p.caused && len(r.Findings) == 0:
		p.Text = faultLeft(r)
		p.Solved = p.Text == ""
		p.Text = cmp.Or(p.Text, "You caused a livelock, and after your later moves a leader is elected again.")
	case found == nil:
		p.Text = c.shortfall(r)
	case !found.Stalled && found.At >= moves.FaultPhase(r).To && len(r.Phases) > 1:
		p.Text = "This run reaches " + c.goal + ", but only after the simulator has ended your faults. Missing: your own move that heals, restarts or resumes."
	case c.objection != nil && c.objection(r) != "":
		p.Text = "This run reaches " + c.goal + ". " + c.objection(r)
	case c.cure == "":
		p.Solved, p.Text = true, found.Detail+"."
	default:
		if !p.caused {
			p.caused, p.causedAt = true, p.last
		}
		p.Text, p.NextNS = c.cure, termBegins(r, termAt(r, p.causedAt)+2)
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
