package run

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/check/lockwait"
	"distsim/internal/describe/nodenames"
	"distsim/internal/doubt"
	"distsim/internal/guests"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/settings"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// Damage is what faults have left behind without violating a property of the test: a service that does not recover from a
// silent connection or a new address, work that is done twice or too seldom, or a long wait for a free lock.
type Damage struct {
	Cause string `json:"cause"`
	Runs  int    `json:"runs"`

	// Of the lowest seed that has it.
	Seed   uint64       `json:"seed"`
	Text   string       `json:"text"`
	Plan   *faults.Plan `json:"-"`              // that shows it; nil for a rate, or if the run was in another process
	File   string       `json:"plan,omitempty"` // in which that has been saved
	Replay string       `json:"-"`              // the command for that file
}

func (c *Coverage) addDamage(all ...Damage) {
	for _, x := range all {
		known := entry(&c.Damage, 0, func(k *Damage) bool { return k.Cause == x.Cause }, Damage{Cause: x.Cause})
		if runs := known.Runs + x.Runs; known.Runs == 0 || x.Seed < known.Seed {
			*known = x
			known.Runs = runs
		} else {
			known.Runs = runs
		}
	}
	slices.SortFunc(c.Damage, func(a, b Damage) int { return cmp.Or(cmp.Compare(a.Seed, b.Seed), cmp.Compare(a.Cause, b.Cause)) })
}

// kind is the beginning of its cause, or "" after a silent connection, whose cause is that of a violation.
func (x Damage) kind() string {
	kind, _, _ := strings.Cut(x.Cause, ":")
	if !slices.Contains([]string{recovery.Copies, recovery.Rate, recovery.LockWait, recovery.NewAddress}, kind) {
		return ""
	}
	return kind
}

// Doubt keeps a test from passing if the damage lasts. The wait for a lock has ended, so that is only a note.
func (x Damage) Doubt() doubt.Doubt {
	d := doubt.Doubt{Text: x.Text, Runs: x.Runs, Seed: x.Seed, Replay: x.Replay}
	switch x.kind() {
	case recovery.Copies:
		d.Name, d.Remedy = doubt.RepeatedWork, "look for a handler or a job that each reconnect registers again"
	case recovery.Rate:
		d.Name, d.Remedy = doubt.ChangedRate, "look for a job that a reconnect starts again, or a backoff that is never reset"
	case recovery.NewAddress:
		d.Name, d.Remedy = doubt.StaleAddress, "let the callers resolve a server's name again when they reconnect"
	case recovery.LockWait:
		d.Name = doubt.Note
	default:
		d.Name, d.Remedy = doubt.SilentConnection, "give each call a timeout, and each idle connection a heartbeat"
	}
	return d
}

// judgeExceptions enters those of the run, if they fail it. They do in a seed of a test that has no other failure and does
// not accept them. Its plan then says so.
func (t *attempt) judgeExceptions() {
	byDefault := t.drawn && t.system.Recovery.Longest > 0 && !t.accepts(doubt.Exception) && !t.broken && len(t.world.Violations()) == 0
	if byDefault && !t.settings.Exceptions && len(t.exceptions()) > 0 {
		t.settings.Exceptions = true
		t.plan.Params = append(slices.Clip(t.plan.Params), faults.Param{Name: settings.ExceptionsParam, Value: settings.Fail})
	}
	if !t.settings.Exceptions {
		return
	}
	t.Find(checker.Result{Property: recovery.Exception, Verdict: checker.Holds})
	for _, x := range t.exceptions() {
		t.broken = true
		if t.matters(recovery.Exception) {
			t.result.Findings = append(t.result.Findings, ofViolation(exceptionViolation(x)))
		}
	}
}

// exceptions has the first of each name. It leaves out those of a part of the run that was taken back.
func (t *attempt) exceptions() (all []guests.Exception) {
	for _, x := range t.guard.Account().Exceptions {
		known := slices.ContainsFunc(all, func(first guests.Exception) bool { return first.Name == x.Name })
		if !known && x.Record != 0 && x.Record <= t.world.Trace().Len && sim.Time(x.At) <= t.world.Now() {
			all = append(all, x)
		}
	}
	return all
}

func exceptionViolation(x guests.Exception) sim.Violation {
	id := sim.NodeID(x.Node)
	v := sim.Violation{Property: recovery.Exception, Nodes: []sim.NodeID{id}, At: sim.Time(x.At), Seq: x.Record}
	v.Headline = fmt.Sprintf("an exception ends %v", id)
	if x.EndsThread {
		v.Headline = fmt.Sprintf("an uncaught exception ends a thread of %v", id)
	}
	v.Detail = fmt.Sprintf("%s: %.200s", v.Headline, x.Message)
	v.Evidence.Fact, v.Evidence.Symptom = x.Name, x.Name
	return v
}

// noteLockWait notes the longest wait for a free lock, in a run with guests that passes a checker of locks.
func (t *attempt) noteLockWait(r *Result) {
	ofLocks := func(p Property) bool {
		return slices.Contains([]string{"tokens-increase", "lock-available", "exclusive-leases", "one-holder"}, p.Name)
	}
	if len(t.programs) == 0 || len(r.Findings) > 0 || !slices.ContainsFunc(r.Properties, ofLocks) {
		return
	}
	wait, found := lockwait.Longest(r.Operations, t.installed.Internals().Spans())
	if !found {
		return
	}
	a, release, plan := wait.Acquire, wait.Release, r.Plan.Clone()
	text := fmt.Sprintf("%v waited %s for a free lock while no fault was active: it asked at %s, %v released the lock at %s, and the call returned at %s; look for a missed wakeup",
		sim.Client(a.ID.Client), phrase.Seconds(wait.Length), phrase.Seconds(a.InvokedAt), sim.Client(release.ID.Client), phrase.Seconds(release.ReturnedAt), phrase.Seconds(a.ReturnedAt))
	r.Coverage.addDamage(Damage{Cause: recovery.LockWait, Runs: 1, Seed: t.plan.Seed, Text: nodenames.Of(r.Trace).In(text), Plan: &plan})
}

// trySilence follows some seeds with runs in which connections go silent for good, unless the test has that fault anyway.
// The test has not asked for it, so what they find is a doubt, and no violation.
func (t *Trial) trySilence() {
	a, model := t.last, &t.system.Model
	looks := t.opt.Records || t.opt.Property != "" || t.opt.Observer != nil
	due := a.drawn && !a.batch.stopped && a.checks.HasEpisodes() && t.silence == recovery.NoSilence && a.recipe().Silence
	if !due || looks || a.fails() || !model.Allows("hold_connection") || model.Allows("drop_connection") {
		return
	}
	t.runSilent(recovery.AtPeriodic)
	t.runSilent(recovery.AtOthers)
}

// lastDropped names the connection of the last episode, since the service has recovered from the earlier ones.
func lastDropped(plan faults.Plan) string {
	for _, e := range slices.Backward(plan.Faults) {
		drop, isDrop := e.Fault.(faults.DropConnection)
		if isDrop && len(drop.From) == 1 && len(drop.To) == 1 {
			return fmt.Sprintf("a connection between %v and %v", drop.From[0], drop.To[0])
		} else if isDrop {
			break
		}
	}
	return "a connection"
}

func (t *Trial) runSilent(at recovery.Silence) {
	if at == recovery.AtPeriodic && len(t.system.Recovery.Baseline.Periodic()) == 0 {
		return
	}
	system := *t.system
	system.Audit, system.Settle = nil, -1
	system.Settings.KeepsRecords = false
	second := system.Trial(t.plan, Options{Hang: t.opt.Hang})
	second.silence = at
	r := t.aside(second, "with connections that go silent")
	if r == nil {
		return
	}
	t.last.guard.Account().Work += r.GuestWork
	for _, f := range r.Findings {
		if f.Verdict == checker.Stalled && len(f.Ops) == 0 {
			fact := strings.Replace(f.Evidence.Fact, " is never answered", ", or a path below that", 1) // the name of a cause has only its beginning
			text := nodenames.Of(r.Trace).In("if "+lastDropped(r.Plan)+" goes silent for good, as behind a broken proxy, "+f.Headline) + ": " + fact
			text = strings.TrimSuffix(text, ": ") + advice.FailOnSilence.After("; ", t.settings.Audience)
			t.last.damage = append(t.last.damage, Damage{Cause: f.Property + ": " + f.Evidence.Fact, Runs: 1, Seed: t.plan.Seed, Text: text, Plan: &r.Plan})
			return
		}
	}
}
