package traffic

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/internal/guests"
)

// The kinds of messages. Clients use the first two only for their greeting.
const (
	opReply      = 1
	opQuery      = 2004
	opCompressed = 2012
	opMsg        = 2013

	mongoHeader = 16
	maxMongo    = 48_000_000
)

// mongo decodes MongoDB's wire protocol.
type mongo struct {
	open map[uint64]*exchange // by the requestID that the next reply refers to
}

// A mongoMessage is a command or a reply.
type mongoMessage struct {
	id, answers uint64 // requestID and responseTo
	text        string
	failed      bool
	moreToCome  bool // a command gets no reply; a reply is followed by another
}

func beginsMongo(b []byte) bool {
	r := reader(b)
	size, _, answers, op := r.little(4), r.little(4), r.little(4), r.little(4)
	return size > mongoHeader && size <= maxMongo && answers == 0 && (op == opQuery || op == opMsg)
}

func (p mongo) next(t *title, from Side, b []byte) int {
	if len(b) < mongoHeader {
		return incomplete
	}
	r := reader(b)
	size, id, answers, op := r.little(4), r.little(4), r.little(4), r.little(4)
	if size < mongoHeader || size > maxMongo {
		return foreign
	}
	message, ok := arrived(b, int(size))
	if !ok {
		return incomplete
	}
	r = message[mongoHeader:]
	m := mongoMessage{id: id, answers: answers}
	switch op {
	case opQuery:
		r.take(4)
		r.string()
		r.take(8)
		m.text = r.document(false, 0)
	case opReply:
		r.take(20)
		m.failed = r.tellsFailure()
		m.text = r.document(false, 0)
	case opMsg:
		m.readSections(r)
	case opCompressed:
		m.text = "(compressed)"
	default:
		return foreign
	}
	p.onMessage(t, from, &m)
	return int(size)
}

func (p mongo) onMessage(t *title, from Side, m *mongoMessage) {
	shown := showMongo(t, m.text)
	x := p.open[m.answers]
	switch {
	case from == Client && !m.moreToCome:
		x = &exchange{housekeeping: shown.Housekeeping}
		t.request(x, shown)
		p.await(t, m.id, x)
	case from == Client || x == nil:
		t.push(shown)
	default:
		t.reply(x, part{Text: shown.Text, Failed: m.failed})
		delete(p.open, m.answers)
		if m.moreToCome {
			p.await(t, m.id, x)
		}
	}
}

func (p mongo) await(t *title, id uint64, x *exchange) {
	t.untracked = t.untracked || len(p.open) == maxEntries
	remember(p.open, id, x)
}

func (mongo) name() guests.Protocol { return guests.MongoDB }

func (mongo) flush(*title) {}

// showMongo tells the monitoring of servers, and its answers, by the first field.
func showMongo(t *title, text string) part {
	first, _, _ := strings.Cut(strings.TrimPrefix(text, "{"), ":")
	switch first {
	case "saslStart", "saslContinue", "conversationId":
		t.chore("MongoDB", "authentication")
		return part{Text: "MongoDB authentication", Housekeeping: true}
	case "hello", "isMaster", "ismaster", "ping", "helloOk", "isWritablePrimary":
		t.aside(text)
		return part{Text: text, Housekeeping: true}
	}
	t.say(text)
	return part{Text: text}
}

// readSections reads the command or reply of an OP_MSG, and the sequences of documents that belong to it.
func (m *mongoMessage) readSections(r reader) {
	const checksumPresent, moreToCome, sequence = 1, 2, 1
	flags := r.little(4)
	m.moreToCome = flags&moreToCome != 0
	if flags&checksumPresent != 0 {
		r = r.take(len(r) - 4)
	}
	var body, lists string
	for len(r) > 0 {
		if r.little(1) != sequence {
			m.failed = r.tellsFailure()
			body = r.document(false, 0)
			continue
		}
		part := reader(r.take(int(int32(r.little(4))) - 4))
		name, list := part.string(), ""
		for len(part) > 0 && len(list) <= maxTitle {
			list = join(list, ", ", part.document(false, 1))
		}
		lists = join(lists, " ", name+": ["+list+"]")
	}
	m.text = join(body, " ", lists)
}

// tellsFailure reports whether the next document has ok: 0, or errors of its writes. It does not advance.
func (r reader) tellsFailure() bool {
	fields := reader(r.take(int(int32(r.little(4))) - 4))
	for kind := fields.little(1); kind != 0; kind = fields.little(1) {
		name := fields.string()
		value := fields.bsonValue(kind, 0)
		if name == "ok" && value == "0" || name == "writeErrors" && value != "[]" {
			return true
		}
	}
	return false
}

// mongoBookkeeping are the fields that drivers and servers add to every command and reply.
var mongoBookkeeping = []string{"$clusterTime", "operationTime", "topologyVersion", "lsid", "client", "speculativeAuthenticate"}

// document reads one in BSON, or an array.
func (r *reader) document(array bool, depth int) string {
	fields, list := reader(r.take(int(int32(r.little(4)))-4)), ""
	for kind := fields.little(1); kind != 0 && len(list) <= maxTitle; kind = fields.little(1) {
		name := fields.string()
		value := fields.bsonValue(kind, depth)
		if depth == 0 && name == "pwd" {
			value = hidden
		}
		switch {
		case array:
			list = join(list, ", ", value)
		case depth > 0 || !slices.Contains(mongoBookkeeping, name):
			list = join(list, ", ", word([]byte(name))+": "+value)
		}
	}
	if array {
		return "[" + list + "]"
	}
	return "{" + list + "}"
}

// bsonValue reads a value, by the number of its type. One that it does not know ends the document.
func (r *reader) bsonValue(kind uint64, depth int) string {
	switch {
	case kind == 1:
		return fmt.Sprint(math.Float64frombits(r.little(8)))
	case kind == 2:
		text := r.take(int(int32(r.little(4))) - 1)
		r.take(1)
		return quoted(text)
	case (kind == 3 || kind == 4) && depth < maxDepth:
		return r.document(kind == 4, depth+1)
	case kind == 5:
		size, _ := int32(r.little(4)), r.take(1)
		return "BinData(" + binaryText(r.take(int(size))) + ")"
	case kind == 7:
		return fmt.Sprintf("ObjectId(%x)", r.take(12))
	case kind == 8:
		return strconv.FormatBool(r.little(1) != 0)
	case kind == 9:
		return time.UnixMilli(int64(r.little(8))).UTC().Format(time.RFC3339Nano)
	case kind == 10:
		return "null"
	case kind == 11:
		return "/" + r.string() + "/" + r.string()
	case kind == 16:
		return fmt.Sprint(int32(r.little(4)))
	case kind == 17:
		increment, seconds := r.little(4), r.little(4)
		return fmt.Sprintf("Timestamp(%d, %d)", seconds, increment)
	case kind == 18:
		return fmt.Sprint(int64(r.little(8)))
	case kind == 19:
		return fmt.Sprintf("Decimal128(%#x)", r.take(16))
	case kind == 127:
		return "MaxKey"
	case kind == 255:
		return "MinKey"
	}
	*r = nil
	return "…"
}
