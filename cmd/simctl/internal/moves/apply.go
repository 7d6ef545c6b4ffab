package moves

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/plan/faultkind"
	"distsim/internal/run"
	"distsim/sim"
)

// aftermath is for how long the fault phase goes on after a move, at least.
const aftermath = 3 * time.Second

// edit is a move that is being applied to the plan of a run.
type edit struct {
	Move
	system *run.System
	before *run.Result
	plan   faults.Plan
}

// Apply returns the plan of a run with the move added. The run must have its records.
// Check the run of the new plan with [Move.Verify].
func (m Move) Apply(system *run.System, before *run.Result) (faults.Plan, error) {
	e := &edit{Move: m, system: system, before: before, plan: before.Plan.Clone()}
	if err := e.check(); err != nil {
		return e.plan, err
	}
	e.plan.MinChaos = max(e.plan.MinChaos, time.Duration(m.At-e.plan.Start)+aftermath)
	err := e.apply()
	return e.plan, err
}

// FaultPhase is the part of a run in which moves can be made. At its end the simulator heals all faults.
func FaultPhase(r *run.Result) run.Phase {
	i := slices.IndexFunc(r.Phases, func(p run.Phase) bool { return p.Name == "chaos" })
	if i < 0 {
		return run.Phase{}
	}
	return r.Phases[i]
}

// Nodes are those that a move can name: not the clients that the simulator adds for its checks.
func Nodes(r *run.Result) []sim.NodeID {
	return slices.Concat(r.Servers, r.Clients[:r.WorkloadClients()])
}

func (e *edit) check() error {
	all := Nodes(e.before)
	for _, id := range e.Nodes {
		if !slices.Contains(all, id) {
			return fmt.Errorf("there is no node %v in the fault phase; choose from %s", id, list(all))
		}
	}
	switch phase := FaultPhase(e.before); {
	case e.At < phase.From:
		return fmt.Errorf("the servers are being set up until %v; choose a later time", phase.From)
	case e.At > phase.To && len(e.before.Phases) == 1:
		return fmt.Errorf("a failure ends the run at %v; choose an earlier time", e.before.End)
	case e.At > phase.To:
		return fmt.Errorf(`the fault phase ends at %v; choose an earlier time, or first "extend to %v"`, phase.To, e.At)
	}
	return nil
}

func (e *edit) apply() error {
	switch e.Verb {
	case "crash", "pause":
		return e.stop()
	case "restart":
		return e.start("crash", "crashed")
	case "resume":
		return e.start("pause", "paused")
	case "split":
		return e.split()
	case "heal":
		active := e.active(faultkind.In[faults.Kind](faultkind.Network)...)
		if len(active) == 0 {
			return errors.New("the network has no fault at that time")
		}
		e.end(active)
		return nil
	case "skew":
		return e.skew()
	case "fire":
		for _, id := range e.Nodes {
			e.inject(faults.FireTimer{Target: faults.On(id), Type: e.timer})
		}
		return nil
	case "drop", "delay":
		return e.intercept()
	}
	return e.request()
}

func (e *edit) inject(f faults.Fault) {
	e.plan.Faults = append(e.plan.Faults, faults.Entry{Fault: f, At: e.At})
}

// stop gives each node a fault of its own, so that each can come back alone.
func (e *edit) stop() error {
	for _, id := range e.Nodes {
		switch {
		case len(affecting(e.active("crash"), id)) > 0:
			return fmt.Errorf("%v is down at that time; restart it first", id)
		case e.Verb == "crash":
			e.end(e.onlyOn(id, "pause"))
			e.inject(faults.Crash{Target: faults.On(id)})
		case len(affecting(e.active("pause"), id)) > 0:
			return fmt.Errorf("%v is already paused at that time", id)
		default:
			e.inject(faults.Pause{Target: faults.On(id)})
		}
	}
	return nil
}

func (e *edit) start(kind faults.Kind, state string) error {
	for _, id := range e.Nodes {
		if len(affecting(e.active(kind), id)) == 0 {
			return fmt.Errorf("%v is not %s at that time", id, state)
		}
	}
	return e.endOnNodes(kind)
}

// split replaces the partitions that are active. If the move names only some of the servers, all clients reach both sides.
func (e *edit) split() error {
	others := slices.DeleteFunc(Nodes(e.before), func(id sim.NodeID) bool { return slices.Contains(e.Nodes, id) })
	clients := slices.ContainsFunc(e.Nodes, sim.NodeID.IsClient)
	clients = clients || !slices.ContainsFunc(others, sim.NodeID.IsServer)
	if !clients {
		others = slices.DeleteFunc(others, sim.NodeID.IsClient)
	}
	if len(others) == 0 {
		return errors.New("no node is left for the other side; choose fewer nodes")
	}
	e.end(e.active(faultkind.In[faults.Kind](faultkind.Cuts)...))
	if model := e.system.Model; model.Allows("isolate") && !model.Allows("partition") { // both cut the same links
		e.inject(faults.Isolate{Target: faults.On(e.Nodes...), Clients: clients})
		return nil
	}
	e.inject(faults.Partition{Groups: [][]sim.NodeID{e.Nodes, others}})
	return nil
}

// skew adds a step to the earlier ones, or replaces the rate.
func (e *edit) skew() error {
	if e.step != 0 {
		e.inject(faults.ClockStep{Target: faults.On(e.Nodes...), By: e.step})
		return nil
	}
	if e.driftPPM == 0 {
		return e.start("clock_drift", "drifting")
	}
	for _, id := range e.Nodes {
		e.inject(faults.ClockDrift{Target: faults.On(id), PPM: e.driftPPM})
	}
	return e.endOnNodes("clock_drift")
}
