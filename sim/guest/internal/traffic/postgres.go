package traffic

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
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
	pending    []request
	rows       string // of the current result, in this segment
}

type statement struct {
	text                string
	parameters, columns []uint32 // their types
}

// A portal is a statement with values for its parameters.
type portal struct {
	*statement
	arguments string
	formats   []uint32 // of the columns
}

// A request waits for its answer. It is a Query, Describe, Execute or Sync.
type request struct {
	kind byte
	*portal
}

func newPostgres() *postgres {
	return &postgres{statements: map[string]*statement{}, portals: map[string]*portal{}}
}

func beginsPostgres(b []byte) bool {
	r := reader(b)
	size, code := r.uint(4), r.uint(4)
	startup := code>>8 == 3<<8 && strings.Contains(string(r), "user\x00")
	return size >= 8 && size <= maxOpening && (startup || code >= cancelRequest && code <= gssRequest)
}

func (p *postgres) next(t *title, from Side, b []byte) int {
	if from == Server && p.negotiating && b[0] != 'E' {
		p.negotiating = false
		t.chore("PostgreSQL", encryption(b[0]))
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
		p.onCopyData(t, r)
	case from == Client:
		p.onRequest(t, b[0], r)
	default:
		p.onResponse(t, b[0], r)
	}
	return header + int(size)
}

func encryption(answer byte) string {
	if answer == 'N' {
		return "encryption refused"
	}
	return "encryption accepted"
}

func (p *postgres) onStartup(t *title, r reader) {
	switch r.uint(4) {
	case cancelRequest:
		t.say("cancel request")
	case sslRequest, gssRequest:
		p.negotiating = true
		t.chore("PostgreSQL", "encryption request")
	default:
		t.chore("PostgreSQL", join("startup", " ", r.settings()))
		p.started = true
		p.expect('S', nil)
	}
}

func (p *postgres) onRequest(t *title, kind byte, r reader) {
	switch kind {
	case 'Q':
		p.execute(t, kind, &portal{statement: &statement{text: sql(r.string())}})
	case 'P':
		name := r.name()
		s := &statement{text: sql(r.string()), parameters: r.list(4)}
		remember(p.statements, name, s)
		t.chore("PostgreSQL", "Parse ("+s.text+")")
	case 'B':
		x := p.onBind(r)
		t.chore("PostgreSQL", "Bind ("+withDetails(x.text, x.arguments)+")")
	case 'D':
		if r.uint(1) == 'S' {
			p.expect(kind, &portal{statement: p.statement(r.name())})
		} else {
			p.expect(kind, p.portal(r.name()))
		}
		t.chore("PostgreSQL", "Describe")
	case 'E':
		p.execute(t, kind, p.portal(r.name()))
	case 'S':
		p.expect(kind, nil)
		t.chore("PostgreSQL", "Sync")
	case 'C':
		if r.uint(1) == 'S' {
			delete(p.statements, r.name())
		}
		t.chore("PostgreSQL", "Close")
	case 'f':
		t.say("COPY failed: " + r.string())
	case 'p':
		t.chore("PostgreSQL", "authentication")
	case 'X':
		t.chore("PostgreSQL", "Terminate")
	}
}

// statement stands in for one that it does not know: SQL can prepare them too.
func (p *postgres) statement(name string) *statement {
	return cmp.Or(p.statements[name], &statement{text: "EXECUTE " + name})
}

func (p *postgres) portal(name string) *portal {
	return cmp.Or(p.portals[name], &portal{statement: &statement{text: "FETCH " + name}})
}

func (p *postgres) onBind(r reader) *portal {
	name := r.name()
	x := &portal{statement: p.statement(r.name())}
	for i, value := range r.values(x.parameters, r.list(2), quoted) {
		x.arguments = join(x.arguments, ", ", "$"+strconv.Itoa(i+1)+"="+value)
	}
	x.formats = r.list(2)
	remember(p.portals, name, x)
	return x
}

func (p *postgres) execute(t *title, kind byte, x *portal) {
	if p.expect(kind, x); x.text == "" {
		t.chore("PostgreSQL", "ping")
		return
	}
	t.say(withDetails(x.text, x.arguments))
}

func (p *postgres) expect(kind byte, x *portal) {
	if len(p.pending) < maxEntries {
		p.pending = append(p.pending, request{kind, x})
	}
}

// answered returns the portal that a result is about. The result ends a request of the given kind.
func (p *postgres) answered(ends byte) *portal {
	for len(p.pending) > 0 && p.pending[0].kind == 'S' { // the server ignores it during COPY
		p.pending = p.pending[1:]
	}
	if len(p.pending) == 0 {
		return &portal{statement: &statement{}}
	}
	first := p.pending[0]
	if first.kind == ends {
		p.pending = p.pending[1:]
	}
	return first.portal
}

var transactionStates = map[uint64]string{'T': " in a transaction", 'E': " in a failed transaction"}

func (p *postgres) onResponse(t *title, kind byte, r reader) {
	switch kind {
	case 't':
		p.answered(0).parameters = r.list(4)
	case 'T', 'n':
		p.answered('D').columns = r.columns()
		t.chore("PostgreSQL", "description")
	case 'D':
		if x := p.answered(0); len(p.rows) <= maxTitle {
			p.rows = join(p.rows, ", ", "("+strings.Join(r.values(x.columns, x.formats, word), ", ")+")")
		}
	case 'C':
		p.answered('E')
		t.say(join(r.string(), ": ", p.rows))
		p.rows = ""
	case 'I', 's': // an empty statement, or as many rows as were asked for
		p.answered('E')
		p.flush(t)
	case 'E', 'N':
		p.flush(t)
		t.say(r.notice())
	case 'A':
		r.take(4)
		t.say("NOTIFY " + word([]byte(r.string())) + " " + word([]byte(r.string())))
	case 'Z': // after an error, the server has skipped the requests before the Sync
		i := slices.IndexFunc(p.pending, func(x request) bool { return x.kind == 'S' || x.kind == 'Q' })
		p.pending = p.pending[i+1:]
		t.chore("PostgreSQL", "ready"+transactionStates[r.uint(1)])
	case 'R':
		t.chore("PostgreSQL", "authentication")
	case 'G', 'H', 'W':
		p.replicating = kind == 'W'
		t.chore("PostgreSQL", "COPY")
	}
}

func (p *postgres) onCopyData(t *title, r reader) {
	switch {
	case !p.replicating:
		t.say("COPY data " + content(r, maxTitle))
	case r.uint(1) == 'w':
		r.take(24) // two positions and a time
		t.say(join("WAL", " ", binaryText(r)))
	default:
		t.chore("PostgreSQL", "replication status")
	}
}

func (p *postgres) flush(t *title) {
	if p.rows != "" {
		t.say("rows: " + p.rows)
	}
	p.rows = ""
}
