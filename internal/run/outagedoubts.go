package run

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/check/outage"
	"distsim/internal/doubt"
	"distsim/internal/plan/recovery"
	"distsim/internal/text/phrase"
	"distsim/sim"
	"distsim/sim/history"
)

// This file has the doubts of a test that is about its outages: the reasons why a long one may have gone unnoticed.

// doubtsOfOutages are those of one run.
func (t *attempt) doubtsOfOutages(r *Result) (all doubt.List) {
	s, x := t.system.Service, t.outages
	if x == nil || !s.isDemanded() || !t.complete {
		return nil
	}
	if t.system.Own && len(r.Coverage.Faults) > 0 && !t.accepts(doubt.NeverServedAgain) && !t.servedAfterFault(r.Operations) {
		all.Add(doubt.New(doubt.NoFaults, advice.LetFaultsStrike.For(t.settings.Audience), "no operation succeeded after a fault had taken effect, so no outage was measured"))
	}
	if s.MaxOutage == 0 {
		return all
	}
	add := func(name doubt.Name, seen outage.LeftOut, remedy, text string) {
		if seen.Client != 0 {
			all.Add(doubt.New(name, remedy, "%s", text).With(" (%v, from %s on)", seen.Client, phrase.Seconds(seen.From)))
		}
	}
	add(doubt.UnjudgedOutage, x.NoMajority, "say in Config.Live how many servers the service needs",
		"a client waited for longer than MaxOutage while the servers that it could reach were no majority; that was not counted as an outage, since the service may need more")
	const impaired = "a client waited for longer than MaxOutage while a node or a link was slow, faulty or partly cut, which does not count as an outage"
	if t.isScripted() || t.system.Own && !slices.ContainsFunc([]faults.Kind{"crash", "pause", "isolate", "partition"}, t.model.Allows) {
		add(doubt.UnjudgedOutage, x.Impaired, "let the service route around that fault, or test with a crash or a partition", impaired)
	} else {
		add(doubt.Note, x.Impaired, "", impaired)
	}
	if t.system.Own { // a kit does not ask for fairness
		add(doubt.StarvedClient, x.Starved, "check that each client can move on to a healthy server",
			"a client had no success for twice as long as MaxOutage, while the faults allowed service and other clients were served")
	}
	all.Add(t.doubtsOfRegions()...)
	return all
}

// servedAfterFault reports whether an operation has succeeded after the first fault. A reply that was on its way does not
// count, if further operations fail.
func (t *attempt) servedAfterFault(h []history.Op) bool {
	return slices.ContainsFunc(t.installed.Internals().Spans(), func(f recovery.Episode) bool {
		from := time.Duration(f.From)
		if n := len(h); n > 0 && h[n-1].Outcome == history.OK && h[n-1].ReturnedAt >= from {
			return true
		}
		return slices.ContainsFunc(h, func(op history.Op) bool { return op.Outcome == history.OK && op.InvokedAt >= from })
	})
}

// doubtsOfRegions name those whose loss the run has not survived, in a test with generated faults.
func (t *attempt) doubtsOfRegions() (all doubt.List) {
	if t.isScripted() || len(t.model.Kinds) == 0 {
		return nil
	}
	losable := t.losableRegions()
	for _, name := range t.system.Service.Regions.Names() {
		switch {
		case !slices.Contains(losable, name):
			if slices.ContainsFunc(t.system.Service.Regions.Nodes[name], sim.NodeID.IsServer) {
				all.Add(doubt.New(doubt.Note, "", "the loss of the region %s is not tested, since it has all servers or a protected one", name))
			}
		case !slices.Contains(t.outages.Survived, name):
			all.Add(doubt.New(doubt.UntestedRegion, "let Config.Faults crash or isolate all servers of a region for longer than MaxOutage, and keep the clients busy until then",
				"no run has shown that the service works while the region %s is out", name))
		}
	}
	return all
}

// unfinishedOutage is the doubt about runs whose longest outage has no known end.
func (c *Coverage) unfinishedOutage() (_ doubt.Doubt, found bool) {
	if c.Service == nil || c.Accepted.Has(doubt.NeverServedAgain) {
		return doubt.Doubt{}, false
	}
	if c.Service.Unfinished <= c.Service.Served {
		return missingFailover(c.Service)
	}
	d := doubt.New(doubt.UnfinishedOutage, "let each client retry until it succeeds, and do not set Config.Quiet below the longest outage",
		"the clients gave up, or the run ended, before an outage was over, so its length is not known")
	return d.With(" (after %v in seed %d; no outage that a success ended was as long)", outage.Rounded(c.Service.Unfinished), c.Service.UnfinishedSeed), true
}

// missingFailover is the doubt about an experiment that has measured the length of its faults, and not that of a failover.
// A fault may end just before a slow failover would, and a reply may be on its way when one begins. So the outage that no
// success has ended must be much longer than the others.
func missingFailover(s *outage.Service) (_ doubt.Doubt, found bool) {
	if s.NoFailover <= max(s.Served, 2*s.Failover) {
		return doubt.Doubt{}, false
	}
	d := doubt.New(doubt.UnfinishedOutage, "check that another server takes over and that the clients find it, or let the fault last longer",
		"the service did not resume while a server was out, although enough others were healthy, so the time of a failover is not known")
	return d.With(" (no success for %v in seed %d)", outage.Rounded(s.Longest.Length), s.Seed), true
}
