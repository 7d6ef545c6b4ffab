package traffic

import (
	"slices"
	"strconv"

	"distsim/internal/guests"
)

// This file has what a client of PostgreSQL sends.

// maxSteps is enough for a batch of 4,000 statements, each with Parse, Bind, Describe and Execute.
const maxSteps = 1 << 14

// A step is a message that waits for the server.
type step struct {
	kind      byte // its type; the messages that open a connection count as a Query
	ends      bool // its completion answers its request, since a Flush follows
	afterCopy bool // it is a Sync that follows the end of a COPY
	changes   []change
	*exchange
	*portal
}

// A round is what the client has sent since its latest request.
type round struct {
	exchange *exchange // of its steps; nil if there are none
	text     string
	prepares bool      // it has more than Close
	executed *exchange // the latest Execute since a Sync
	copied   bool      // it has ended a COPY
}

func (p *postgres) onStartup(t *title, r reader) {
	name := "encryption request"
	switch r.uint(4) {
	case cancelRequest:
		t.say("cancel request")
		t.push(part{Text: "cancel request"})
		return
	case sslRequest, gssRequest:
		p.negotiating = true
	default:
		name = join("startup", " ", r.settings())
		p.started = true
	}
	p.latest = &exchange{housekeeping: true}
	t.request(p.latest, postgresChore(t, name))
	p.expect(t, step{kind: 'Q', exchange: p.latest, portal: noPortal()})
}

// postgresChore notes housekeeping in the title, and returns it as a part.
func postgresChore(t *title, name string) part {
	t.chore("PostgreSQL", name)
	return part{Text: "PostgreSQL " + name, Housekeeping: true}
}

func (p *postgres) onRequest(t *title, kind byte, r reader) {
	switch kind {
	case 'Q':
		p.execute(t, kind, &portal{statement: newStatement(r.string())})
	case 'P':
		p.onParse(t, r)
	case 'B':
		p.onBind(t, r)
	case 'D':
		p.onDescribe(t, r)
	case 'E':
		p.execute(t, kind, p.portal(r.name()))
	case 'F':
		p.execute(t, kind, r.functionCall())
	case 'S':
		p.onSync(t)
	case 'H':
		p.onFlush(t)
	case 'C':
		p.onClose(t, r)
	case 'f':
		p.sendMore(t, "COPY failed: "+r.string())
		p.endCopy()
	case 'c':
		p.endCopy()
	case 'p':
		t.request(p.latest, postgresChore(t, "authentication"))
	case 'X':
		t.push(postgresChore(t, "Terminate"))
	}
}

func (p *postgres) onParse(t *title, r reader) {
	name := r.name()
	s := newStatement(r.string())
	s.parameters = r.list(4)
	changes := p.propose(t, change{name: name, statement: s})
	p.prepare(t, step{kind: 'P', portal: &portal{statement: s}, changes: changes}, "Parse ("+s.text+")")
}

func (p *postgres) onBind(t *title, r reader) {
	name := r.name()
	x := &portal{statement: p.statement(r.name())}
	values := r.values(x.parameters, r.list(2), quoted)
	for i, value := range values {
		if x.passwordInParameter {
			value = hidden
		}
		x.arguments = join(x.arguments, ", ", "$"+strconv.Itoa(i+1)+"="+value)
	}
	if x.command().calls != nil {
		x.values = values
	}
	x.formats = r.list(2)
	remember(p.portals, name, x)
	p.prepare(t, step{kind: 'B', portal: x}, "Bind ("+withDetails(x.text, x.arguments)+")")
}

func (p *postgres) onDescribe(t *title, r reader) {
	s := step{kind: 'D'}
	if r.uint(1) == 'S' {
		s.portal = &portal{statement: p.statement(r.name())}
	} else {
		s.portal = p.portal(r.name())
	}
	p.prepare(t, s, "Describe")
}

func (p *postgres) onClose(t *title, r reader) {
	s := step{kind: 'C', portal: noPortal()}
	if r.uint(1) == 'S' {
		s.changes = p.propose(t, change{name: r.name()})
	}
	p.prepare(t, s, "Close")
}

// prepare adds a step that belongs to the next request.
func (p *postgres) prepare(t *title, s step, name string) {
	t.chore("PostgreSQL", name)
	s.exchange = p.round.request()
	p.round.text = join(p.round.text, ", ", name)
	p.round.prepares = p.round.prepares || s.kind != 'C'
	p.expect(t, s)
}

func (r *round) request() *exchange {
	if r.exchange == nil {
		r.exchange = &exchange{housekeeping: true}
	}
	return r.exchange
}

func (p *postgres) execute(t *title, kind byte, x *portal) {
	p.latest = p.round.request()
	p.latest.housekeeping = x.text == ""
	if p.latest.housekeeping {
		t.request(p.latest, postgresChore(t, "ping"))
	} else {
		text := withDetails(x.text, x.arguments)
		t.say(text)
		t.request(p.latest, part{Text: text, Lock: x.wantedLock()})
	}
	p.round = round{}
	if kind == 'E' {
		p.round.executed = p.latest
	}
	p.expect(t, step{kind: kind, exchange: p.latest, portal: x, changes: p.propose(t, x.changes...)})
}

// wantedLock is the first advisory lock that a statement asks for.
func (x *portal) wantedLock() guests.Lock {
	for _, call := range x.command().calls {
		if !call.unlocks {
			return guests.Lock{Key: call.key(x.values), Shared: call.shared}
		}
	}
	return guests.Lock{}
}

// sendMore adds to the latest request.
func (p *postgres) sendMore(t *title, text string) {
	t.say(text)
	t.request(p.latest, part{Text: text})
}

// onSync counts a Sync to the Execute before it, whose implicit transaction it commits.
func (p *postgres) onSync(t *title) {
	t.chore("PostgreSQL", "Sync")
	x := p.round.executed
	if x == nil || p.round.prepares {
		x = p.round.request()
		t.request(x, part{Text: "PostgreSQL " + join(p.round.text, ", ", "Sync")})
	}
	p.expect(t, step{kind: 'S', exchange: x, portal: noPortal(), afterCopy: p.round.copied})
	p.round = round{}
}

// onFlush makes a request of the steps before it, since the client may wait for them.
func (p *postgres) onFlush(t *title) {
	if n := len(p.pending); p.round.prepares && n > 0 && p.pending[n-1].exchange == p.round.exchange {
		p.pending[n-1].ends = true
		t.request(p.round.exchange, part{Text: "PostgreSQL " + p.round.text})
		p.round = round{executed: p.round.executed}
	}
}

// endCopy lets the next Sync belong to a COPY that an Execute has begun.
func (p *postgres) endCopy() {
	p.round.copied = true
	if slices.ContainsFunc(p.pending, func(s step) bool { return s.kind == 'E' && s.exchange == p.latest }) {
		p.round.executed = p.latest
	}
}

// expect queues a step. After an overflow the queue only serves titles, with the types of columns.
func (p *postgres) expect(t *title, s step) {
	if len(p.pending) == maxSteps {
		t.untracked = true
		p.pending = append(p.pending, s)
		for i := range p.pending {
			p.pending[i].changes = p.propose(t, p.pending[i].changes...)
		}
		p.pending = slices.Clone(p.pending[:maxEntries])
	}
	if !t.untracked || len(p.pending) < maxEntries {
		p.pending = append(p.pending, s)
	}
}
