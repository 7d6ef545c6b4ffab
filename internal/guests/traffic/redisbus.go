package traffic

import (
	"bytes"
	"fmt"

	"distsim/internal/guests"
)

const (
	busSignature = "RCmb"
	busPrefix    = 16     // the bytes up to the epoch, which are all the header of Valkey's short messages
	busBody      = 2256   // where the header of the others ends
	busShort     = 0x8000 // marks the kind of a short message
)

// busTypes are the kinds of messages, by number.
var busTypes = []string{"PING", "PONG", "MEET", "FAIL", "PUBLISH", "FAILOVER_AUTH_REQUEST", "FAILOVER_AUTH_ACK", "UPDATE", "MFSTART", "MODULE", "PUBLISHSHARD"}

// redisBus decodes what the nodes of a Redis Cluster send each other.
type redisBus struct{}

func beginsRedisBus(b []byte) bool { return bytes.HasPrefix(b, []byte(busSignature)) }

func (redisBus) next(t *title, _ Side, b []byte) int {
	if len(b) < busPrefix {
		return incomplete
	}
	r := reader(b)
	_, size, _, kind := r.take(4), r.uint(4), r.take(4), r.uint(2)
	if !beginsRedisBus(b) || size < busPrefix || size > 1<<30 {
		return foreign
	}
	message, ok := arrived(b, int(size))
	if !ok {
		return incomplete
	}
	r = message[busPrefix:]
	var epoch uint64
	if kind&busShort == 0 {
		epoch = r.uint(8)
		r.take(busBody - busPrefix - 8)
	}
	kind &^= busShort
	name := fmt.Sprint("message of type ", kind)
	if kind < uint64(len(busTypes)) {
		name = busTypes[kind]
	}
	switch name {
	case "PING", "PONG", "MEET":
		t.chore("cluster bus", name)
	case "FAIL":
		t.aside(fmt.Sprintf("cluster bus FAIL of node %s", r.take(8)))
	case "FAILOVER_AUTH_REQUEST", "FAILOVER_AUTH_ACK":
		t.aside(fmt.Sprintf("cluster bus %s in epoch %d", name, epoch))
	case "PUBLISH", "PUBLISHSHARD":
		t.say(join("cluster bus "+name, " ", Plain(r)))
	default:
		t.aside("cluster bus " + name)
	}
	return int(size)
}

func (redisBus) flush(*title) {}

func (redisBus) name() guests.Protocol { return guests.RedisBus }
