package traffic

import (
	"slices"
	"strings"
)

// This file has what a server of PostgreSQL sends.

func (p *postgres) onEncryption(t *title, answer byte) {
	name := "encryption accepted"
	if answer == 'N' {
		name = "encryption refused"
	}
	p.negotiating = false
	t.reply(p.current("Q").exchange, postgresChore(t, name))
	p.complete(t, 'Q')
}

func (p *postgres) onResponse(t *title, kind byte, r reader) {
	switch kind {
	case '1':
		p.complete(t, 'P')
	case '2':
		p.complete(t, 'B')
	case '3':
		p.complete(t, 'C')
	case 't':
		p.current("D").parameters = r.list(4)
	case 'T', 'n':
		p.onDescription(t, r)
	case 'D':
		p.onRow(r)
	case 'C':
		p.onComplete(t, r.string())
	case 'I', 's':
		p.onPause(t)
	case 'V':
		s := p.current("F")
		t.answer(s.exchange, r.functionResult(s.portal))
	case 'E':
		p.onError(t, r.notice())
	case 'N':
		p.flush(t)
		t.announce(r.notice().text)
	case 'A':
		r.take(4)
		t.announce("NOTIFY " + word([]byte(r.string())) + " " + word([]byte(r.string())))
	case 'Z':
		p.onReady(t, r.uint(1))
	case 'R':
		t.chore("PostgreSQL", "authentication")
	case 'G', 'H', 'W':
		p.onCopy(t, kind)
	}
}

// current returns the oldest step of some kinds, which the server has reached, or else a stand-in.
func (p *postgres) current(kinds string) step {
	i := slices.IndexFunc(p.pending, func(s step) bool { return strings.IndexByte(kinds, s.kind) >= 0 })
	if i < 0 {
		return step{exchange: &exchange{}, portal: noPortal()}
	}
	p.pending = p.pending[i:]
	return p.pending[0]
}

// complete removes the oldest step of a kind.
func (p *postgres) complete(t *title, kind byte) {
	s := p.current(string(kind))
	if s.kind != kind {
		return
	}
	p.pending = p.pending[1:]
	p.confirm(s)
	if s.ends {
		t.reply(s.exchange, part{Text: "PostgreSQL description"})
	}
}

func (p *postgres) onDescription(t *title, r reader) {
	t.chore("PostgreSQL", "description")
	s := p.current("DQ")
	s.columns = r.columns()
	if s.kind == 'D' {
		p.complete(t, 'D')
	}
}

func (p *postgres) onRow(r reader) {
	s := p.current("EQ")
	p.session.onRow(s.portal, s.number, r)
	if len(p.rows) <= maxTitle {
		p.rows = join(p.rows, ", ", "("+strings.Join(r.values(s.columns, s.formats, word), ", ")+")")
	}
}

func (p *postgres) onComplete(t *title, tag string) {
	s := p.current("EQ")
	t.answer(s.exchange, join(tag, ": ", p.rows))
	p.rows = ""
	p.session.onComplete(p.running(s), tag, s.number)
	if s.kind == 'E' {
		p.complete(t, 'E')
		return
	}
	p.confirm(s)
	s.completed++
}

// running is the command that the server is at. Of one that EXECUTE runs, it only knows whether it may unlock.
func (p *postgres) running(s step) command {
	c := s.command()
	if prepared := p.statements[c.name]; c.verb == executesPrepared && prepared != nil {
		c.unlocks = prepared.commands[0].mayUnlock()
	}
	return c
}

// onPause handles an empty statement, and the end of as many rows as were asked for.
func (p *postgres) onPause(t *title) {
	s := p.current("EQ")
	p.flush(t)
	if p.running(s).unlocks {
		p.session.unlockAll()
	}
	if s.kind != 'E' {
		return
	}
	if !s.answered {
		t.reply(s.exchange, part{Text: "PostgreSQL empty statement"})
	}
	p.complete(t, 'E')
}

// onError refuses the oldest step. If its request is not complete yet, onReady repeats the error as the reply.
func (p *postgres) onError(t *title, e notice) {
	p.flush(t)
	if len(p.pending) == 0 || p.refusal != "" {
		t.announce(e.text)
		return
	}
	s := p.pending[0]
	if s.hasPassword && e.quotesStatement() {
		e.text = hideQuotations(e.text)
	}
	t.say(e.text)
	t.reply(s.exchange, part{Text: e.text, Failed: true})
	p.refusal = printable(e.text)
	p.withdraw()
	if s.kind == 'E' || s.kind == 'Q' {
		p.session.onError(p.running(s), e.code)
	} else {
		p.session.onError(command{}, e.code)
	}
}

// lastOfRound is the index of the step that the next ReadyForQuery answers, or -1. After an error in the extended
// protocol the server skips all until a Sync.
func (p *postgres) lastOfRound() int {
	simple := func(s step) bool { return s.kind == 'Q' || s.kind == 'F' }
	skips := p.refusal != "" && len(p.pending) > 0 && !simple(p.pending[0])
	return slices.IndexFunc(p.pending, func(s step) bool { return s.kind == 'S' || simple(s) && !skips })
}

var transactionStates = map[uint64]string{'T': " in a transaction", 'E': " in a failed transaction"}

func (p *postgres) onReady(t *title, status uint64) {
	ready := postgresChore(t, "ready"+transactionStates[status])
	last, number := p.lastOfRound(), 0
	for i, s := range p.pending[:last+1] {
		number = s.number
		switch {
		case s.answered || s.number == 0:
		case p.refusal != "" && i == 0:
			t.reply(s.exchange, part{Text: p.refusal, Failed: true})
		case p.refusal != "" && i < last:
			t.reply(s.exchange, part{Text: "(skipped)", Failed: true, Housekeeping: s.housekeeping})
		default:
			t.reply(s.exchange, part{Text: ready.Text})
		}
	}
	p.pending, p.refusal = p.pending[last+1:], ""
	t.session = p.session.onReady(status, number)
}

// onCopy handles the start of a COPY from the client, to it, or of replication.
func (p *postgres) onCopy(t *title, kind byte) {
	s, started := p.current("EQ"), postgresChore(t, "COPY")
	p.replicating = kind == 'W'
	if p.replicating {
		t.reply(s.exchange, started)
		return
	}
	t.push(started)
	if kind == 'G' && s.kind == 'E' && len(p.pending) > 1 && p.pending[1].kind == 'S' && !p.pending[1].afterCopy {
		p.pending = slices.Delete(p.pending, 1, 2) // the server ignores a Sync while it waits for the data
	}
}

func (p *postgres) flush(t *title) {
	if p.rows != "" {
		t.answer(p.current("EQ").exchange, "rows: "+p.rows)
	}
	p.rows = ""
}
