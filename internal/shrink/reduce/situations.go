package reduce

import (
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/kernel/role"
	"distsim/sim"
)

// A situation is what a server has just done. It names no node, time or counter, so it can be found again in another run.
type situation struct {
	leads, dirty bool // dirty: it has writes that are not durable
	elected      bool // it has taken the lead in this step
	event        sim.Kind
	name, mark   string // of the step's message or timer, and of its last Env.Reached
}

// A nuance tells the steps of one situation apart. Each member is a set of names, as by bit.
type nuance struct {
	sent          uint64 // the types of messages
	changed, fell uint64 // the fields of the view
	behind        uint64 // the numbers of the view that have been higher on some server
}

// bit stands for a name in a set. Two names may share one, which only makes two nuances equal.
func bit(name string) uint64 {
	h := uint64(0)
	for i := range len(name) {
		h = (h ^ uint64(name[i])) * 0x9e3779b97f4a7c15
	}
	return h >> 58
}

// A step is a situation with its nuance.
type step struct {
	situation
	nuance
}

// A point is a step of a server that has had an effect.
type point struct {
	step
	at           sim.Time
	node, leader sim.NodeID // leader is the latest server that has taken the lead; 0: none has
	send         string     // the type of its last message to another server, if any
	to           sim.NodeID // and its receiver
	lost         bool       // that message
}

// A server is what pointsOf knows about one.
type server struct {
	leads, unsynced bool
	syncs           int       // in progress
	numbers         [64]int64 // of its view, by their bit
}

// show notes the changes of a server's view. highest has the highest numbers of all servers.
func (s *server) show(changed []sim.Field, highest *[64]int64) (n nuance) {
	for _, f := range changed {
		i := bit(f.Name)
		n.changed |= 1 << i
		if f.Int < s.numbers[i] {
			n.fell |= 1 << i
		}
		s.numbers[i], highest[i] = f.Int, max(highest[i], f.Int)
	}
	for i := 0; i < len(highest) && n.changed != 0; i++ {
		if s.numbers[i] < highest[i] {
			n.behind |= 1 << i
		}
	}
	return n
}

// pointsOf lists those of a trace that has its records.
func pointsOf(t *sim.Trace) (all []point) {
	var highest [64]int64
	senders := map[uint64]int{} // the points, by the records of their messages
	servers, leader := map[sim.NodeID]*server{}, sim.NodeID(0)
	idle := false // the last point is a timer that has done nothing so far
	records := t.Records()
	for i := range records {
		r := &records[i]
		if !r.Node.IsServer() {
			continue
		}
		s := servers[r.Node]
		if s == nil {
			s = &server{}
			servers[r.Node] = s
		}
		switch r.Kind {
		case sim.KindBoot, sim.KindTimer, sim.KindDeliver:
			led := s.leads
			if i := slices.IndexFunc(r.Fields, func(f sim.Field) bool { return f.Name == "role" || strings.HasSuffix(f.Name, ".role") }); i >= 0 {
				s.leads = role.Of(r.Fields[i].Text) == role.Leader
			}
			if s.leads && !led {
				leader = r.Node
			}
			if idle {
				all = all[:len(all)-1]
			}
			idle = r.Kind == sim.KindTimer && len(r.Fields) == 0
			all = append(all, point{step{situation{leads: s.leads, elected: s.leads && !led, event: r.Kind, name: t.NameOf(&r.Core)}, s.show(r.Fields, &highest)}, r.At, r.Node, leader, "", 0, false})
		case sim.KindMiss:
			if i, known := senders[r.Cause]; known {
				all[i].lost = true
			}
		case sim.KindWrite:
			s.unsynced = true
		case sim.KindSync:
			s.unsynced, s.syncs = false, s.syncs+1
		case sim.KindSynced:
			s.syncs = max(s.syncs-1, 0)
		case sim.KindCrash:
			s.leads, s.unsynced, s.syncs = false, false, 0
		}
		if last := len(all) - 1; last >= 0 && all[last].node == r.Node && all[last].at == r.At && r.Kind != sim.KindCrash {
			all[last].dirty = s.unsynced || s.syncs > 0
			idle = idle && (r.Kind == sim.KindTimer || r.Kind == sim.KindDraw)
			if r.Kind == sim.KindReached {
				all[last].mark = t.NameOf(&r.Core)
			}
			if r.Kind == sim.KindSend {
				all[last].sent |= 1 << bit(t.NameOf(&r.Core))
				if r.Peer != r.Node && r.Peer.IsServer() {
					all[last].send, all[last].to, all[last].lost = t.NameOf(&r.Core), r.Peer, r.Fate.Gone()
					senders[r.Seq] = last
				}
			}
		}
	}
	return all
}

// A template is a fault with the point at which it has struck.
type template struct {
	faults.Entry
	point
	aimed bool // false: of the point, only the node is known
}

// templateOf finds the last point of a fault's server before the fault.
func templateOf(e faults.Entry, points []point) template {
	m := template{Entry: e, point: point{node: victim(e.Fault)}}
	for _, p := range slices.Backward(points) {
		if p.at <= e.At && p.node == m.node && e.After.Subject == 0 && e.Moment.Of == 0 {
			return template{e, p, true}
		}
	}
	return m
}

// victim is the server that a fault is most about, or 0. That of a partition is on its smallest side.
func victim(f faults.Fault) (id sim.NodeID) {
	if p, ok := f.(faults.Partition); ok && len(p.Groups) > 0 {
		f = faults.Pause{Target: faults.On(slices.MinFunc(p.Groups, func(a, b []sim.NodeID) int { return len(a) - len(b) })...)}
	}
	faults.Rename(f, func(x sim.NodeID) sim.NodeID {
		if id == 0 && x.IsServer() {
			id = x
		}
		return x
	})
	return id
}
