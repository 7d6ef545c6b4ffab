package mistakes

import (
	"cmp"
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"

	"distsim/internal/doubt"
	"distsim/internal/self"
	"distsim/sim"
)

// messages is a sim.Observer that looks for a change to a sent message which reaches another node without the network.
// Unlike sim.Config.FreezeCheck, it lets a node change memory that no other one can see any more.
type messages struct {
	*Watch
	sent []*parcel // the latest ones
	work int       // regions and elements that were looked at
}

// A parcel is a region of a sent message.
type parcel struct {
	region
	from, to    sim.NodeID
	asSent, sum uint64
	callers     [8]uintptr
}

const (
	mostParcels   = 32
	mostOfMessage = 16 // parcels
	mostWork      = 50_000
)

func (m *messages) done() bool {
	return m.Frozen != "" || m.work > mostWork || m.goroutines || m.locks && m.crowded
}

// safely calls read. Nodes that take locks may send memory that parallel runs share, so those must be alone.
func (m *messages) safely(read func()) {
	if m.locks {
		m.alone(read)
	} else {
		read()
	}
}

func (*messages) Record(uint64, *sim.Core) {}

func (m *messages) Send(to sim.NodeID, msg sim.Message, _ bool) {
	from := m.World.Stepping()
	if m.done() || to == from {
		return
	}
	var callers [8]uintptr
	runtime.Callers(2, callers[:])
	m.safely(func() { m.note(parcel{from: from, to: to, callers: callers}, msg) })
}

// note keeps the regions of a message.
func (m *messages) note(sent parcel, msg sim.Message) {
	regions := regionsOf(msg, false)
	for _, r := range regions[:min(len(regions), mostOfMessage)] {
		p := sent
		p.region, p.asSent = r, m.digest(r)
		p.sum = p.asSent
		m.sent = append(m.sent, &p)
	}
	m.sent = m.sent[max(0, len(m.sent)-mostParcels):]
}

func (m *messages) digest(r region) uint64 {
	m.work++
	if r.whole {
		m.work += min(r.value.Len(), mostValues)
	}
	return r.digest()
}

// BeginStep looks whether a message arrives with content that it had at none of its sends.
func (m *messages) BeginStep(_ uint64, _ sim.Node, msg sim.Message) bool {
	trigger, _ := m.World.Trigger()
	onLink := func(p *parcel) bool { return p.from == trigger.Peer && p.to == trigger.Node }
	for _, p := range m.sent {
		if m.done() || p.sum == p.asSent || !onLink(p) {
			continue
		}
		sentAgain := slices.ContainsFunc(m.sent, func(q *parcel) bool { return onLink(q) && q.span == p.span && q.asSent == p.sum })
		m.safely(func() {
			if !sentAgain && p.isPartOf(msg) {
				m.prove(p, fmt.Sprintf("it was changed before %v received it", p.to))
			}
		})
	}
	return true
}

// isPartOf is false for a message that Send has not noted in full.
func (p *parcel) isPartOf(msg sim.Message) bool {
	regions := regionsOf(msg, false)
	return len(regions) <= mostOfMessage && slices.ContainsFunc(regions, func(r region) bool { return r.span == p.span })
}

// EndStep looks whether the step has changed a message that another node keeps.
func (m *messages) EndStep(completed bool) {
	for _, p := range m.sent {
		if m.done() {
			return
		}
		before := p.sum
		m.safely(func() { p.sum = cmp.Or(m.digest(p.region), before) })
		if p.sum != before && completed {
			m.alone(func() { m.findKeeper(p) })
		}
	}
}

func (m *messages) findKeeper(p *parcel) {
	changer := m.World.Stepping()
	for _, id := range []sim.NodeID{p.to, p.from} {
		if id == changer {
			continue
		}
		for _, r := range regionsOf(m.World.Node(id), m.locks) {
			m.work++
			if r.covers(p.span) {
				m.prove(p, fmt.Sprintf("%v changed it while %v kept it in %v", changer, id, r.field))
				return
			}
		}
	}
	ops := m.World.PeekHistory()
	for _, op := range ops[max(0, len(ops)-mostParcels):] {
		m.work++
		if slices.ContainsFunc(regionsOf([2]any{op.Input, op.Output}, false), func(r region) bool { return r.covers(p.span) }) {
			m.prove(p, fmt.Sprintf("%v changed it after a client had recorded it in an operation", changer))
			return
		}
	}
}

// prove only doubts a change behind a pointer, which may be that of a cache, or of a field that only one node reads.
func (m *messages) prove(p *parcel, how string) {
	const remedy = `messages are passed by reference, so send and keep copies, or tag a field that is harmless with sim:"shared"`
	if p.pointed {
		m.Doubts.Add(doubt.New(doubt.SharedMessage, remedy, "nodes share %v through a message (%s), and one changes it", p.field, p.place()))
		return
	}
	d := doubt.New(doubt.SharedMessage, remedy, "two nodes share a message: %v sent %v (%s), and %s", p.from, p.field, p.place(), how)
	m.Doubts.Add(d)
	m.Frozen = d.String()
}

// place is the line that sent the message.
func (p *parcel) place() string {
	frames := runtime.CallersFrames(p.callers[:])
	for {
		f, more := frames.Next()
		if !strings.HasPrefix(f.Function, self.Prefix+"sim.") {
			return fmt.Sprintf("%s:%d", path.Base(f.File), f.Line)
		}
		if !more {
			return "after a pause"
		}
	}
}
