package run

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/semantics"
)

// An addedCheck adds events to a run, so only plans with its rule have it.
type addedCheck struct {
	rule    semantics.Rule
	applies bool // to the run, if it had the rule
	what    string
}

func (t *attempt) addedChecks(r *Result) []addedCheck {
	w, s, facts := t.world, t.system, t.facts()
	machines := w.Internals().Guests()
	servers, audit, native := len(mayListen(w)) > 0, s.Audit != nil, slices.ContainsFunc(machines, (*guests.Machine).Native)
	probe := w.Internals().State().Probe != 0
	return []addedCheck{
		{semantics.LateEffects, audit && t.plan.Settle == 0 && s.Settle >= 0, "late effects"},
		{semantics.AuditWork, audit && t.setup.Judge != nil, "work that the audit submits"},
		{semantics.ClientsGoOn, r.Unfinished && s.NoDeadline && !audit, "the rest of the clients' work"},
		{semantics.ClientsAwaitTimers, r.Unfinished && s.NoDeadline && !audit, "clients that wait for a long timer"},
		{semantics.CrashLoops, servers, "servers that keep failing"},
		{semantics.CleanExitLoops, servers, "servers that keep exiting with 0"},
		{semantics.LateExits, servers, "servers that exit long after a restart"},
		{semantics.SignalLoops, servers && native, "servers that keep crashing with a signal"},
		{semantics.ListensAgain, servers, "servers that never listen again"},
		{semantics.StandbyListens, len(mayListen(w)) > 1, "standbys that close their port"},
		{semantics.NativeAssertions, native, "assertions of native programs"},
		{semantics.PermissionCaveats, t.hasImages(), "permissions of files"},
		{semantics.BaselineComparison, probe, "recovery to the level of the baseline"},
		{semantics.UnservedClients, t.checks.LacksService(), "whether the clients are served if they run again"},
		{semantics.KeepsServing, facts.WatchesStalls, "clients that keep asking"},
		{semantics.InsistentTellers, facts.WatchesStalls && facts.Participants > 0, "withheld decisions, and payments of a whole balance"},
		{semantics.StallsAreOutages, facts.WatchesStalls, "stalls while a clock drifts or a disk is slow"},
	}
}

// noteLacking says which checks a run that passes has left out because its plan is older than they are.
func (t *attempt) noteLacking(r *Result) {
	if t.rules.AreCurrent() || len(r.Findings) > 0 {
		return
	}
	var lacking []string
	for _, c := range t.addedChecks(r) {
		if c.applies && !t.rules.Has(c.rule) {
			lacking = append(lacking, c.what)
		}
	}
	if lacking != nil {
		r.Coverage.Lacking = fmt.Sprintf("%s. The plan has semantics %d; a copy with \"semantics: %d\" has these checks, but may give another run",
			strings.Join(lacking, "; "), t.rules.Version(), semantics.Current)
	}
}
