package engine

import (
	"fmt"
	"slices"

	"distsim/cmd/simctl/internal/challenge"
	"distsim/cmd/simctl/internal/moves"
	"distsim/cmd/simctl/internal/whatif"
	"distsim/faults"
	"distsim/internal/guests/guesttrace"
	"distsim/sim"
)

// mostAttempts is how many runs of challenges the engine remembers the progress of.
const mostAttempts = 1000

// hands is what the page needs to offer moves in a run.
type hands struct {
	FromNS   sim.Time          `json:"from_ns"`  // the beginning of the fault phase
	UntilNS  sim.Time          `json:"until_ns"` // the end of the fault phase
	Requests string            `json:"requests"` // listed, generated or none
	Outside  map[string]string `json:"outside"`  // by move: why it is outside the fault model
	Nodes    []string          `json:"nodes"`    // as moves name them, in the order of page.Pack
}

func (e *Engine) hands(p whatif.Path) (*hands, error) {
	b, err := e.branch(p)
	if err != nil {
		return nil, err
	}
	run, err := b.Run()
	if err != nil {
		return nil, err
	}
	system, _, err := b.Scenario.System(run.Plan.Params)
	if err != nil {
		return nil, err
	}
	phase := moves.FaultPhase(run.Result)
	h := &hands{FromNS: phase.From, UntilNS: phase.To, Requests: "none", Outside: map[string]string{}}
	for _, id := range slices.Concat(run.Result.Servers, guesttrace.Involved(run.Result.Trace, run.Result.Clients)) {
		h.Nodes = append(h.Nodes, id.String())
	}
	if run.Plan.Workload != nil {
		h.Requests = "listed"
		if run.Plan.MinChaos > 0 { // clients that are done leave then
			h.UntilNS = min(h.UntilNS, run.Plan.Start+sim.Time(run.Plan.MinChaos))
		}
	} else if moves.TakesRequests(system.Operations) {
		h.Requests = "generated"
	}
	if b.Scenario.Elsewhere != nil { // only that process has the fault model; the run's notes have its verdict
		return h, nil
	}
	for _, change := range p.Changes {
		m, err := moves.Parse(change)
		if err != nil {
			continue // another kind of change
		}
		if why := m.Outside(system.Model, run.Result); why != nil {
			h.Outside[change] = why.Error()
		}
	}
	return h, nil
}

// examples are requests of the kinds that the scenario's clients generate.
func (e *Engine) examples(p whatif.Path) ([]string, error) {
	b, err := e.branch(p)
	if err != nil {
		return nil, err
	}
	plan, _, err := b.Scenario.ListOperations(faults.Plan{Version: faults.Version, Seed: p.Seed, Params: b.Plan().Params, Faults: []faults.Entry{}})
	if err != nil {
		return nil, err
	}
	return moves.Examples(plan)
}

// attempt checks a run of a challenge, move by move.
func (e *Engine) attempt(name string, p whatif.Path) (progress challenge.Progress, err error) {
	c, err := challenge.Find(name, p)
	if err != nil {
		return progress, err
	}
	if e.attempts == nil || len(e.attempts) > mostAttempts {
		e.attempts = map[string]challenge.Progress{}
	}
	progress = c.Begin()
	for i := len(c.Start.Changes); i < len(p.Changes); i++ {
		changes := p.Changes[:i+1]
		key := fmt.Sprintf("%s %q", name, changes)
		if _, known := e.attempts[key]; !known {
			run, err := e.execute(whatif.Path{Origin: p.Origin, Changes: changes})
			if err != nil {
				return progress, err
			}
			e.attempts[key] = c.Advance(progress, changes[i], run.Result)
		}
		progress = e.attempts[key]
	}
	return progress, nil
}
