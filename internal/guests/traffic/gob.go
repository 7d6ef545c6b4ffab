package traffic

import (
	"strings"

	"distsim/internal/guests"
)

// gobStreams decodes encoding/gob in both directions. In net/rpc, each body follows a header with its method and number.
type gobStreams struct {
	types   [2]gobTypes
	headers [2]*datum           // whose body comes next
	open    map[string]*rpcCall // by Seq
	isRPC   bool
}

func newGob() *gobStreams {
	return &gobStreams{open: map[string]*rpcCall{}}
}

// beginsGob recognizes the definition of a type, which precedes the first struct of a stream.
func beginsGob(b []byte) bool {
	r := gobReader{cursor: cursor{data: b}, types: &gobTypes{}}
	r.message()
	return !r.invalid && len(r.types.byID) > 0
}

func (p *gobStreams) next(t *title, from Side, b []byte) int {
	r := gobReader{cursor: cursor{data: b}, types: &p.types[from]}
	name, value := r.message()
	n := r.length()
	if n == incomplete && len(b) >= maxMessage && r.end > len(b) {
		n = r.end
	}
	if n > 0 {
		p.onValue(t, from, name, value)
	}
	return n
}

func (p *gobStreams) onValue(t *title, from Side, name string, value datum) {
	header := p.headers[from]
	p.headers[from] = nil
	switch {
	case header != nil:
		p.onBody(t, from, *header, value)
	case name == [...]string{Client: "Request", Server: "Response"}[from] && value.get("ServiceMethod") != "" && value.get("Seq") != "":
		p.headers[from], p.isRPC = &value, true
	default:
		t.say(name + value.text)
	}
}

func (p *gobStreams) onBody(t *title, from Side, header, body datum) {
	method, seq := afterDot(unquoted(header.get("ServiceMethod"))), header.get("Seq")
	if from == Client {
		t.untracked = t.untracked || len(p.open) == maxEntries
		remember(p.open, seq, t.call(method, body))
		return
	}
	c := p.open[seq]
	if c == nil {
		c = &rpcCall{method: method}
	}
	delete(p.open, seq)
	t.result(c, body, unquoted(header.get("Error")))
}

// afterDot leaves out the package of a type, or the service of a method.
func afterDot(name string) string {
	name, _, _ = strings.Cut(name, "[")
	return name[strings.LastIndexByte(name, '.')+1:]
}

func (*gobStreams) flush(*title) {}

// name is "" for a plain stream, which is only the encoding of an unknown protocol.
func (p *gobStreams) name() guests.Protocol {
	if p.isRPC {
		return guests.NetRPC
	}
	return ""
}
