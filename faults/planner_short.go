package faults

import (
	"cmp"
	"slices"
	"time"

	"distsim/internal/plan/schedule"
	"distsim/sim"
)

// A short run of guests has one to three blows while the clients are busy, and perhaps one skewed clock. Each blow is a
// stage of a script that is played once. A failure of such a run hardly needs shrinking.

// A blow is one aimed fault of a short run, or a stall of disks with the crash that ends it.
type blow struct {
	weight  int
	allowed func(Model) bool
	moment  func(*script) bool           // at which it strikes
	strike  func(*script, time.Duration) // for a stage of that length
}

// lostReply often comes first, since the client's retry then meets the servers after the other faults.
func lostReply() blow {
	return blow{1, func(m Model) bool { return m.Allows("hold") }, (*script).isWriting, (*script).holdReplies}
}

func blows() []blow {
	cuts := func(m Model) bool { return m.Allows("partition") && m.Servers > 1 }
	crashes := func(m Model) bool { return m.mayStop("crash") }
	pauses := func(m Model) bool { return m.mayStop("pause") }
	stalls := func(m Model) bool { return crashes(m) && m.Allows("disk_stall") }
	reorders := func(m Model) bool { return m.Allows("reorder") && m.Window > 0 }
	return []blow{
		lostReply(),
		{2, cuts, (*script).hasJustWritten, (*script).isolateTarget},
		{1, cuts, (*script).isWriting, (*script).isolateTarget},
		{2, cuts, (*script).hasJustWritten, (*script).isolateOther},
		{4, crashes, (*script).hasJustWritten, (*script).restartServers},
		{1, crashes, (*script).isWriting, (*script).restartServers},
		{1, crashes, (*script).hasJustWritten, (*script).crashTarget},
		{1, crashes, (*script).isWriting, (*script).crashTarget},
		{1, crashes, (*script).hasJustWritten, (*script).restartOther},
		{2, pauses, (*script).isWriting, (*script).pauseTarget},
		{2, stalls, (*script).hasJustWritten, (*script).stallAndRestart},
		{1, reorders, (*script).hasJustWritten, (*script).reorderLinks},
	}
}

// useShortRun gives a style the script of a short run.
func (st *style) useShortRun(m Model) {
	st.theme, st.ownSkew, st.once = string(schedule.ShortRun), true, true
	chosen := st.drawBlows(m)
	momentOf := func(i int) func(*script) bool {
		if i < len(chosen) {
			return chosen[i].moment
		}
		return func(*script) bool { return true }
	}
	st.stages = []stage{func(p *script) {
		p.skewOneClock()
		p.untilMoment(time.Duration(p.rand.below64(int64(p.model.Busy/2)+1)), momentOf(0))
	}}
	for i, b := range chosen {
		st.stages = append(st.stages, func(p *script) {
			for _, f := range p.lasting {
				p.keep(f)
			}
			length := p.length(p.timeout()/2, 2*p.timeout())
			b.strike(p, length)
			p.untilMoment(length, momentOf(i+1))
		})
	}
}

// drawBlows returns none if the model allows none.
func (st *style) drawBlows(m Model) (chosen []blow) {
	var weighted []blow
	for _, b := range blows() {
		if b.allowed(m) {
			weighted = append(weighted, slices.Repeat([]blow{b}, b.weight)...)
		}
	}
	if len(weighted) == 0 {
		return nil
	}
	for range oneOf(&st.rand, 1, 2, 2, 3, 3) {
		chosen = append(chosen, oneOf(&st.rand, weighted...))
	}
	if len(chosen) > 1 && lostReply().allowed(m) && st.rand.chance(40) {
		chosen[0] = lostReply()
	}
	return chosen
}

// untilMoment ends the stage at the first fitting moment after some time, or a little later without one.
func (p *script) untilMoment(least time.Duration, moment func(*script) bool) {
	from := p.at + sim.Time(least)
	p.until(least+p.timeout(), func() bool { return p.w.Now() >= from && moment(p) })
}

// isWriting reports whether a server has synced at this instant, while a client waits.
func (p *script) isWriting() bool { return p.cluster.syncedAt == p.w.Now() && len(p.cluster.open) > 0 }

// skewOneClock does so in half of the runs, until their end.
func (p *script) skewOneClock() {
	skews := p.model.skewOf([]sim.NodeID{oneOf(&p.rand, p.w.Servers()...)}, oneOf[int64](&p.rand, -1, 1))
	if len(skews) == 0 || p.rand.chance(50) {
		return
	}
	if f := oneOf(&p.rand, skews...); p.model.alone(Entry{Fault: f}) == nil {
		p.plan(f, forGood)
	}
}

// target is the leader, or any server if none is known.
func (p *script) target() sim.NodeID {
	return cmp.Or(p.cluster.leader(p.present()), oneOf(&p.rand, p.w.Servers()...))
}

// other is a server besides the target, if there is one.
func (p *script) other() sim.NodeID {
	target := p.target()
	if rest := without(p.present(), []sim.NodeID{target}); len(rest) > 0 {
		return oneOf(&p.rand, rest...)
	}
	return target
}

// keepPerhapsLonger has a fault in force during this stage and, with a chance in percent, during all later ones.
func (p *script) keepPerhapsLonger(f Fault, chance int) (lasts bool) {
	p.keep(f)
	if lasts = p.rand.chance(chance); lasts {
		p.lasting = append(p.lasting, f)
	}
	return lasts
}

// holdReplies holds those to the client that has asked last.
func (p *script) holdReplies(time.Duration) {
	clients := p.working()
	if open := p.cluster.open; len(open) > 0 {
		clients = []sim.NodeID{sim.Client(p.w.PeekHistory()[open[len(open)-1]].ID.Client)}
	}
	if len(clients) > 0 {
		p.keepPerhapsLonger(Hold{Scope{Target: On(p.w.Servers()...), Way: Out, Peers: []sim.NodeID{oneOf(&p.rand, clients...)}}}, 85)
	}
}

func (p *script) isolateTarget(time.Duration) { p.isolate(p.target()) }

func (p *script) isolateOther(time.Duration) { p.isolate(p.other()) }

// isolate cuts a server off from the others. Clients reach both sides.
func (p *script) isolate(id sim.NodeID) {
	one := []sim.NodeID{id}
	if p.keepPerhapsLonger(Partition{Groups: [][]sim.NodeID{one, without(p.w.Servers(), one)}}, 30) {
		p.away = append(p.away, id)
	}
}

func (p *script) restartServers(time.Duration) { p.reboot(p.w.Servers()) }

func (p *script) restartOther(time.Duration) { p.reboot([]sim.NodeID{p.other()}) }

// crashTarget keeps it down for the whole stage.
func (p *script) crashTarget(length time.Duration) {
	e := p.restartEntry(p.target())
	e.For = max(length, p.model.MinDowntime)
	p.todo = append(p.todo, action{timed: &e, free: true})
}

func (p *script) pauseTarget(time.Duration) {
	target := On(p.target())
	if p.model.Allows("freeze") && p.rand.chance(50) {
		p.keep(Freeze{Target: target})
		return
	}
	p.keep(Pause{Target: target})
}

// stallAndRestart cuts the power of servers that have answered for a while without completing a sync.
func (p *script) stallAndRestart(length time.Duration) {
	target := []sim.NodeID{p.target()}
	victims := without(p.w.Servers(), target)
	if len(victims) == 0 || p.rand.chance(30) {
		victims = target
	}
	e := p.restartEntry(victims...)
	stall := length / 2
	p.then(0, Entry{Fault: DiskStall{Storage{Target: p.stoppable(victims)}}, For: stall + e.For/2 + 2*time.Duration(tick)})
	p.todo = append(p.todo, action{timed: &e, wait: sim.Time(stall), free: true})
}

// reorderLinks lets the packets of one server's connections overtake each other.
func (p *script) reorderLinks(time.Duration) {
	p.keepPerhapsLonger(Reorder{PPM: million / 2, Window: min(p.timeout()/4, p.model.Window), Scope: Scope{Target: On(p.other())}}, 50)
}
