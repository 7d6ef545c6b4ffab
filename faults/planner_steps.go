package faults

import (
	"math"
	"slices"

	"distsim/internal/guests/guesttrace"
	"distsim/sim"
)

// stepCounter watches the servers for the scenes planner. It says when a scene is over, and knows what
// any protocol shows without a view: its message types, and which server is the busiest.
type stepCounter struct {
	w     *sim.World
	style *style
	left  int        // of the scene, in tenths of a step
	last  sim.NodeID // who took the latest step
	scale int        // of the length of scenes

	seen      [256]uint8     // by kind of step: how often in this scene
	received  [16]sim.NodeID // the servers that received the latest messages
	messages  int
	peersTalk bool    // some came from another server
	types     []int32 // of the messages that servers have received, as indexes of the trace's names

	// A run with patterns lets so many steps pass, and then waits for a cue.
	pattern *pattern   // that is played next
	cue     sim.NodeID // whose step was its cue; 0: none yet
	kinds   [256]uint8 // by kind of step: how often in this run
	syncs   sim.PerNode[uint64]

	serving  sim.NodeID // received the latest message of a client
	replaced sim.NodeID // if set, the next cue is a rare step of another server, which may be taking over
}

// A timer counts as a tenth of a message, or a protocol that ticks would use up its scenes while idle.
const (
	messageCost = 10
	timerCost   = 1
)

// guestScale lengthens the scenes of guests. A program sends more packets than a protocol has messages, and
// must connect again after a restart: in scenes of the usual length it would hardly ever complete an operation.
const guestScale = 4

func newStepCounter(w *sim.World, st *style) *stepCounter {
	opening := stream{seed: w.Seed(), name: "opening"} // of the world: an excerpt begins at another step in each
	c := &stepCounter{w: w, style: st, scale: 1}
	if !w.Internals().Evidence().Messages {
		c.scale = guestScale
	}
	c.left = c.scale * messageCost * opening.below(st.steps)
	if st.dense != nil {
		c.left = 1
	}
	if st.patterns != nil {
		c.left, c.pattern = 1+messageCost*opening.below(st.steps), st.patterns[0]
	}
	return c
}

func (c *stepCounter) countsPackets() bool { return c.scale > 1 }

func (c *stepCounter) newScene() {
	if c.style.dense != nil { // until a pattern has chosen an occasion
		c.left = 1
		return
	}
	if c.style.isStaged() {
		c.left = math.MaxInt
		return
	}
	if st := c.style; st.patterns != nil {
		c.left, c.cue, c.pattern = messageCost*int(st.rand.spread(1, int64(st.steps))), 0, oneOf(&st.rand, st.patterns...)
		return
	}
	if st := c.style; st.rounds != nil { // long enough for an election and a write
		c.left = messageCost * (2 + st.rand.below(st.steps))
		return
	}
	c.left = c.scale * messageCost * int(c.style.rand.spread(2, int64(c.style.steps)))
	clear(c.seen[:])
}

// observe counts the step that a node has just taken.
func (c *stepCounter) observe(w *sim.World, id sim.NodeID) {
	if id == 0 || c.left <= 0 || !id.IsServer() && c.pattern == nil {
		return
	}
	trigger, seq := w.Trigger()
	if c.countsPackets() && trigger.Kind == sim.KindDeliver && trigger.Peer != id && guesttrace.Noise(w.Trace(), &sim.Record{Core: trigger}) {
		return // a handshake or an acknowledgement
	}
	counted := id.IsServer() && c.count(id, trigger)
	switch effects := w.Trace().Len - seq; {
	case c.style.dense != nil:
		c.left = 1
	case c.pattern != nil:
		c.awaitCue(id, trigger, effects)
	case counted && c.style.cues > 0 && c.isCue(trigger.Type, effects):
		c.left = 0
	}
}

// count takes a server's step from what is left of the scene, and reports whether it was one.
func (c *stepCounter) count(id sim.NodeID, trigger sim.Core) bool {
	switch {
	case trigger.Kind == sim.KindTimer, trigger.Kind == sim.KindDeliver && trigger.Peer == id:
		c.left -= timerCost
	case trigger.Kind == sim.KindDeliver:
		c.left -= messageCost
		c.received[c.messages%len(c.received)] = id
		c.messages++
		c.peersTalk = c.peersTalk || trigger.Peer.IsServer()
		if trigger.Peer.IsClient() {
			c.serving = id
		}
		if !slices.Contains(c.types, trigger.Type) {
			c.types = append(c.types, trigger.Type)
		}
	default:
		return false
	}
	c.last = id
	return true
}

// commonStep is how many steps of a kind make it as unlikely a cue as any.
const commonStep = 8

// awaitCue keeps a scene going until a step is the cue for its pattern. The rarer its kind, the likelier that is. Steps
// are of one kind if they have the same node, trigger and number of records, so a sync or a log line makes another kind.
func (c *stepCounter) awaitCue(id sim.NodeID, trigger sim.Core, effects uint64) {
	due := c.left <= 1
	c.left = max(c.left, 1)
	if effects == 0 || trigger.Kind != sim.KindDeliver && trigger.Kind != sim.KindTimer && trigger.Kind != sim.KindBoot {
		return
	}
	seen := &c.kinds[uint8(uint64(id)*61+uint64(id>>24)*5+uint64(trigger.Type)*17+min(effects, 16))]
	*seen = min(*seen+1, commonStep)
	odds, before, syncs := int(*seen), *c.syncs.Of(id), c.w.Syncs(id)
	switch *c.syncs.Of(id) = syncs; {
	case c.pattern.follows == clientStep && trigger.Kind != sim.KindDeliver:
		odds *= 4
	case c.pattern.follows != serverSync:
	case syncs > before:
		odds = min(odds, 2)
	case syncs > 0:
		odds *= 3
	}
	if c.replaced != 0 {
		if id.IsServer() && id != c.replaced && *seen < commonStep {
			c.left, c.cue = 0, 0
		}
	} else if due && id.IsClient() == (c.pattern.follows == clientStep) && c.style.rand.below(odds) == 0 {
		c.left, c.cue = 0, id
	}
}

// isCue reports whether a step ends the scene early. The fewer steps of its kind the scene has had, the
// likelier that is. Steps are of one kind if they have the same trigger and as many effects.
func (c *stepCounter) isCue(trigger int32, effects uint64) bool {
	seen := &c.seen[uint8(uint64(trigger)*8+min(effects, 7))]
	*seen = min(*seen+1, 16)
	return *seen < 16 && c.style.rand.below(100*c.scale*int(*seen)*int(*seen)) < c.style.cues
}

// leader is the server whose view says that it leads. Failing that, it is the one that has received
// most of the latest messages, as a leader does. It is 0 before any message.
func (c *stepCounter) leader(s *arena) sim.NodeID {
	if id := leader(c.w, s.up(c.w.Servers())); id != 0 {
		return id
	}
	var busiest sim.NodeID
	most := 0
	for _, id := range c.received {
		n := 0
		for _, other := range c.received {
			if other == id {
				n++
			}
		}
		if id != 0 && n > most {
			busiest, most = id, n
		}
	}
	return busiest
}

// clientsCoordinate reports whether operations complete although the servers never talk to each other, as
// in quorum protocols that the clients run.
func (c *stepCounter) clientsCoordinate() bool {
	return !c.peersTalk && c.w.ServerCount() > 1 && slices.ContainsFunc(workload(c.w), func(id sim.NodeID) bool { return c.w.Answers(id) > 0 })
}

// messageType draws one of the types that servers have received, a rare one as often as a common
// one; "" if there is none yet.
func (c *stepCounter) messageType() string {
	if len(c.types) == 0 {
		return ""
	}
	return c.w.Trace().Names[oneOf(&c.style.rand, c.types...)].Name
}
