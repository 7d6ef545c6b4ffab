package traffic

import (
	"cmp"
	"strings"

	"distsim/internal/guests"
)

// The codes of the messages that can open a connection, other than a version.
const (
	cancelRequest = 1234<<16 | 5678 + iota
	sslRequest
	gssRequest
)

// postgres decodes version 3 of PostgreSQL's protocol.
type postgres struct {
	started     bool // the client's messages begin with their type
	negotiating bool // the server answers with one byte whether it encrypts
	replicating bool

	statements map[string]*statement
	portals    map[string]*portal
	session    session

	round   round
	latest  *exchange // the startup, Query, Execute or FunctionCall
	pending []step
	refusal string // the error since the last ReadyForQuery
	rows    string // of the current result, in this segment
}

// A portal is a statement with values for its parameters.
type portal struct {
	*statement
	arguments string
	values    []string // the same one by one, if it has calls for advisory locks
	formats   []uint32 // of the columns
	completed int      // commands of a Query
}

func noPortal() *portal { return &portal{statement: &statement{}} }

func (x *portal) command() command { return x.commands[x.completed] }

func newPostgres() *postgres {
	return &postgres{statements: map[string]*statement{}, portals: map[string]*portal{}}
}

func (*postgres) name() guests.Protocol { return guests.Postgres }

func beginsPostgres(b []byte) bool {
	r := reader(b)
	size, code := r.uint(4), r.uint(4)
	startup := code>>8 == 3<<8 && strings.Contains(string(r), "user\x00")
	return size >= 8 && size <= maxOpening && (startup || code >= cancelRequest && code <= gssRequest)
}

func (p *postgres) next(t *title, from Side, b []byte) int {
	if from == Server && p.negotiating && b[0] != 'E' {
		p.onEncryption(t, b[0])
		return 1
	}
	header := 5
	if from == Client && !p.started {
		header = 4
	}
	if len(b) < header {
		return incomplete
	}
	r := reader(b[header-4:])
	size := r.int(4) - 4
	if size < 0 || size > 1<<30 || header == 4 && size > maxOpening || header == 5 && (b[0] < '1' || b[0] > 'z') {
		return foreign
	}
	message, ok := arrived(b, header+int(size))
	switch r = message[header:]; {
	case !ok:
		return incomplete
	case header == 4:
		p.onStartup(t, r)
	case b[0] == 'd':
		p.onCopyData(t, from, r)
	case from == Client:
		p.onRequest(t, b[0], r)
	default:
		p.onResponse(t, b[0], r)
	}
	return header + int(size)
}

func (p *postgres) portal(name string) *portal {
	return cmp.Or(p.portals[name], &portal{statement: &statement{text: "FETCH " + name}})
}

func (p *postgres) onCopyData(t *title, from Side, r reader) {
	switch {
	case !p.replicating && from == Client:
		p.sendMore(t, "COPY data "+content(r, maxTitle))
	case !p.replicating:
		t.answer(p.current("EQ").exchange, "COPY data "+content(r, maxTitle))
	case r.uint(1) == 'w':
		r.take(24) // two positions and a time
		t.announce(join("WAL", " ", binaryText(r)))
	default:
		t.push(postgresChore(t, "replication status"))
	}
}
