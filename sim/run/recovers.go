package run

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/checker"
	"distsim/internal/guests"
	"distsim/internal/guests/words"
	"distsim/internal/recovery"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/transcript/phrase"
)

// After faults have healed, the service must do again what it did in a run without faults.

// checksState is how far those checks have got.
type checksState struct {
	watch    *recovery.Watch
	episodes []recovery.Episode // so far
	awaiting bool               // a promise, whose extra time goes beyond the usual timers only for one that is known
	servedAt sim.Time           // the latest healing after which the load has succeeded

	learned   bool        // a run that learns has come to its end
	tolerated []Tolerated // by the run with silent connections

	released sim.Time // the latest healing after which open calls were given up

	// What would also have happened without faults.
	ended []*recovery.Request // periodic work
	worn  bool                // the clients fail
	asked []control           // that no run has answered yet
}

// quickPeriod is the longest of the requests that are awaited after each episode. The others are after the last.
const quickPeriod = 5 * time.Second

// watchRequests prepares the checks, in a world that has just been built.
func (t *Trial) watchRequests() {
	c, account := t.system.Recovery, t.guard.Account()
	account.Probe = uint32(t.probeNode())
	learns := c != nil && c.Learning != nil
	if learns || t.baseline() != nil {
		t.checks.watch = recovery.NewWatch(t.world, t.baseline())
		account.Decodes = true
		account.KeepsCalls = learns && t.mayHold() || t.hasEpisodes() && c.Baseline.CallsEnd
	}
}

// mayHold reports whether the test allows the checks to delay a connection.
func (t *Trial) mayHold() bool { return t.system.Model.Allows("hold_connection") }

// checkRecovery follows the healing of all faults. It reports whether the run goes on.
func (t *Trial) checkRecovery() bool {
	if t.baseline() == nil || t.probeNode() == 0 && len(t.checks.episodes) == 0 {
		return true
	}
	if t.hasEpisodes() && len(t.checks.episodes) > 0 {
		t.overtime.healed = t.checks.episodes[len(t.checks.episodes)-1].To
	}
	ok := t.awaitRecovery(time.Duration(overtime)) && t.checkCapacity()
	t.guard.Account().KeepsCalls = false
	t.releaseCalls()
	if ok {
		t.overtime.healed = t.world.Now()
	}
	return ok
}

// awaitRecovery makes the checks in turn, with the requests of up to some period. It reports whether the run goes on.
func (t *Trial) awaitRecovery(longestPeriod time.Duration) bool {
	ok := t.awaitService() && t.awaitCalls()
	for _, r := range t.baseline().Periodic() {
		ok = ok && (r.Period > longestPeriod || t.awaitRequest(r))
	}
	return ok
}

// A promise is something that a healed service does again.
type promise struct {
	property string
	ends     string        // as in lateWork
	grace    time.Duration // that it needs even without faults

	kept      func() bool
	prompt    func(until sim.Time) bool // gives the service another chance, and reports whether the run goes on; may be nil
	violation func() sim.Violation
	overdue   func() (goOn, settled bool) // is called when its time is up, and may settle the matter; may be nil
}

// await gives a promise the time of a recovery phase, and then that of any late work. It reports whether the run goes on.
func (t *Trial) await(p promise) bool {
	w, healed := t.world, t.overtime.healed
	if len(w.Violations()) > 0 || t.checks.worn {
		return true
	}
	resume := t.pursue(p)
	if !resume(max(healed+sim.Time(t.system.Quiet+p.grace), w.Now())) {
		if !w.RunUntil(w.Now()) || len(w.Violations()) > 0 {
			return w.RunUntil(w.Now())
		}
		if p.overdue != nil {
			if goOn, settled := p.overdue(); settled {
				return goOn
			}
		}
		v := p.violation()
		v.Property, v.Stalled = p.property, true
		t.checks.awaiting = true
		if !p.kept() && !t.overdue(lateWork{violation: &v, ends: p.ends, resume: resume}) {
			return false
		}
		t.checks.awaiting = false
	}
	t.Find(checker.Result{Property: p.property, Verdict: checker.Holds})
	return true
}

// pursue returns a function that runs until a promise is kept, and reports whether it is. It prompts the service at growing
// intervals, and for the last time when its time is up.
func (t *Trial) pursue(p promise) func(until sim.Time) bool {
	const leastPause = sim.Time(100 * time.Millisecond)
	w, from := t.world, t.world.Now()
	due := from + sim.Time(p.grace)
	return func(until sim.Time) bool {
		for !p.kept() {
			last := w.Now() >= until
			if p.prompt != nil && (w.Now() >= due || last) {
				if !p.prompt(until) {
					return false
				}
				due = w.Now() + max(leastPause, 2*(w.Now()-from))
			}
			if last || p.kept() {
				return p.kept()
			}
			if !w.RunUntil(min(w.Now()+max(leastPause, (w.Now()-from)/4), until)) {
				return false
			}
		}
		return true
	}
}

// prompt runs a round, until it has ended or has shown that the service works.
func (t *Trial) prompt(until sim.Time) bool {
	w, healed := t.world, t.overtime.healed
	if t.probeNode() != 0 && w.Now() < until && !t.awaitRound(min(t.probeLimit(), max(until-t.load.began, 0))) {
		return false
	}
	limit := max(t.probeLimit(), (w.Now()-healed)/2)
	if !t.lenient(t.system.NoDeadline) { // a round that begins at the deadline gets little more than its usual time
		const margin = 100 * time.Millisecond
		limit = min(limit, max(until-w.Now(), 0)+sim.Time(2*t.baseline().Round+margin))
	}
	t.exactForAWhile()
	if t.probeNode() != 0 || !t.inRound() {
		t.beginRound()
	}
	if t.probeNode() != 0 {
		return t.awaitRound(limit)
	}
	ops, served := 0, false
	return w.RunUntil(w.Now()) && w.RunWhile(w.Now()+limit, func() bool {
		if n := w.Invoked(); n != ops { // which is much rarer than an event
			ops = n
			served, _ = t.served(healed)
		}
		return !served && t.inRound()
	})
}

func (t *Trial) awaitService() bool {
	healed := t.overtime.healed
	var failed *history.Op
	kept := func() bool {
		if t.checks.servedAt >= healed {
			return true
		}
		served, op := t.served(healed)
		if served {
			t.checks.servedAt = healed
		}
		failed = op
		return served
	}
	prompt := func(until sim.Time) bool {
		if t.world.Now()-healed >= min(sim.Time(t.system.Quiet)/4, startsPatience) { // calls whose clients are gone may be what keeps it from working
			t.guard.Account().KeepsCalls = false
			t.releaseCalls()
			t.checks.released = healed
		}
		return t.prompt(until)
	}
	violation := func() sim.Violation {
		v := t.unserved(failed)
		v.Detail = fmt.Sprintf("%s, %s", t.sinceFaults(t.world.Now()), v.Detail)
		return v
	}
	keeps := t.guard.Account().KeepsCalls
	defer func() { t.guard.Account().KeepsCalls = keeps }()
	return t.await(promise{property: recovery.Recovers, ends: "a try of the service succeeds", kept: kept, prompt: prompt, violation: violation, overdue: t.notServed})
}

// notServed leaves the matter to a property that says more, also if the load would fail without faults too.
func (t *Trial) notServed() (goOn, settled bool) {
	w := t.world
	before := len(w.Violations())
	switch {
	case len(t.looping(t.othersUp())) > 0:
		t.judgeStarts()
	case len(t.closed()) > 0:
		t.awaitPorts()
	case t.probeNode() == 0 && t.inRound():
		t.judgeWaiting(t.overtime.healed)
	}
	if len(w.Violations()) > before || !w.RunUntil(w.Now()) {
		return false, true
	}
	why := ""
	worn := t.withoutFaults(t.overtime.healed, func(later *recovery.Baseline) bool {
		why = later.Unfit
		return why != ""
	})
	if worn && t.probeNode() != 0 {
		t.reportProbe("the probe stops passing even without faults", "in a run without faults that is as long, "+why)
		return false, true
	}
	t.checks.worn = worn
	return true, worn
}

// sinceFaults says how long ago the last faults before an instant have healed, and which they were.
func (t *Trial) sinceFaults(before sim.Time) string {
	since, healed := "the end of the fault phase", t.overtime.healed
	for _, e := range t.checks.episodes {
		if e.From <= before || e.From == t.checks.episodes[0].From {
			since, healed = fmt.Sprintf("the end of the faults that began at %s (%s)", phrase.Seconds(e.From), strings.Join(e.Kinds, ", ")), e.To
		}
	}
	return fmt.Sprintf("%v after %s", time.Duration(t.world.Now()-healed).Round(time.Second), since)
}

func (t *Trial) releaseCalls() {
	t.eachServer(func(_ sim.NodeID, s guests.Server) { s.ReleaseCalls() })
}

// oldestCall is the first that a server has had since before an instant, and has not ended; 0 if there is none.
func (t *Trial) oldestCall(before sim.Time) (server sim.NodeID, oldest guests.Call) {
	t.eachServer(func(id sim.NodeID, s guests.Server) {
		if open := s.OpenCalls(); len(open) > 0 && sim.Time(open[0].At) < before && (server == 0 || open[0].At < oldest.At) {
			server, oldest = id, open[0]
		}
	})
	return server, oldest
}

func (t *Trial) awaitCalls() bool {
	healed := t.overtime.healed
	kept := func() bool {
		server, _ := t.oldestCall(healed)
		return server == 0
	}
	violation := func() sim.Violation {
		server, call := t.oldestCall(healed)
		v := sim.Violation{Nodes: []sim.NodeID{server}, Headline: fmt.Sprintf("%v does not answer a request", server)}
		v.Detail = fmt.Sprintf("%s, %v serves new requests, but has not answered %.100s of %s. A caller without a timeout would wait for good",
			t.sinceFaults(healed), server, call.Line, phrase.Seconds(sim.Time(call.At)))
		v.Evidence.Fact = recovery.CallName(call.Line) + " is never answered"
		v.Evidence.Symptom = v.Evidence.Fact
		return v
	}
	watched := t.guard.Account().KeepsCalls && t.checks.released != healed
	return !watched || t.await(promise{property: recovery.CallsEnd, ends: "all requests are answered", kept: kept, violation: violation})
}

func (t *Trial) awaitRequest(r *recovery.Request) bool {
	healed := t.overtime.healed
	var lapse recovery.Lapse
	kept := func() bool {
		var lapsed bool
		lapse, lapsed = t.checks.watch.LapseOf(r, healed)
		return !lapsed
	}
	ended := func() (goOn, settled bool) {
		if t.withoutFaults(lapse.Last, func(later *recovery.Baseline) bool { return !later.StillSends(r) }) {
			t.checks.ended = append(t.checks.ended, r)
		}
		return true, slices.Contains(t.checks.ended, r)
	}
	return slices.Contains(t.checks.ended, r) || t.await(promise{
		property: recovery.KeepsWorking, ends: "the periodic requests come again", grace: 2*r.Period + quickPeriod,
		kept: kept, prompt: t.prompt, overdue: ended, violation: func() sim.Violation { return t.lapseViolation(r, lapse) },
	})
}

func (t *Trial) lapseViolation(r *recovery.Request, l recovery.Lapse) sim.Violation {
	const longestQuote = 80
	who := "no server has sent"
	if len(l.Nodes) == 1 {
		who = fmt.Sprintf("%v has not sent", l.Nodes[0])
	}
	what, last := "`"+words.Quote(r.Text, longestQuote)+"`", "in this run"
	if r.Text == "" {
		what = r.Name
	}
	if l.Last != 0 {
		last = "since " + phrase.Seconds(l.Last)
	}
	if l.Waits {
		last += ", and still waits for a reply"
	}
	v := sim.Violation{Nodes: l.Nodes, Headline: fmt.Sprintf("a periodic task of %v does not run again", l.Nodes[0])}
	v.Detail = fmt.Sprintf("%s, %s %s %s; without faults it comes at least every %v", t.sinceFaults(l.Last+sim.Time(r.Period)), who, what, last, r.Period)
	if l.Last != 0 {
		v.Evidence.Due = time.Duration(l.Last) + r.Period
	}
	v.Evidence.Fact = r.Name + " is no longer sent"
	v.Evidence.Symptom = v.Evidence.Fact
	return v
}
