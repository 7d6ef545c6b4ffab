package run

import (
	"cmp"
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/internal/semantics"
	"distsim/sim"
)

// Startup is when a service first answers, as a run without faults has shown. The zero Startup waits for nothing.
type Startup struct {
	Servers []sim.NodeID // guests that open a TCP port
	Least   sim.Time     // the earliest time
}

const (
	startBound = sim.Time(30 * time.Second) // for servers to open their ports
	startGrain = sim.Time(time.Millisecond) // that the time of the start is rounded up to
	flushTime  = sim.Time(time.Second)      // for guests to write what they have buffered of the setup
)

// startState is how far the setup phase of a run has got.
type startState struct {
	awaited Startup
	guessed bool     // awaited has every server that might listen
	found   *Startup // the servers that listen, for the next attempt
	retry   bool     // this attempt is given up for the next
	stacks  string   // of a setup client that does not end

	warms bool     // the faults wait for the warm-up of the clients
	delay sim.Time // by which the faults move
}

// holdClients gives the run a setup phase, if it has anything to wait for.
func (t *attempt) holdClients() {
	s := &t.start
	prepares := t.system.Setup != nil || len(t.facts().Order) > 0 || t.hasCommands() || t.hasImages()
	firstBoot := !prepares && t.firstBootsTurn() && !t.checks.HasEpisodes() && !t.checks.ProbeIsUnfit()
	startIsSet := !t.drawn || t.plan.Start != 0
	switch known := cmp.Or(t.measured, t.system.Startup); {
	case startIsSet && !t.alwaysWaits() || !t.rules.Has(semantics.AwaitPorts) || t.opt.Chooser != nil || firstBoot:
	case known != nil:
		s.awaited = *known
	default:
		s.awaited.Servers = mayListen(t.world)
		s.guessed = len(s.awaited.Servers) > 0
		s.retry = s.guessed && (t.opt.Observer != nil || t.opt.Break != nil)
	}
	awaits := s.awaited.Least != 0 || len(s.awaited.Servers) > 0
	t.world.Internals().State().Holding = prepares || t.plan.Start != 0 || awaits || t.aging() > 0 || t.drawn && t.settings.ClientWork > 0 && t.settings.WarmUp > 0
}

// alwaysWaits reports whether the run waits for the servers even if its plan has a start. Test commands precede that, and
// so does the first boot of an image.
func (t *attempt) alwaysWaits() bool {
	return t.hasCommands() && t.rules.Has(semantics.CommandsAwaitPorts) || t.hasImages()
}

// hasImages reports whether a server runs a container image. Entrypoints neither sync what they set up, nor survive a
// crash meanwhile.
func (t *attempt) hasImages() bool {
	return slices.ContainsFunc(t.world.Internals().Guests(), func(m *guests.Machine) bool { return sim.NodeID(m.ID).IsServer() && m.HasImage() })
}

// aging is for how long the run must go on once the service is ready. A plan that has a start has that time in it.
func (t *attempt) aging() time.Duration {
	if t.plan.Start != 0 || !t.drawn {
		return 0
	}
	return t.settings.Age
}

// mayListen lists the servers that are guests and can have sockets.
func mayListen(w *sim.World) (servers []sim.NodeID) {
	for _, m := range w.Internals().Guests() {
		if id := sim.NodeID(m.ID); id.IsServer() && m.HasSockets() {
			servers = append(servers, id)
		}
	}
	return servers
}

// startUp is the setup phase. It reports whether the run goes on.
func (t *attempt) startUp() (ok bool) {
	w, world := t.world, t.world.Internals()
	if !world.State().Holding {
		t.part()
		return true
	}
	w.Phase("setup")
	defer func() { // also when a test ends itself
		if !ok {
			t.result.Phases = append(t.result.Phases, Phase{"setup", 0, w.Now()})
			t.scheduleFaults(max(t.plan.Start, nextGrain(w.Now())))
		}
	}()
	if !t.startInOrder() {
		return false
	}
	if t.system.Setup != nil && !t.runSetup(t.system.Setup, 0) {
		return false
	}
	prepared := t.result.SetupClient != 0
	setUp := w.Now()
	if !t.awaitServers() {
		return false
	}
	if t.hasImages() {
		prepared, setUp = true, w.Now()
	}
	if t.hasCommands() {
		if !t.runFirstCommand() {
			return false
		}
		prepared = true
		setUp = w.Now()
	}
	start := max(t.plan.Start, t.start.awaited.Least, nextGrain(w.Now()))
	if prepared && len(mayListen(w)) > 0 {
		start = max(start, nextGrain(setUp)+flushTime)
	}
	start += sim.Time(t.aging())
	if !w.RunUntil(start) {
		return false
	}
	if prepared {
		world.SyncDisks()
	}
	t.start.warms = t.settings.WarmUp > 0
	t.scheduleFaults(start)
	world.StartClients()
	return true
}

func nextGrain(t sim.Time) sim.Time { return (t/startGrain + 1) * startGrain }

// scheduleFaults moves the faults to the start, and enters that in the plan.
func (t *attempt) scheduleFaults(start sim.Time) {
	switch {
	case t.drawn:
		t.start.delay = start
	case t.plan.Start != 0:
		t.start.delay = start - t.plan.Start
	}
	t.plan.Start = start
	if !t.start.warms {
		t.releaseFaults()
	}
}

// awaitServers runs until the awaited servers are ready, within a bound. It reports whether the run goes on.
func (t *attempt) awaitServers() bool {
	w, s := t.world, &t.start
	var ready []sim.NodeID
	waiting := slices.Clone(s.awaited.Servers)
	stillWaits := func() bool {
		waiting = slices.DeleteFunc(waiting, func(id sim.NodeID) bool {
			is := isReady(w, id)
			if is {
				ready = append(ready, id)
			}
			return is
		})
		return len(waiting) > 0
	}
	bound := max(w.Now(), s.awaited.Least) + startBound
	if t.alwaysWaits() { // a plan has no Least, and may name a server that is gone
		bound = w.Now() + startBound
		waiting = slices.DeleteFunc(waiting, func(id sim.NodeID) bool { return !t.isGuest(id) })
	}
	if !s.guessed {
		return !stillWaits() || w.RunWhile(bound, stillWaits)
	}
	t.guard.work = t.guard.workOf(w) + startWork(w) // the options must not change what is measured
	ok := w.RunWhile(bound, func() bool { return stillWaits() && len(w.Violations()) == 0 })
	t.guard.work = 0
	if stillWaits() || t.measures {
		s.found, s.retry = &Startup{Servers: ready}, true
		return false
	}
	return ok
}

// startWork bounds the wait for the servers. It allows for the boot of each interpreter or virtual machine.
func startWork(w *sim.World) uint64 {
	const nativeBoot = 5_000_000
	work := uint64(guestOvertimeWork)
	for _, m := range w.Internals().Guests() {
		if m.Native() {
			work += nativeBoot
		}
	}
	return work
}

// isReady reports whether a guest listens, and does not say in its view that it is not ready. A job is ready once it has completed.
func isReady(w *sim.World, id sim.NodeID) bool {
	if m := w.Internals().Guest(uint32(id)); m != nil && m.Completed {
		return true
	}
	p, ok := w.Node(id).(guests.Process)
	if !ok || !p.Listens() {
		return false
	}
	field, has := w.Peek(id).Get("ready")
	return !has || field.Text != "" || field.Int != 0
}
