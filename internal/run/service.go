package run

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/check/outage"
	"distsim/internal/plan/regions"
	"distsim/sim"
)

// Service is what a test measures and demands of the availability of its system.
type Service struct {
	Measure     bool          // fills in Coverage.Service
	MaxOutage   time.Duration // 0: any
	Experiment  bool          // the test is there to measure its outages
	Regions     regions.Map
	ShortFaults bool // no fault may last for the whole fault phase, since the test has set Model.Most
}

// isDemanded reports whether the test is about its outages.
func (s Service) isDemanded() bool { return s.MaxOutage > 0 || s.Experiment }

func (t *attempt) isScripted() bool { return t.system.Own && t.system.Script != nil }

// watchService sets up the regions and the watch of outages, in a world that has its nodes.
func (t *attempt) watchService() error {
	s := t.system.Service
	if err := s.Regions.Install(t.world, t.plan.Calm); err != nil {
		return fmt.Errorf("Config.Regions: %w", err)
	}
	if !s.Measure {
		return nil
	}
	needs := outage.Needs{Groups: t.neededServers(), Regions: t.losableRegions(), Experiment: s.Experiment}
	needs.Guessed, needs.Scripted, needs.Protected = t.system.Progress == nil, t.isScripted(), t.system.Model.Protected
	t.outages = outage.Start(t.world, needs, s.MaxOutage)
	return nil
}

// neededServers are enough for service.
func (t *attempt) neededServers() []faults.Group {
	if t.system.Progress == nil {
		return faults.AnyOf(t.world.ServerCount()/2 + 1)
	}
	return t.coreGroups()
}

// losableRegions are those that the service is to do without: they have some of the servers, and no protected one.
func (t *attempt) losableRegions() (names []string) {
	protected := func(id sim.NodeID) bool { return slices.Contains(t.system.Model.Protected, id) }
	for _, name := range t.system.Service.Regions.Names() {
		servers := faults.InRegion(name).Resolved(t.world).Was
		if len(servers) > 0 && len(servers) < t.world.ServerCount() && !slices.ContainsFunc(servers, protected) {
			names = append(names, name)
		}
	}
	return names
}

// The usual planners change the faults so often that few outages can show. So in a test with regions or a bound on
// outages, one seed in lossEvery has only a few long faults.
const lossEvery = 3

// losses are the faults of such a seed, or nil. They are the longest beginning of a draft that the model allows.
func (t *attempt) losses() []faults.Entry {
	s, w, model := t.system, t.world, t.system.Model
	if s.Service.MaxOutage == 0 && len(s.Service.Regions.Nodes) == 0 || t.plan.Seed%lossEvery != 2 || w.ServerCount() == 0 {
		return nil
	}
	const drafts = 8
	model.Servers, model.Clients = w.ServerCount(), len(w.Clients())
	d := &lossDice{seed: t.plan.Seed}
	for range drafts {
		for list := t.draftLosses(d); len(list) > 0; list = list[:len(list)-1] {
			if model.Check(list) == nil {
				return list
			}
		}
	}
	return nil
}

// draftLosses is one of three kinds of plans. In the first, up to three servers or regions are lost in turn, the last for the
// rest of the fault phase. In the second, no service is possible for a long time, so that backoffs and queues can grow.
// The third is a succession.
// The first such seeds crash each region, and then isolate each.
func (t *attempt) draftLosses(d *lossDice) (list []faults.Entry) {
	s, servers := t.system, t.world.Servers()
	longest := cmp.Or(max(s.Model.Most, s.Model.Long), 3*time.Second)
	at := sim.Time(d.around(cmp.Or(s.Model.Busy, s.Chaos/4) / 2))
	rest := time.Duration(0) // of the fault phase
	if s.Service.ShortFaults {
		rest = longest
	}
	if names, turn := t.losableRegions(), int(min(t.plan.Seed/lossEvery, 1<<20)); turn < 2*len(names) && d.draws == 1 {
		target := faults.InRegion(names[turn%len(names)]).Resolved(t.world)
		return []faults.Entry{{Fault: []faults.Fault{faults.Crash{Target: target}, faults.Isolate{Target: target, Clients: true}}[turn/len(names)], At: at, For: rest}}
	}
	spare := len(servers)
	for _, g := range t.neededServers() {
		spare -= g.Well
	}
	if spare > 1 && t.plan.Seed/lossEvery%successionEvery == 0 {
		return t.draftSuccession(d, faults.Entry{At: at, For: rest}, spare)
	}
	if d.below(3) == 0 {
		all := faults.On(servers...)
		alone := slices.Collect(slices.Chunk(servers, 1))
		f := []faults.Fault{faults.Crash{Target: all}, faults.Isolate{Target: all, Clients: true}, faults.Partition{Groups: alone}}[d.below(2+min(len(servers)-1, 1))]
		return []faults.Entry{{Fault: f, At: at, For: []time.Duration{rest, d.around(longest)}[d.below(2)]}}
	}
	for n := 1 + d.below(2)*d.below(3); n > 0; n-- {
		target := []faults.Target{faults.Aim(faults.Leader), faults.On(servers[d.below(len(servers))])}[d.below(2)]
		kinds := 4
		if names := t.losableRegions(); len(names) > 0 && d.below(4) > 0 {
			target, kinds = faults.InRegion(names[d.below(len(names))]).Resolved(t.world), 2
		}
		f := []faults.Fault{faults.Crash{Target: target}, faults.Isolate{Target: target, Clients: true}, faults.Isolate{Target: target}, faults.Pause{Target: target}}[d.below(kinds)]
		e := faults.Entry{Fault: f, At: at, For: rest}
		if n > 1 {
			e.For = d.around(longest)
		}
		list, at = append(list, e), at+sim.Time(e.For+d.around(longest/8))
	}
	return list
}

// successionEvery is how many seeds with long faults there are for each succession, if the service can spare two servers.
const successionEvery = 3

// draftSuccession takes down the server that serves, then its successor, and so on, until as many are out as the service can
// spare. Some drafts name their servers instead, since a fault model with protected servers allows no others.
func (t *attempt) draftSuccession(d *lossDice, e faults.Entry, spare int) (list []faults.Entry) {
	s, rest := t.system, t.world.Servers()
	failover := cmp.Or(s.Service.MaxOutage, s.Chaos/4) / time.Duration(1+d.below(4))
	if e.For > 0 {
		failover = min(failover, e.For/time.Duration(2*spare))
	}
	kind, named := d.below(3), d.below(4) == 0
	for range spare {
		target := faults.Aim(faults.Leader).OrServing()
		if named {
			i := d.below(len(rest))
			target = faults.On(rest[i])
			rest = slices.Delete(rest, i, i+1)
		}
		e.Fault = []faults.Fault{faults.Crash{Target: target}, faults.Isolate{Target: target, Clients: true}, faults.Pause{Target: target}}[kind]
		list = append(list, e)
		e.At += sim.Time(d.around(failover))
	}
	return list
}

type lossDice struct{ seed, draws uint64 }

func (d *lossDice) below(n int) int {
	d.draws++
	return int(sim.Draw(d.seed, sim.Identity{Subject: sim.OfPlanner, Name: "loss", K: d.draws}) % uint64(n))
}

// around draws a time from a quarter of the longest up to that.
func (d *lossDice) around(longest time.Duration) time.Duration {
	const steps = 256
	return max((longest * time.Duration(steps/4+d.below(steps*3/4+1)) / steps).Truncate(time.Microsecond), time.Microsecond)
}
