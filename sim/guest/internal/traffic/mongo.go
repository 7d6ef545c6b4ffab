package traffic

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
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
type mongo struct{}

func beginsMongo(b []byte) bool {
	r := reader(b)
	size, _, answers, op := r.little(4), r.little(4), r.little(4), r.little(4)
	return size > mongoHeader && size <= maxMongo && answers == 0 && (op == opQuery || op == opMsg)
}

func (mongo) next(t *title, _ Side, b []byte) int {
	if len(b) < mongoHeader {
		return incomplete
	}
	r := reader(b)
	size, _, op := r.little(4), r.take(8), r.little(4)
	if size < mongoHeader || size > maxMongo {
		return foreign
	}
	message, ok := arrived(b, int(size))
	if !ok {
		return incomplete
	}
	r = message[mongoHeader:]
	switch op {
	case opQuery:
		r.take(4)
		r.string()
		r.take(8)
		onMongoDocument(t, r.document(false, 0))
	case opReply:
		r.take(20)
		onMongoDocument(t, r.document(false, 0))
	case opMsg:
		onMongoDocument(t, r.sections())
	case opCompressed:
		t.say("(compressed)")
	default:
		return foreign
	}
	return int(size)
}

func (mongo) flush(*title) {}

// onMongoDocument tells the monitoring of servers, and its answers, by the first field.
func onMongoDocument(t *title, text string) {
	first, _, _ := strings.Cut(strings.TrimPrefix(text, "{"), ":")
	switch first {
	case "saslStart", "saslContinue", "conversationId":
		t.chore("MongoDB", "authentication")
	case "hello", "isMaster", "ismaster", "ping", "helloOk", "isWritablePrimary":
		t.aside(text)
	default:
		t.say(text)
	}
}

// sections reads the command or reply of an OP_MSG, and the sequences of documents that belong to it.
func (r *reader) sections() string {
	const checksumPresent, sequence = 1, 1
	if r.little(4)&checksumPresent != 0 {
		*r = r.take(len(*r) - 4)
	}
	var body, lists string
	for len(*r) > 0 {
		if r.little(1) != sequence {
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
	return join(body, " ", lists)
}

// mongoBookkeeping are the fields that drivers and servers add to every command and reply.
var mongoBookkeeping = []string{"$clusterTime", "operationTime", "topologyVersion", "lsid", "client", "speculativeAuthenticate"}

// document reads one in BSON, or an array.
func (r *reader) document(array bool, depth int) string {
	fields, list := reader(r.take(int(int32(r.little(4)))-4)), ""
	for kind := fields.little(1); kind != 0 && len(list) <= maxTitle; kind = fields.little(1) {
		name := fields.string()
		value := fields.bsonValue(kind, depth)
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
