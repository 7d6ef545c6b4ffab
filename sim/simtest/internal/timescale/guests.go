package timescale

import (
	"errors"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/settings"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
)

// errGuests ends the run that watches timers before it begins: the kernel sees one timer for all of a guest's
// own, and those of TCP.
var errGuests = errors.New("the world has guests")

// Real services are tuned for a LAN, and suspect a peer after a second or more.
const (
	lanLatency   = 300 * time.Microsecond
	leastTimeout = time.Second
	mostTimeout  = 10 * time.Second
	longFault    = time.Minute // outlasts the usual leases and sessions
)

// controlRecords limits a run that measures guests.
const controlRecords = 200_000

// measureGuests runs a world with guests without faults. The time until the first operation succeeds stands for their
// timeout: most services begin with an election.
func measureGuests(test Test) (_ Scale, control Control) {
	s := Scale{Latency: lanLatency, Timeout: leastTimeout, Long: longFault}
	busy := 3 * mostTimeout // if the clients never finish
	var messages messageCount
	var asked peers
	var led leadership
	var cost Cost
	var late lateWork
	system := run.System{World: s.Apply(test.World), Chaos: busy, Setup: test.Setup, Build: func(s *run.Setup) {
		test.Build(s.World)
		watch(s.World)
		messages.watch(s.World)
		asked.watch(s.World)
		led.watch(s.World)
		late.watch(s.World)
		cost.watch(s, &late)
	}}
	system.Settings.Cached = true
	restore := func() {} // what was measured before the run went on
	if m := test.Probed; m != nil && !test.Scripted {
		baseline := new(recovery.Baseline)
		system.Model = faults.Model{Kinds: m.Kinds, Protected: m.Protected}
		system.Recovery.Learning = &recovery.Learning{Baseline: baseline, AfterRest: func(w *sim.World) bool {
			passed := func(op history.Op) bool { return op.Input == guests.ProbeRun{} && op.Outcome == history.OK }
			if !slices.ContainsFunc(w.PeekHistory(), passed) {
				return false
			}
			*baseline = recovery.Baseline{} // an earlier attempt may have begun it
			firstMessages, firstLate, work := messages, late, workByName(w)
			restore = func() { messages, late, control.Work, control.Baseline = firstMessages, firstLate, work, baseline }
			return true
		}}
	}
	opt := run.Options{MaxRecords: controlRecords, Hang: test.Hang, Brief: true}
	r, startup, err := runWhenReady(&system, test, opt, &cost)
	if err == nil && len(r.Phases) > 0 {
		busy, control = time.Duration(r.Phases[0].To-r.Phases[0].From), controlOf(r)
		restore()
		control.Replicas = asked.areReplicas(r.World)
		control.Led, control.Elects = led.isLed(), led.isElected(r.World, control.Replicas)
		control.HasTerms = haveTerms(r.World)
		control.Failed = r.Verdict().Broken()
		control.Hopeless = !test.AllowNoSuccess && !test.Scripted && !control.Failed && sameError(r.Operations)
		if s.LateWork = withMargin(late.length()); s.LateWork > 0 {
			messages += messageCount(late.messages)
		}
		if len(late.ids) > 0 && !late.showsIDs && !control.Failed && !test.Scripted && test.Audit != nil && test.Judge != nil {
			s.LateWork = withMargin(auditedLength(system, test, r.Plan.Start))
		} else {
			control.WatchedFor = late.watchedFor
		}
		control.Startup, control.Messages, control.Cost = startup, messages.rounded(), cost
		if startup != nil && settings.Of(r.World).Scheduler != nil {
			control.Awaited = append(Awaited{}, startup.Servers...)
		} else {
			control.WarmUp = warmUpOf(r)
		}
		control.HasBriefWorkload = control.UsesTCP && len(r.Operations) > 0 && !r.Unfinished && s.LateWork == 0 && settings.Of(r.World).Scheduler == nil
		s.Long = cost.long()
		control.Coverage = r.Coverage
		if !r.Limited && len(r.World.Internals().Guests()) == len(r.Servers)+len(r.Clients) { // a handler might fail the test
			control.FollowsWall = func(build func(w *sim.World)) bool { return followsWall(system, build, r, opt, cost.SharesBoots()) }
		}
		var answered time.Duration
		if first := firstSuccess(r.Operations); first != nil {
			answered = first.ReturnedAt
		}
		if test.Setup != nil || len(settings.Of(r.World).Order) > 0 {
			answered -= time.Duration(r.Plan.Start)
		}
		s.Timeout = rounded(min(max(answered, leastTimeout), mostTimeout))
	}
	s.Chaos = s.faultPhase(busy)
	// TCP doubles its wait, so after a fault it can be silent for as long again. Clients often wait for 30 seconds.
	s.Quiet = rounded(s.Chaos + 10*s.Timeout + time.Minute)
	s.Chaos += s.LateWork
	return s.withWorkload(test, r), control
}

// firstSuccess is the operation of the workload that succeeded first; nil if none did.
func firstSuccess(h []history.Op) (first *history.Op) {
	for i, op := range h {
		if op.Outcome == history.OK && !op.Setup && (first == nil || op.ReturnedAt < first.ReturnedAt) {
			first = &h[i]
		}
	}
	return first
}

// haveTerms reports whether three guest servers or more have shown a role and a term.
func haveTerms(w *sim.World) bool {
	lacks := func(m *guests.Machine) bool {
		return !sim.NodeID(m.ID).IsServer() || !slices.Contains(m.Shown, "role") || !slices.Contains(m.Shown, "term")
	}
	return len(slices.DeleteFunc(slices.Clone(w.Internals().Guests()), lacks)) >= 3
}
