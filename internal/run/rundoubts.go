package run

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/advice"
	"distsim/internal/describe/nodenames"
	"distsim/internal/doubt"
	"distsim/internal/guests"
	"distsim/internal/kernel/role"
	"distsim/internal/plan/recovery"
	"distsim/sim"
	"distsim/sim/history"
)

// This file collects the doubts that one run raises. One with the basis Absence counts only if every run raises it.

func (t *attempt) accepts(name doubt.Name) bool {
	return t.system.Accept.Has(name) || t.opt.Accept.Has(name)
}

// raiseDoubts completes the coverage of a result.
func (t *attempt) raiseDoubts(r *Result) {
	c := r.Coverage
	c.Accepted = t.system.Accept.With(t.opt.Accept...)
	all := slices.Clone(c.Doubts)
	all.Add(slices.Concat(t.system.Doubts, t.monitor.watch.Doubts, t.facts().Doubts, r.doubts, t.doubtsOfGuests(c), t.doubtsOfOutages(r))...)
	all.Add(r.notesOnSource()...)
	if t.system.Own {
		all.Add(t.unexercised(r)...)
	}
	for _, x := range r.Restless {
		d := doubt.Doubt{Name: doubt.Note, Text: x.What, Detail: ": " + x.Example}
		if t.setup.Rest.Open == nil {
			d.Remedy = "set Config.AtRest to check that all work ends"
		}
		if t.system.Own {
			all.Add(d)
		}
	}
	c.Doubts = all.InRun(t.plan.Seed)
}

func (t *attempt) doubtsOfGuests(c *Coverage) (all doubt.List) {
	machines := t.world.Internals().Guests()
	if len(machines) == 0 {
		return nil
	}
	names, disturbed := nodenames.Of(t.world.Trace()), sum(c.Faults, anyKind).Struck > 0
	for _, m := range machines {
		for _, d := range m.Doubts {
			if disturbed && NeedsCalm(d) {
				d.Name = doubt.Note
			}
			d.Text = names.In(d.Text)
			all.Add(d)
		}
	}
	if t.accepts(doubt.Exception) && t.drawn && !t.settings.Exceptions {
		for _, x := range t.exceptions() {
			all.Add(doubt.New(doubt.Exception, "", "%s (%s)", names.In(exceptionViolation(x).Headline), x.Name))
		}
	}
	if t.checks.Worn || t.once {
		d := doubt.New(doubt.Note, "", "the clients fail even without faults once they have run often or long enough, so recovery was checked only in part")
		if t.checks.HasProbe() {
			d.Name, d.Remedy = doubt.NoBaseline, "let the probe clean up after itself, or use new data in each of its runs"
		}
		all.Add(d)
	}
	return all
}

// NeedsCalm reports whether a fault could explain a doubt, so that it counts only in a run without any.
func NeedsCalm(d doubt.Doubt) bool { return d.Name == doubt.EarlyExit || d.Name == doubt.LoopbackOnly }

// unexercised are the doubts about what a test has asked for, and the run has not done.
func (t *attempt) unexercised(r *Result) (all doubt.List) {
	w, state := t.world, t.world.Internals().State()
	machines := w.Internals().Guests()
	isChecked := len(r.Properties) > 0 || t.setup.Judge != nil || t.setup.Check != nil || t.monitor.watch.ClientAsserts || len(machines) > 0
	if len(r.Operations) > 0 && !isChecked && !t.system.Service.Experiment { // which reads the history itself
		all.Add(doubt.New(doubt.NoChecker, "set Config.Judge, for example to simtest.Linearizable(…)", "clients record operations, but no checker reads them"))
	}
	if t.complete && t.system.NoDeadline && !t.withoutClients() && r.Unfinished {
		all.Add(doubt.New(doubt.UnfinishedClients, advice.EndClients.For(t.settings.Audience), "some client was still running at the end of every run, so the rest of its work was not tested"))
	}
	if t.setup.Rest != nil && t.setup.Rest.Open != nil && len(r.Restless) > 0 {
		all.Add(doubt.New(doubt.IdleProperty, "let all clients end", "%s was never checked, since the clients had not finished", RestProperty))
	}
	if t.faultsCameLate(r) {
		all.Add(doubt.New(doubt.NoFaults, advice.LetFaultsStrike.For(t.settings.Audience), "no fault took effect before the last operation that got an answer, so the checker has seen none"))
	}
	if t.system.World.Buggify > 0 && !state.AskedBuggify {
		all.Add(doubt.New(doubt.UnusedChoice, "call env.Buggify in the code under test, or remove Config.Buggify", "no node has called env.Buggify during a fault phase"))
	}
	all.Add(t.unusedBuilds()...)
	if state.Kit { // it has chosen its invariants for every protocol
		return all
	}
	for _, p := range r.Properties {
		if p.Vacuous && slices.Contains(state.Idle, p.Name) && p.Name != guests.SharedVolumeProperty {
			all.Add(doubt.Doubt{Name: doubt.IdleProperty, Remedy: exercise(p.Name), Text: "the invariant " + p.Name + " never had anything to check"})
		}
	}
	for _, name := range missingFields(machines) {
		all.Add(doubt.New(doubt.IdleProperty, "check the guests' Views or State", "an invariant reads the field %q, but no guest has shown it", name))
	}
	return all
}

// unusedBuilds names those of World.AddBuild that no node has started.
func (t *attempt) unusedBuilds() (all doubt.List) {
	state := t.world.Internals().State()
	for _, name := range state.Builds {
		if !slices.Contains(state.StartedBuilds, name) {
			remedy := fmt.Sprintf(`add "upgrade" to Config.Faults.Kinds and %q to Config.Faults.Builds, or put a faults.Upgrade into Config.Script`, name)
			all.Add(doubt.New(doubt.UnusedBuild, remedy, "no run has started the build %s", name))
		}
	}
	return all
}

// faultsCameLate reports whether a test has faults and judges only its history, in which no answered operation follows or outlasts any.
func (t *attempt) faultsCameLate(r *Result) bool {
	judgesWorld := t.setup.Check != nil || t.system.Progress != nil || t.setup.Rest != nil && t.setup.Rest.Open != nil ||
		slices.ContainsFunc(r.Properties, func(p Property) bool { return !slices.Contains(r.judged, p.Name) })
	if len(r.Coverage.Faults) == 0 || t.setup.Judge == nil || judgesWorld || t.accepts(doubt.NeverServedAgain) {
		return false
	}
	invoked, returned := sim.Time(-1), sim.Time(-1) // the latest, of the operations that got an answer
	for i := range r.Operations {
		if op := &r.Operations[i]; op.Outcome != history.Unknown {
			invoked, returned = max(invoked, sim.Time(op.InvokedAt)), max(returned, sim.Time(op.ReturnedAt))
		}
	}
	if history.Count(r.Operations).Unknown == 0 { // otherwise the last answer may have been on its way, and the next client gave up
		invoked = returned
	}
	spans := t.installed.Internals().Spans()
	if len(spans) == 0 {
		return sum(r.Coverage.Faults, anyKind).During == 0
	}
	return !slices.ContainsFunc(spans, func(f recovery.Episode) bool { return f.From <= invoked || f.To <= returned })
}

// exercise says how to give an invariant something to check.
func exercise(invariant string) string {
	if invariant == "one-leader-per-term" {
		return `let servers share their terms and elect two leaders in one run, and show a "role" that is one of: ` + strings.Join(role.Leader.Names(), ", ")
	}
	if invariant == "replicas-agree" {
		return `let two servers report one position of their log: a handler calls env.Applied, and a guest shows the fields "applied" and "applied_value"`
	}
	return "check the fields and the time bound of " + invariant + ", and let the clients work for longer than that bound"
}
