package reenact

import (
	"slices"

	"distsim/internal/plan/rounds"
	"distsim/internal/plan/schedule"
	"distsim/sim"
)

// A walk is a random schedule that is chosen while it runs. It is a series of short epochs, in each of which some nodes or
// links are out of reach. Their messages are lost or arrive much later, and their timers wait.
type walk struct {
	*player
	name      schedule.Schedules
	essential []string // types of messages; nil: all are
	style     walkStyle

	serverCount int // at the start

	queue  []int32 // messages that have not had their turn
	parked []int32 // messages that arrive late, or again
	queued int     // the first message that is in neither yet

	left    int // of the epoch's length
	began   int // the first message of the epoch
	away    []sim.NodeID
	cut     [2]sim.NodeID // the ends of a link
	stalled *node         // whose syncs do not end
	leader  *node         // the server that has sent the latest broadcast
	echoes  bool          // see returnToAbsent
	asked   bool          // it gets the clients' requests next

	isComeback bool
	hub        *node      // if set, only its links to servers carry messages
	deaf       sim.NodeID // no message reaches it
	answered   *node      // the latest server that has broadcast because of a peer's message
}

// messageWeight is how many other steps a message of the protocol counts as, so that polling does not use up an epoch.
const messageWeight = 4

// healthyEnd is the number of messages in which clients can see what has gone wrong.
const healthyEnd = 40

// play runs the walk. Like a fault phase, it ends when the clients are done.
func (w *walk) play() {
	if len(w.out) == 0 || w.serverCount < 2 {
		return
	}
	w.queue, w.parked, w.queued = w.queue[:0], w.parked[:0], 1
	w.stalled, w.leader, w.asked = nil, nil, false
	w.style, w.hub, w.deaf = walkStyle{}, nil, 0
	if w.isComeback {
		w.playComeback()
		return
	}
	w.style = w.Random.walkStyle(w.name)
	if !w.Model.Rounds.Peers { // clients run the protocol, and an operation that times out takes the place of a deposed leader
		w.style.thin, w.style.asleep = w.Random.pick(30, 50, 65), w.Random.pick(30, 60)
		w.style.anyTimer = w.Random.pick(40, 100)
	}
	hasWork := !w.World.ClientsDone()
	idle := func() bool { return hasWork && w.World.ClientsDone() }
	for left := w.style.length * messageWeight; left > 0 && !w.over() && !idle() && !rounds.IsCostlyToCheck(w.World); {
		w.beginEpoch()
		left -= w.take(messageWeight * (1 + w.Random.Intn(w.style.epoch)))
		if w.Random.chance(w.style.echo) {
			left -= w.returnToAbsent()
		}
	}
	w.endHealthy()
}

func (w *walk) endHealthy() {
	w.style, w.hub = walkStyle{}, nil
	w.beginEpoch()
	w.take(healthyEnd * messageWeight)
}

// returnToAbsent prolongs an epoch for the clients that have slept through it. Their requests to a server that is away come
// with an echo. It returns the weight of its steps.
func (w *walk) returnToAbsent() int {
	const length = 8 * messageWeight
	w.away = slices.DeleteFunc(w.away, sim.NodeID.IsClient)
	w.echoes = true
	return w.take(length)
}

func (w *walk) servers() []node { return w.all[:w.serverCount] }
func (w *walk) clients() []node { return w.all[w.serverCount:] }

func (w *walk) anyOf(nodes []node) *node { return &nodes[w.Random.Intn(len(nodes))] }

func (w *walk) isAway(id sim.NodeID) bool { return slices.Contains(w.away, id) }

// victim is a server for a fault.
func (w *walk) victim() *node {
	if w.leader != nil && w.Random.chance(w.style.ofLeader) {
		return w.leader
	}
	return w.anyOf(w.servers())
}

func (w *walk) beginEpoch() {
	r, s, servers := &w.Random, &w.style, w.servers()
	if r.chance(s.reboots) {
		w.reboot()
	}
	if n := w.stalled; n != nil && n.hold {
		w.run(&Step{Kind: SyncEnd, Node: n.ID, ID: None})
	}
	w.away, w.cut, w.stalled = w.away[:0], [2]sim.NodeID{}, nil
	w.began, w.echoes = len(w.messages), false
	if r.chance(s.absence) {
		w.away = append(w.away, w.victim().ID)
		for range r.Intn(max(1, (len(servers)-1)/2)) {
			w.away = append(w.away, w.anyOf(servers).ID)
		}
	}
	for i := range w.clients() {
		if r.chance(s.asleep) {
			w.away = append(w.away, w.clients()[i].ID)
		}
	}
	if r.chance(s.link) {
		a := r.Intn(len(servers))
		b := (a + 1 + r.Intn(len(servers)-1)) % len(servers)
		w.cut = [2]sim.NodeID{servers[a].ID, servers[b].ID}
	}
	if r.chance(s.stall) && w.sync.most > w.sync.healthy {
		w.stalled = w.anyOf(servers)
	}
}

// reboot crashes a server, and restarts it as soon as it may. It prefers one with unfinished syncs, and the first crash model.
func (w *walk) reboot() {
	n := w.stalled
	if n == nil {
		n = w.victim()
	}
	models := w.Model.CrashModels
	model := models[w.Random.Intn(len(models))]
	if w.Random.OneIn(2) || model == sim.KeepSectors { // only the files of guests have sectors
		model = models[0]
	}
	w.run(&Step{Kind: Crash, Node: n.ID, Model: model, ID: None})
	w.run(&Step{Kind: Boot, Node: n.ID, ID: None})
}

// take takes the steps of an epoch, and returns their weight.
func (w *walk) take(length int) (taken int) {
	for w.left = length; w.left > 0 && !w.over(); {
		w.takeStep()
		weight := 1
		if s := &w.out[len(w.out)-1]; s.Kind == Deliver && w.isOfProtocol(s.From, s.Node) {
			weight = messageWeight
		}
		taken += weight
		w.left -= weight
		w.enqueue()
	}
	return taken
}

func (w *walk) takeStep() {
	w.enqueue()
	switch r := &w.Random; {
	case w.asked && w.repeatRequests():
	case r.chance(w.style.release) && w.deliverParked():
	case !r.chance(w.style.early) && w.deliverQueued():
	default:
		w.timeOut()
	}
}

// ticks bounds the timers that fire until a message leaves. A protocol that counts ticks needs many.
const ticks = 40

// timeOutAt fires the timers of one node until a message leaves it.
func (w *walk) timeOutAt(n *node) {
	isFromNode := func(m message) bool { return m.From == uint32(n.ID) && m.To != m.From }
	for i, before := 0, len(w.messages); i < ticks && !slices.ContainsFunc(w.messages[before:], isFromNode) && !w.over(); i++ {
		if !w.wake(n) {
			return
		}
	}
}

// timeOut fires timers until a message leaves.
func (w *walk) timeOut() {
	chosen := w.anyOf(w.all)
	keeps := w.Random.chance(w.style.anyTimer) && !w.isAway(chosen.ID)
	for i, before := 0, len(w.messages); i < ticks && len(w.messages) == before && !w.over(); i++ {
		if !keeps || chosen.due == sim.Never {
			chosen, keeps = w.soonestPresent(), false
		}
		if !w.wake(chosen) {
			return
		}
	}
}

// soonestPresent is the node within reach whose timer is due first.
func (w *walk) soonestPresent() (first *node) {
	for i := range w.all {
		if n := &w.all[i]; (first == nil || n.due < first.due) && !w.isAway(n.ID) {
			first = n
		}
	}
	return first
}
