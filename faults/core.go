package faults

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/evidence"
	"distsim/internal/plan/down"
	"distsim/internal/plan/settings"
	"distsim/internal/text/english"
	"distsim/sim"
)

// ProgressProperty is the name under which a broken promise of progress is reported.
const ProgressProperty = "progress"

// Core is a promise of progress: once faults have stopped and some servers are well,
// the others having failed for good, one operation of a fresh client is answered
// within a bound.
type Core struct {
	Groups []Group       // who is well
	Bound  time.Duration // for the answer

	// Probe adds the client that asks; its first operation that ends OK counts. It
	// should go on asking for twice the bound: see RunCore.
	Probe func(w *sim.World) sim.NodeID

	// Partial says, once the world is healed, whether a server that fails may be cut off from a
	// part of the core only; nil: none is. It goes on campaigning there and must not get in the
	// way, which Raft promises with PreVote and CheckQuorum on all servers.
	Partial func(w *sim.World) bool

	Cuts *UnderCuts // what is promised while partial cuts last; nil: nothing

	// ProbeFirst starts the probe just before the servers are stopped, at the same instant, which
	// preserves the trace hashes of earlier releases. It is sound only if every message takes time.
	ProbeFirst bool
}

// Group is servers of which so many are well in a core; which of them is drawn. A
// server is of the first group that lists it, and one of no group fails.
//
// One group with a Well of 3 means any three servers. For all participants and a majority of the coordinators,
// list each as the Members of a group.
type Group struct {
	Members []sim.NodeID // nil: all servers
	Well    int
}

// AnyOf is a core of n servers, whichever.
func AnyOf(n int) []Group { return []Group{{Well: n}} }

// coreProgress is what became of the promise.
type coreProgress struct {
	Core     []sim.NodeID  // who was well
	Stopped  []sim.NodeID  // the servers that were stopped for the check
	Lacking  string        // why they are fewer than promised, and nothing was asked
	Answered bool          // within the bound
	After    time.Duration // when
	Stalled  bool          // no answer within the bound
	Lasso    *sim.Lasso    // the proof that there never will be one
	NoLasso  string        // or why there is none
	Bound    time.Duration // that was in force: of the Core, or of its Cuts
}

// RunCore is the liveness phase of a run: it heals the world, leaves a core (see
// LeaveCore), starts the probe and runs until it is answered or the bound has passed. A stall is
// reported to the world, after a search for a lasso that may last as long again;
// stalls, if not nil, is called before it. None of the three, Answered, Stalled or
// Lacking: the run was ended by something else.
//
// A cluster that is idle and well goes round in circles too. So a lasso counts only if
// the probe, which asks on for as long again as the bound, is still not answered.
func (in *Installed) RunCore(c Core, stalls func()) coreProgress {
	w := in.stage.world
	probe, ok := in.healForProbe(&c)
	if !ok {
		return coreProgress{}
	}
	began := w.Now()
	p := coreProgress{Bound: c.Bound}
	if p.Core = in.coreUnderCuts(&c, probe); p.Core != nil {
		p.Bound = c.Cuts.Bound
	} else {
		p.Core, p.Lacking = in.leaveCore(c.Partial != nil && c.Partial(w), c.Groups)
		p.Stopped = others(w, p.Core, false)
	}
	if p.Lacking != "" || !w.RunWhile(began+sim.Time(p.Bound), func() bool { return w.Answers(probe) == 0 }) {
		return p
	}
	if w.Answers(probe) > 0 {
		p.Answered, p.After = true, time.Duration(w.Now()-began)
		return p
	}
	p.Stalled = true
	if stalls != nil {
		stalls()
	}
	at, seq := w.Now(), w.Trace().Len
	recovering := without(down.Recovering(w), p.Stopped)
	p.prove(w, probe, at+sim.Time(p.Bound))
	v := p.stall(recovering)
	v.At, v.Seq = at, seq
	w.Report(v)
	return p
}

// healForProbe heals the world, lets servers recover for up to the bound, and adds the probe, which boots with the next
// events. It must exist before a server is isolated, or it could still reach that server. ok is false if the run has ended.
func (in *Installed) healForProbe(c *Core) (probe sim.NodeID, ok bool) {
	w := in.stage.world
	if c.ProbeFirst {
		probe = c.Probe(w)
	}
	in.HealAll()
	ok = w.RunUntil(w.Now()) // crashed nodes restart
	if !ok || c.ProbeFirst {
		return probe, ok
	}
	if !w.RunWhile(w.Now()+sim.Time(c.Bound), func() bool { return len(down.Recovering(w)) > 0 }) {
		return 0, false
	}
	return c.Probe(w), true
}

// prove looks for a lasso until an instant, and asks for an answer until then.
func (p *coreProgress) prove(w *sim.World, probe sim.NodeID, until sim.Time) {
	l, why := w.FindLasso(until)
	if l == nil {
		p.NoLasso = why
		return
	}
	if !w.RunWhile(until, func() bool { return w.Answers(probe) == 0 }) || w.Answers(probe) > 0 {
		how := "repeated a state, but at"
		if l.Still {
			how = "did nothing, but by"
		}
		p.NoLasso = fmt.Sprintf("the servers %s %v the liveness request had completed or the run had ended", how, w.Now())
		return
	}
	p.Lasso = l
}

// stall is the violation that a stalled core is.
func (p *coreProgress) stall(recovering []sim.NodeID) sim.Violation {
	var names []string
	v := sim.Violation{Property: ProgressProperty, Stalled: true, Nodes: p.Core}
	for _, id := range p.Core {
		names = append(names, id.String())
		v.Fields = append(v.Fields, sim.Place{Node: id, Field: "role"})
	}
	v.Detail = fmt.Sprintf("no operation completed within %v after the faults stopped, although these servers were healthy: %s", p.Bound, strings.Join(names, ", "))
	v.Evidence = evidence.Symptomf("no operation completed within … after the faults stopped, although these servers were healthy: %s", strings.Join(names, ", "))
	if len(p.Stopped) > 0 {
		v.Detail += " (the liveness check had stopped " + people(p.Stopped) + ")"
	}
	if len(recovering) > 0 {
		v.Detail += "; " + people(recovering) + " had not finished recovering"
	}
	switch {
	case p.Lasso == nil:
	case p.Lasso.Still:
		v.Detail += fmt.Sprintf("; that will not change unless a client sends something new: from %v to %v no message was in flight between servers, no server had a timer that will ever fire, and client messages changed nothing",
			p.Lasso.From, p.Lasso.To)
	default:
		v.Detail += fmt.Sprintf("; none ever will be, because the state at %v repeats every %v", p.Lasso.From, p.Lasso.Period())
	}
	return v
}

// LeaveCore lets all servers but a core fail for good, each crashed, cut off from
// everybody or paused. It is for a healed world: after HealAll, and after the events
// of that instant, in which machines start again. Who is in the core, and how the
// others fail, is drawn from the seed. It returns the core, and what it lacks when of
// some group not so many can run. HealAll heals the others.
//
// A server that is still recovering counts as one that has failed. If that leaves too few, no server is stopped.
//
// Cut off means in both directions: a server that can speak and not hear may keep
// a core busy for ever, and no protocol has promised otherwise.
func (in *Installed) LeaveCore(groups ...Group) (core []sim.NodeID, lacking string) {
	return in.leaveCore(false, groups)
}

func (in *Installed) leaveCore(partial bool, groups []Group) (core []sim.NodeID, lacking string) {
	s := &in.stage
	s.name, core = "core", []sim.NodeID{}
	rest := s.world.Servers() // of no group yet
	recovering, stopsNone := down.Recovering(s.world), false
	for _, g := range groups {
		members := g.of(rest)
		rest = slices.DeleteFunc(rest, func(id sim.NodeID) bool { return slices.Contains(members, id) })
		running := slices.DeleteFunc(members, s.world.Halted)
		if len(running) < g.Well && lacking == "" {
			lacking = g.lacking(len(running))
		}
		well := s.some(g.Well, in.lastConnected(without(running, recovering), g.Well))
		stopsNone = stopsNone || len(well) < min(g.Well, len(running))
		core = append(core, well...)
	}
	if stopsNone {
		return slices.DeleteFunc(s.world.Servers(), s.world.Halted), lacking
	}
	slices.Sort(core)
	for _, id := range s.world.Servers() {
		if slices.Contains(core, id) {
			continue
		}
		ways := []Fault{Crash{Target: On(id)}, Isolate{Target: On(id), Clients: true}, Pause{Target: On(id)}}
		if settings.Of(s.world).NoPowerLoss {
			ways[0] = ways[1]
		}
		if partial && len(core) > 1 {
			some := s.some(1+s.pick(len(core)-1), slices.Clone(core))
			ways = append(ways, Partition{Groups: [][]sim.NodeID{{id}, sorted(some)}})
		}
		in.impose(ways[s.pick(len(ways))])
	}
	return core, lacking
}

// lastConnected leaves the first group of the latest partition out of some servers, if the plan asks for that and enough remain.
func (in *Installed) lastConnected(servers []sim.NodeID, enough int) []sim.NodeID {
	if !settings.Of(in.stage.world).LastPartition {
		return servers
	}
	rest, latest := servers, sim.Time(0)
	for i, e := range in.entries {
		if cut, ok := e.Fault.(Partition); ok && in.struck[i] && in.took[i] >= latest && len(cut.Groups) > 0 {
			rest, latest = without(servers, cut.Groups[0]), in.took[i]
		}
	}
	if len(rest) < enough {
		return servers
	}
	return rest
}

// of is the group's members among some servers.
func (g Group) of(servers []sim.NodeID) []sim.NodeID {
	if g.Members == nil {
		return slices.Clone(servers)
	}
	return slices.DeleteFunc(slices.Clone(servers), func(id sim.NodeID) bool { return !slices.Contains(g.Members, id) })
}

// lacking says that too few of the group can run.
func (g Group) lacking(can int) string {
	needed := "are needed"
	if g.Well == 1 {
		needed = "is needed"
	}
	if g.Members == nil {
		return fmt.Sprintf("only %s can still run, but %d %s", english.Plural(can, "server"), g.Well, needed)
	}
	return fmt.Sprintf("of %s only %d can still run, but %d %s", nodesText(g.Members), can, g.Well, needed)
}

// impose lets a fault strike that is in no plan.
func (in *Installed) impose(f Fault) {
	if f.blocked(&in.stage) != nil {
		return
	}
	begun := in.strikes(f, f.String())
	x := &inForce{begun: begun, text: f.String(), since: in.stage.world.Now(), crashed: crashedServer(f)}
	x.heal = f.apply(&in.stage)
	in.force = append(in.force, x)
}
