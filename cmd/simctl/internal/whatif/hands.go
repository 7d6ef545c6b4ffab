package whatif

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/moves"
	"distsim/faults"
	"distsim/scenarios"
	"distsim/sim"
)

const (
	quietFor     = 4 * time.Second  // the fault phase of a quiet cluster, until moves extend it
	longestPhase = 10 * time.Minute // that extend accepts
)

// played is a move, and the plan that it was applied to.
type played struct {
	moves.Move
	plan faults.Plan
}

// play makes a move. Moves at later times are taken back and made again after it, unless another kind of change follows them.
func (b *Branch) play(parent *Branch, text string) error {
	m, err := moves.Parse(text)
	if err != nil {
		return err
	}
	before, err := parent.Run()
	if err != nil {
		return err
	}
	b.run, b.played = before, parent.played
	later := b.takeBackAfter(m.At)
	if err := b.apply(m); err != nil {
		return err
	}
	for _, p := range later {
		if err := b.apply(p.Move); err != nil {
			return fmt.Errorf("it conflicts with the later move %q, so remove that first: %w", p.Text, err)
		}
	}
	after, err := b.Run()
	if err != nil {
		return err
	}
	return moves.SamePast(before.Result.Trace, after.Result.Trace, m.At)
}

// takeBackAfter removes the moves after an instant from the plan, and returns them.
func (b *Branch) takeBackAfter(at sim.Time) []played {
	i := slices.IndexFunc(b.played, func(p played) bool { return p.At > at })
	if i < 0 {
		return nil
	}
	later := b.played[i:]
	plan := later[0].plan
	plan.MinChaos = b.plan.MinChaos
	b.plan, b.played, b.run = plan, b.played[:i], nil
	return later
}

func (b *Branch) apply(m moves.Move) error {
	before, err := b.Run()
	if err != nil {
		return err
	}
	system, _, err := b.Scenario.System(b.plan.Params)
	if err != nil {
		return err
	}
	b.played = append(slices.Clip(b.played), played{m, before.Plan})
	b.run, b.edited = nil, true
	b.plan, err = m.Apply(system, before.Result)
	if err != nil {
		return err
	}
	if b.Scenario.Elsewhere != nil && !before.Result.Guests.Any() { // a test's final check expects a system that has recovered
		end := b.plan.Start + sim.Time(b.plan.MinChaos)
		outlasts := func(e faults.Entry) bool { return e.For == 0 || e.At+sim.Time(e.For) >= end }
		b.plan.FullRecovery = slices.ContainsFunc(b.plan.Faults, outlasts)
	}
	after, err := b.Run()
	if err != nil {
		return err
	}
	return m.Verify(before.Result, after.Result)
}

// quiet removes all faults and requests, and the randomness of the network and the disks.
func (b *Branch) quiet(words []string) error {
	if len(words) > 0 {
		return errors.New("want quiet, without arguments")
	}
	b.plan.Faults, b.edited = []faults.Entry{}, true
	b.plan.Overrides, b.plan.Reseed = nil, nil
	b.plan.Quotas, b.plan.MaxChaos = nil, 0 // of a shrunk plan
	b.plan.Calm = true
	b.plan.MinChaos = quietFor
	if moves.TakesRequests(b.Scenario.Operations) {
		b.plan.Workload = &faults.Workload{}
	}
	return nil
}

// extend lets the fault phase last until an instant, at least.
func (b *Branch) extend(parent *Branch, words []string) error {
	if len(words) != 2 || words[0] != "to" {
		return errors.New("want extend to 10s")
	}
	until, err := duration(words[1])
	if err != nil {
		return err
	}
	if until > longestPhase {
		return fmt.Errorf("the fault phase can be extended to %v at most", longestPhase)
	}
	b.plan.MinChaos = max(b.plan.MinChaos, until-time.Duration(b.plan.Start))
	b.played = parent.played
	return nil
}

// against plays the same faults and requests in another scenario. It keeps the parameters that were changed, if both have them.
func (b *Branch) against(parent *Branch, words []string) error {
	if len(words) == 0 {
		return errors.New("want against SCENARIO, or against SCENARIO n2=n4 to rename a node")
	}
	rename, err := renaming(words[1:])
	if err != nil {
		return err
	}
	run, err := parent.Run()
	if err != nil {
		return err
	}
	_, defaults, err := parent.Scenario.System(nil)
	if err != nil {
		return err
	}
	if err := b.switchTo(words[0]); err != nil {
		return err
	}
	b.plan, b.edited = run.Plan.Clone(), true
	b.plan.Scenario = b.Scenario.Name
	// The plan names no semantics if its own scenario runs alike under all of them, but this one may not.
	b.plan.Semantics = faults.Semantics
	b.plan.Reseed = nil // it names an event of the other protocol, as overrides do
	if !slices.ContainsFunc(parent.played, func(p played) bool { return p.Verb == "drop" || p.Verb == "delay" }) {
		b.plan.Overrides = nil
	}
	b.plan.Params = slices.DeleteFunc(b.plan.Params, func(p faults.Param) bool {
		shared := slices.ContainsFunc(b.Scenario.Params, func(q scenarios.Param) bool { return q.Name == p.Name })
		return !shared || slices.Contains(defaults, p)
	})
	b.renameNodes(rename)
	if !moves.TakesRequests(b.Scenario.Operations) && b.plan.Workload != nil {
		return fmt.Errorf("%s takes no requests by hand, so it cannot repeat this run; open it under Scenarios", b.Scenario.Name)
	}
	var known []sim.NodeID
	for _, id := range run.Result.Servers {
		known = append(known, rename(id))
	}
	return b.placeNewServers(known)
}

func (b *Branch) renameNodes(rename func(sim.NodeID) sim.NodeID) {
	for i, e := range b.plan.Faults {
		b.plan.Faults[i].Fault = faults.Rename(e.Fault, rename)
	}
	for i := range b.plan.Overrides {
		id := &b.plan.Overrides[i].ID
		id.Node, id.Peer = rename(id.Node), rename(id.Peer)
	}
	if w := b.plan.Workload; w != nil {
		for i, c := range w.Calls {
			w.Calls[i].Via = rename(c.Via)
		}
	}
}

// placeNewServers puts those that are not known on the last side of each partition, with the nodes that were not split off.
func (b *Branch) placeNewServers(known []sim.NodeID) error {
	start, err := b.Scenario.Run(b.Plan(), scenarios.Options{MaxRecords: 1})
	if err != nil {
		return err
	}
	added := slices.DeleteFunc(slices.Clone(start.Result.Servers), func(id sim.NodeID) bool { return slices.Contains(known, id) })
	for i, e := range b.plan.Faults {
		if p, ok := e.Fault.(faults.Partition); ok && len(p.Groups) > 0 {
			last := len(p.Groups) - 1
			p.Groups = append(slices.Clone(p.Groups[:last]), slices.Concat(p.Groups[last], added))
			b.plan.Faults[i].Fault = p
		}
	}
	return nil
}

// renaming reads pairs such as n2=n4.
func renaming(pairs []string) (func(sim.NodeID) sim.NodeID, error) {
	names := map[sim.NodeID]sim.NodeID{}
	for _, pair := range pairs {
		nodes, err := moves.ParseNodes(strings.Split(pair, "="))
		if err != nil || len(nodes) != 2 {
			return nil, fmt.Errorf("%q does not rename a node; want a pair such as n2=n4", pair)
		}
		names[nodes[0]] = nodes[1]
	}
	return func(id sim.NodeID) sim.NodeID { return cmp.Or(names[id], id) }, nil
}
