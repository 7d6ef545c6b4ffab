package faults

import (
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/internal/plan/faultkind"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/schedule"
	"distsim/sim"
)

// A treatment plans the faults of one episode, aimed at one kind of request. Its callers are the nodes that send that,
// and its back end is one that gets it.
type treatment func(p *planner, r *recovery.Request)

// treatmentsOf lists the episodes of a recipe. Restarts of callers come first, since
// they would hide what earlier faults have broken, and long outages last. Those between take turns at being the first, so
// that a known failure in one does not hide the others.
func treatmentsOf(recipe schedule.Recipe, outages int) []treatment {
	first, last := treatment((*planner).faultInRecovery), treatment((*planner).minuteOutage)
	middle := slices.Concat([]treatment{(*planner).resetTwice, (*planner).resets, (*planner).hold}, slices.Repeat([]treatment{(*planner).shortOutage}, outages))
	switch recipe.Episodes {
	case schedule.WithLongOutage:
		first, last = (*planner).restartAll, (*planner).longOutage
		middle = []treatment{(*planner).cutOff, (*planner).resetAll, (*planner).resets, (*planner).anyFault}
	case schedule.WithBootInOutage:
		first = (*planner).bootInOutage
		middle = []treatment{(*planner).silence, (*planner).anyFault, (*planner).cutOff, (*planner).shortOutage}
	case schedule.WithEarlyOutage:
		middle[0], last = last, middle[0]
	}
	shift := recipe.Order.Of(len(middle))
	return slices.Concat([]treatment{first}, middle[shift:], middle[:shift], []treatment{last})
}

// longestWindow bounds the time for which a fault waits for its request.
const longestWindow = 35 * time.Second

// window is for how long a fault must wait to meet a request.
func window(r *recovery.Request) time.Duration {
	return min(r.Wait()+recovery.Lead, longestWindow).Truncate(time.Millisecond)
}

func requestOf(r *recovery.Request) Connection {
	return Connection{From: r.From, To: r.To, Type: r.Type, Contains: r.Contains}
}

func replyTo(r *recovery.Request) Connection { return Connection{From: r.To, To: r.From, Type: r.Type} }

// await holds the next request of a kind, and goes on when one is likely to be held. What follows finds it under way.
func (p *planner) await(r *recovery.Request) {
	if p.add(HoldConnection{Connection: requestOf(r)}, window(r)) {
		p.wait(window(r) - grain)
	}
}

// beyondTimeout draws a length a little above one of the callers' timeouts, or else one of a fixed few.
func (p *planner) beyondTimeout() time.Duration {
	if len(p.timeouts) == 0 || p.rand.chance(20) {
		return oneOf(&p.rand, 300*time.Millisecond, 2*time.Second, 12*time.Second, 35*time.Second)
	}
	return oneOf(&p.rand, p.timeouts...)*oneOf[time.Duration](&p.rand, 105, 130, 160, 230)/100 + 20*time.Millisecond
}

// breakAt resets the connection of the next request of a kind, before that arrives or before its reply does.
func (p *planner) breakAt(r *recovery.Request) {
	if p.rand.chance(50) {
		p.add(ResetConnection{Connection: requestOf(r)}, window(r))
		return
	}
	p.await(r)
	p.add(ResetConnection{Connection: replyTo(r)}, recovery.Lead)
}

// resets fails a request once, or more often than most pools have connections.
func (p *planner) resets(r *recovery.Request) { p.resetOften(r, oneOf(&p.rand, 3, recovery.UsualPool)) }

func (p *planner) resetOften(r *recovery.Request, times int) {
	if window(r) > 2*time.Second {
		times = 3
	}
	for i := range times {
		p.add(ResetConnection{Connection: requestOf(r)}, window(r)*time.Duration(min(i+1, 3)))
		p.wait(recovery.Lead / 2)
	}
}

// resetTwice also fails the connection that replaces a broken one, while it is being set up.
func (p *planner) resetTwice(r *recovery.Request) {
	p.breakAt(r)
	p.failOpenings(r, window(r)+time.Second)
}

// failOpenings resets the next connections to the back end of a request, in their handshakes.
func (p *planner) failOpenings(r *recovery.Request, within time.Duration) {
	others := func(o *recovery.Request) bool { return o.Type != r.Type || o.ByServer() != r.ByServer() }
	openings := slices.DeleteFunc(slices.Clone(p.openings), others)
	if len(openings) == 0 {
		openings = append(openings, r)
	}
	for range oneOf(&p.rand, 1, 1, 3) {
		p.add(ResetConnection{Connection: requestOf(oneOf(&p.rand, openings...))}, within)
	}
}

func (p *planner) resetAll(r *recovery.Request) {
	p.await(r)
	p.add(ResetConnection{Connection: Connection{From: r.From, To: r.To}, All: true}, grain)
	if p.rand.chance(60) {
		p.failOpenings(r, 2*time.Second)
	}
}

// hold delays a request or its reply until the caller has given up.
func (p *planner) hold(r *recovery.Request) {
	if p.rand.chance(30) {
		p.add(HoldConnection{Connection: requestOf(r)}, window(r)+p.beyondTimeout())
		return
	}
	p.await(r)
	p.add(HoldConnection{Connection: replyTo(r)}, p.beyondTimeout())
}

// cutOff keeps a caller from its back end for longer than a timeout, without any error from the network.
func (p *planner) cutOff(r *recovery.Request) {
	caller, backend, length := oneOf(&p.rand, r.From...), oneOf(&p.rand, r.To...), p.beyondTimeout()
	p.await(r)
	ways := []Fault{Freeze{On(backend)}, Partition{Groups: [][]sim.NodeID{{caller}, {backend}}}, Freeze{On(caller)}, Pause{Target: On(backend)}}
	for i, first := 0, p.rand.below(3); i < len(ways) && !p.add(ways[(first+i)%len(ways)], length); i++ {
	}
}

func (p *planner) silence(r *recovery.Request) {
	p.add(DropConnection{Connection: requestOf(r), Acknowledged: true}, window(r))
}

// stoppable draws one of some nodes that a fault may stop; 0 if there is none.
func (p *planner) stoppable(ids []sim.NodeID) sim.NodeID {
	ids = slices.DeleteFunc(without(ids, p.model.Protected), sim.NodeID.IsClient)
	if len(ids) == 0 {
		return 0
	}
	return oneOf(&p.rand, ids...)
}

// kill is a crash of processes, if the model allows that, and else of machines.
func (p *planner) kill(ids ...sim.NodeID) Crash {
	if slices.Contains(p.model.crashModels(), sim.KeepAll) {
		return Crash{Target: On(ids...), Model: sim.KeepAll}
	}
	return Crash{Target: On(ids...), Model: p.model.crashModels()[0]}
}

// outage takes a back end away while a request is under way. If its own is protected, it takes another, or else cuts it off.
func (p *planner) outage(r *recovery.Request, length time.Duration) {
	length = max(length, p.model.MinDowntime)
	backend := p.stoppable(r.To)
	for i := 0; i < len(p.aims) && backend == 0; i++ {
		backend = p.stoppable(p.aims[(p.turn + schedule.Rotation(i)).Of(len(p.aims))].To)
	}
	p.await(r)
	switch {
	case slices.Contains(p.model.recreatable(p.w), backend) && p.rand.chance(50) && p.add(Recreate{Target: On(backend)}, length):
	case backend != 0 && p.rand.chance(25) && p.add(Terminate{Target: On(backend)}, length):
	case backend != 0 && p.add(p.kill(backend), length):
	default:
		p.add(Partition{Groups: [][]sim.NodeID{r.To[:1], without(r.From, r.To[:1])}}, length)
	}
}

func (p *planner) shortOutage(r *recovery.Request) {
	p.outage(r, oneOf(&p.rand, 50*time.Millisecond, 2*time.Second, p.beyondTimeout()))
}

// minuteOutage is one that every periodic task runs into.
func (p *planner) minuteOutage(r *recovery.Request) { p.outage(r, 70*time.Second) }

// longOutage outlasts the time after which a program gives up. No timer shows that, as it is mostly a deadline or a count.
func (p *planner) longOutage(r *recovery.Request) { p.outage(r, p.affordable) }

// faultInRecovery restarts a caller in the middle of its work, and resets its connections at a later request of its recovery.
func (p *planner) faultInRecovery(r *recovery.Request) {
	caller := p.stoppable(r.From)
	if caller == 0 {
		p.shortOutage(r)
		return
	}
	p.await(r)
	down := max(100*time.Millisecond, p.model.MinDowntime)
	if !p.add(p.kill(caller), down) {
		return
	}
	p.wait(down)
	own := slices.DeleteFunc(slices.Clone(p.aims), func(x *recovery.Request) bool { return !slices.Contains(x.From, caller) })
	for range oneOf(&p.rand, 1, 2, 4) {
		second := requestOf(oneOf(&p.rand, own...))
		second.From = []sim.NodeID{caller}
		p.add(ResetConnection{Connection: second}, 2*time.Second)
	}
}

// bootInOutage restarts a caller while its back end is down.
func (p *planner) bootInOutage(r *recovery.Request) {
	p.outage(r, oneOf(&p.rand, 500*time.Millisecond, 3*time.Second))
	if caller := p.stoppable(without(r.From, r.To)); caller != 0 {
		p.add(p.kill(caller), max(10*time.Millisecond, p.model.MinDowntime))
	}
}

// A dependency is a kind of request with one of its callers.
type dependency struct {
	caller  sim.NodeID
	request *recovery.Request
}

// restartLimit is that of a node's restart policy; 0: none.
func (p *planner) restartLimit(id sim.NodeID) int {
	m := p.w.Internals().Guest(uint32(id))
	if m == nil || !id.IsServer() {
		return 0
	}
	return m.Programs[0].RestartLimit
}

// limitedCallers has a dependency for each unprotected back end of each server whose restart policy has a limit.
func (p *planner) limitedCallers() (all []dependency) {
	for _, r := range p.aims {
		if len(without(r.To, p.model.Protected)) == 0 {
			continue
		}
		for _, id := range without(r.From, slices.Concat(r.To, p.model.Protected)) {
			alike := func(d dependency) bool { return d.caller == id && slices.Equal(d.request.To, r.To) }
			if p.restartLimit(id) > 0 && !slices.ContainsFunc(all, alike) {
				all = append(all, dependency{id, r})
			}
		}
	}
	return all
}

// outlastRestarts is bootInOutage for as long as the caller needs to use up its restarts, if each start fails quickly.
// Other outages around a boot are short, since a crash loop is costly.
func (p *planner) outlastRestarts(d dependency) {
	p.outage(d.request, p.outlastingRestarts(d.caller))
	p.add(p.kill(d.caller), max(10*time.Millisecond, p.model.MinDowntime))
}

// outlastingRestarts is the length of such an outage; 0 for a server without a limit.
func (p *planner) outlastingRestarts(id sim.NodeID) (length time.Duration) {
	var delay time.Duration
	for i := 0; i < p.restartLimit(id) && length < p.longest; i++ {
		delay = guests.NextRestartDelay(delay)
		length = max(length, guests.LongLife) + delay + guests.LongLife
	}
	return length
}

func (p *planner) restartAll(r *recovery.Request) {
	all := without(p.w.Servers(), p.model.Protected)
	p.await(r)
	p.add(p.kill(all[:min(len(all), p.model.MaxDown)]...), max(p.beyondTimeout()/10, p.model.MinDowntime))
}

// anyFault draws one of a kind that no other treatment has. The kinds take turns, and those that a test has added come first.
func (p *planner) anyFault(*recovery.Request) {
	kinds := slices.DeleteFunc(All(), func(f Fault) bool {
		_, stays := f.(staying)
		return stays || !p.model.generates(f, p.w) || needsSockets(f.Kind()) || f.Kind() == "crash" || f.Kind() == "stall"
	})
	if added := slices.DeleteFunc(slices.Clone(kinds), func(f Fault) bool { return !isOf(f, faultkind.Unthemed) }); len(added) > 0 {
		kinds = added
	}
	if len(kinds) == 0 {
		return
	}
	f, d := oneOf(&p.rand, kinds...), p.model.dice(p.w, time.Second)
	d.kind, d.k = f.Kind(), uint64(p.turn)
	if e := p.model.protecting(d.entry(f)); e.Fault != nil && e.For > 0 {
		p.add(e.Fault, e.For)
	}
}
