package sim

import (
	"time"

	"distsim/internal/guests"
	"distsim/internal/kernel/hosted"
)

func (k hostedKernel) Recorded() bool { return k.e.w.trace.keep }

func (k hostedKernel) Exists(node uint32) bool {
	id := NodeID(node)
	if id.IsClient() {
		return id.Ordinal() >= 1 && id.Ordinal() <= len(k.e.w.clients)
	}
	return id != 0 && id.Ordinal() <= len(k.e.w.servers)
}

func (k hostedKernel) Peer(node uint32) (m *guests.Machine, up bool) {
	if !k.Exists(node) {
		return nil, false
	}
	return k.e.w.Internals().Guest(node), k.e.w.Up(NodeID(node))
}

func (k hostedKernel) Outlive(s hosted.Survivor) {
	if e := k.e; !e.dead {
		e.m.survivor = &survivor{w: e.w, m: e.m, node: s}
	}
}

// A survivor answers for a machine whose process is down. It implements hosted.Machine.
type survivor struct {
	w     *World
	m     *machine
	node  hosted.Survivor
	ended uint64 // the record of the end of the process, which is the cause of all that it sends
}

// outlive lets the survivor of a machine take over, if it has one and the machine stays up.
func (m *machine) outlive(model CrashModel, record uint64) {
	switch s := m.survivor; {
	case s == nil:
	case model != KeepAll:
		m.survivor = nil
	default:
		s.ended = record
		s.node.TakeOver(s)
	}
}

// receive passes on a message that has just been recorded as missing the process. On a link that
// is held it is lost instead.
func (s *survivor) receive(ev *event) {
	w := s.w
	held := w.net.holds && w.between(w.machine(ev.from), s.m, ev.typ).hold != nil
	if ev.from != s.m.id && ev.harm != damaged && !held {
		s.node.Receive(uint32(ev.from), ev.msg)
	}
}

func (s *survivor) Send(to uint32, message any) {
	w := s.w
	o := &outgoing{msg: message, cause: s.ended, to: NodeID(to), typ: w.types.of(0, message)}
	if w.observed {
		w.observeSend(o, false)
	}
	w.leave(s.m, o)
}

func (s *survivor) After(d time.Duration, f func()) {
	s.w.After(Time(d), func(*World) {
		if s.m.survivor == s {
			f()
		}
	})
}
