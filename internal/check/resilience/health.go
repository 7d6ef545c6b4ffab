package resilience

import (
	"cmp"
	"fmt"
	"slices"

	"distsim/internal/guests"
	"distsim/internal/plan/recovery"
	"distsim/sim"
)

// health runs the health check of each server that has one. It lists those that pass, and says why the others do not.
func (c *Checker) health() (healthy []sim.NodeID, failures map[sim.NodeID]string, goOn bool) {
	w := c.World
	var ids []sim.NodeID
	var tries []*guests.Health
	for _, id := range w.Servers() {
		if node, ok := w.Node(id).(guests.HealthChecked); ok {
			if try := node.CheckHealth(); try != nil {
				ids, tries = append(ids, id), append(tries, try)
			}
		}
	}
	open := func(try *guests.Health) bool { return !try.Done }
	goOn = w.RunWhile(w.Now()+sim.Time(usualTimer), func() bool { return slices.ContainsFunc(tries, open) })
	failures = map[sim.NodeID]string{}
	for i, try := range tries {
		failures[ids[i]] = try.Failure
		if try.Done && try.Failure == "" {
			healthy = append(healthy, ids[i])
		}
	}
	return healthy, failures, goOn
}

// awaitHealth waits until as many servers are healthy as in the baseline. They may be others, as a check may ask for a primary.
func (c *Checker) awaitHealth() bool {
	want := c.baseline.Healthy
	var healthy []sim.NodeID
	var failures map[sim.NodeID]string
	check := func(sim.Time) (goOn bool) {
		healthy, failures, goOn = c.health()
		return goOn
	}
	sickens := func() (goOn, settled bool) {
		n := len(healthy) // the question may be answered after the run
		fewer := func(later *recovery.Baseline) bool { return c.isWhole(later) && len(later.Healthy) <= n }
		return true, c.withoutFaults(c.lengthUntil(c.since), fewer)
	}
	violation := func() sim.Violation {
		id := want[slices.IndexFunc(want, func(id sim.NodeID) bool { return !slices.Contains(healthy, id) })]
		v := sim.Violation{Nodes: []sim.NodeID{id}, Headline: fmt.Sprintf("%v does not become healthy again", id)}
		v.Evidence.Fact, v.Evidence.Symptom = "a health check fails", "a health check fails"
		v.Evidence.Error = cmp.Or(failures[id], "no result")
		since := c.blame(&v, span{c.comparedAt, c.World.Now()})
		v.Detail = fmt.Sprintf("%s, the health check of %v ends with %.300s; without faults it passes", since, id, v.Evidence.Error)
		return v
	}
	return len(want) == 0 || c.await(promise{
		property: recovery.Recovers, ends: "the health checks pass",
		kept: func() bool { return len(healthy) >= len(want) }, prompt: check, overdue: sickens, violation: violation,
	})
}
