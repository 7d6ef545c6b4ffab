package timescale

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"time"

	"distsim/faults"
	"distsim/internal/plan/recovery"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Control is what the run without faults has shown.
type Control struct {
	// Only a run of guests has these.
	Coverage *run.Coverage
	Startup  *run.Startup
	Cost     Cost
	Failed   bool    // it has a violation
	Hopeless bool    // all its operations end with one error, also if they begin later
	Awaited  Awaited // the servers of Startup, if there are test commands

	Baseline *recovery.Baseline // nil: the run has not gone on to make it
	WarmUp   time.Duration      // see Sharing

	HasBriefWorkload bool // its clients make operations over the network, end soon, and leave no late work

	WatchedFor time.Duration // for late work, if its cost has ended that early

	Work map[string]uint64 // of each guest, by name

	// The first server that does each of these, by name; "": none. ReadsWall may be a client.
	ReadsWall, ReadsElapsed, Syncs string
	LaxDirs                        string // it syncs, and creates or renames files without StrictDirs

	TakesLocks bool // some client does
	Messages   int  // see faults.Model
	UsesTCP    bool // between guests
	Replicas   bool // three servers or more run one program, and talk to each other
	Led        bool // one of several servers shows that it leads or coordinates
	Elects     bool // three servers or more seem to elect a leader
	HasTerms   bool // three servers or more show a role and a term
	Clients    int  // with the probe

	Events    int  // of handlers, rounded
	Servers   int  // of a test without guests
	PeersTalk bool // servers that are handlers send each other messages

	// FollowsWall builds and runs guests again with their wall clocks off, and reports whether the history changes. It is nil
	// without guests. Go's time.Now reads both clocks, so a reading alone says nothing there.
	FollowsWall func(build func(w *sim.World)) bool `json:"-"`
}

// HasFewOperations reports whether one fault can fail all operations of the clients, although enough of them would be left
// for the faults after the first success.
func (c Control) HasFewOperations() bool {
	const fewest, most = 3, 6
	return c.Coverage != nil && c.Coverage.Outcomes.OK >= fewest && c.Coverage.Operations <= most
}

// watch makes a world count what its nodes do with their clocks.
func watch(w *sim.World) {
	for _, id := range slices.Concat(w.Servers(), w.Clients()) {
		w.Activity(id)
	}
}

// controlOf reads a run whose world was watched.
func controlOf(r *run.Result) (c Control) {
	w := r.World
	first := func(does func(id sim.NodeID) bool) string {
		if i := slices.IndexFunc(r.Servers, does); i >= 0 {
			return cmp.Or(r.Trace.NodeNames[r.Servers[i]], r.Servers[i].String())
		}
		return ""
	}
	c.Work = workByName(w)
	handler := func(id sim.NodeID) bool { return w.Internals().Guest(uint32(id)) == nil }
	recent := r.Trace.Last(1 << 14)
	c.ReadsWall = first(func(id sim.NodeID) bool { return handler(id) && w.Activity(id).WallReads > 0 })
	for _, id := range w.Clients() {
		if c.ReadsWall == "" && handler(id) && w.Activity(id).WallReads > 0 {
			c.ReadsWall = id.String()
		}
	}
	c.ReadsElapsed = first(func(id sim.NodeID) bool { return handler(id) && w.Activity(id).ClockReads > 0 })
	syncs := func(id sim.NodeID) bool {
		return slices.ContainsFunc(recent, func(x sim.Record) bool { return x.Kind == sim.KindSync && x.Node == id })
	}
	c.Syncs = first(syncs)
	c.LaxDirs = first(func(id sim.NodeID) bool { return !handler(id) && w.Internals().Guest(uint32(id)).LaxDirs && syncs(id) })
	c.UsesTCP = slices.ContainsFunc(r.Trace.Names, func(n sim.Name) bool { return strings.HasPrefix(n.Name, "tcp:") })
	c.Clients = r.WorkloadClients()
	c.TakesLocks = slices.ContainsFunc(r.Operations, func(op history.Op) bool { _, is := op.Input.(ops.Lock); return is })
	return c
}

func workByName(w *sim.World) map[string]uint64 {
	work := map[string]uint64{}
	for _, m := range w.Internals().Guests() {
		id := sim.NodeID(m.ID)
		work[cmp.Or(w.Trace().NodeNames[id], id.String())] += m.Work
	}
	return work
}

// followsWall reports whether the history of a run changes if the servers boot with their wall clocks ahead by different
// amounts, and are set back halfway. If their boots are costly, the clocks go ahead after those.
func followsWall(system run.System, build func(w *sim.World), control *run.Result, opt run.Options, costly bool) bool {
	plan := noFaults()
	plan.Start = control.Plan.Start
	for i, id := range control.Servers {
		if costly {
			plan.Faults = append(plan.Faults, faults.Entry{Fault: faults.ClockStep{Target: faults.On(id), By: time.Duration(i+1) * time.Minute}, At: plan.Start})
		}
		plan.Faults = append(plan.Faults, faults.Entry{Fault: faults.ClockStep{Target: faults.On(id), By: -time.Duration(i+1) * time.Minute}, At: (plan.Start + control.End) / 2})
	}
	system.Build = func(s *run.Setup) {
		build(s.World)
		for i, id := range s.World.Servers() {
			if !costly {
				s.World.StepWall(id, time.Duration(i+1)*time.Minute)
			}
		}
	}
	r, err := system.Run(plan, opt)
	return err == nil && !r.Limited && !slices.EqualFunc(r.Operations, control.Operations, func(a, b history.Op) bool {
		return a.ID == b.ID && a.Outcome == b.Outcome && reflect.DeepEqual(a.Output, b.Output)
	})
}
