package maelstrom

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// request is an operation of a client, as plans list it: broadcast: {node: n2, value: 4}. Its fields enter the trace
// hash, so another one would change the hashes of all saved plans.
type request struct {
	Type    string
	Node    string
	Key     string
	Value   int64 // the message, element, delta, or value to write
	From    int64 // of cas; in kafka, newClientName or 0
	Steps   []ops.Step
	Offsets []ops.KeyOffset // in list_committed_offsets, the keys beside Key
	Final   bool            // it waits until the system has recovered
}

// newClientName marks the first request of a client after its crash.
const newClientName = 1

func (r request) reconnects() bool { return r.From == newClientName && !r.is("cas") }

// requestTypes are those of each workload.
var requestTypes = map[string][]string{
	"echo": {"echo"}, "unique-ids": {"generate"}, "broadcast": {"broadcast", "read"}, "g-set": {"add", "read"},
	"g-counter": {"add", "read"}, "pn-counter": {"add", "read"}, "lin-kv": {"read", "write", "cas"},
	"kafka": {"send", "poll", "commit_offsets", "list_committed_offsets"}, "txn-rw-register": {"txn"}, "txn-list-append": {"txn"},
}

func vocabulary() (all ops.Vocabulary) {
	var types []string
	for _, some := range requestTypes {
		types = append(types, some...)
	}
	slices.Sort(types)
	for _, t := range slices.Compact(types) {
		all = append(all, request{Type: t})
	}
	return all
}

func (r request) is(types ...string) bool { return slices.Contains(types, r.Type) }

func (r request) hasValue() bool { return r.is("echo", "broadcast", "add", "write", "cas", "send") }

// allKeys are those of a listing.
func (r request) allKeys() (keys []string) {
	if r.Key != "" {
		keys = append(keys, r.Key)
	}
	for _, o := range r.Offsets {
		keys = append(keys, o.Key)
	}
	return keys
}

func atStart(keys []string) (offsets []ops.KeyOffset) {
	for _, key := range keys {
		offsets = append(offsets, ops.KeyOffset{Key: key})
	}
	return offsets
}

// String prints the request as a call: broadcast(4), cas(7,1,2), read(final), poll(key 7 from 2).
func (r request) String() string {
	var args []string
	switch {
	case r.Final:
		return r.Type + "(final)"
	case r.Type == "txn":
		return ops.Txn{Steps: r.Steps}.String()
	case r.is("send"):
		return fmt.Sprintf("send(%d to key %s)", r.Value, r.Key)
	case r.is("list_committed_offsets"):
		for _, key := range r.allKeys() {
			args = append(args, "key "+key)
		}
		r.Offsets = nil
	case r.Key != "":
		args = append(args, r.Key)
	}
	if r.Type == "cas" {
		args = append(args, number(r.From))
	}
	if r.hasValue() {
		args = append(args, number(r.Value))
	}
	for _, o := range r.Offsets {
		bound := map[string]string{"poll": "from", "commit_offsets": "up to"}[r.Type]
		args = append(args, fmt.Sprintf("key %s %s %d", o.Key, bound, o.Offset))
	}
	if most := 4; len(args) > most {
		args = append(args[:most-1], fmt.Sprintf("%d more keys", len(args)-most+1))
	}
	return r.Type + "(" + strings.Join(args, ",") + ")"
}

// Verb implements ops.Operation.
func (r request) Verb() string { return r.Type }

// Fields implements ops.Operation.
func (r request) Fields(v ops.Fields) ops.Operation {
	v.Name("node", &r.Node)
	if r.is("read", "write", "cas", "send", "list_committed_offsets") {
		v.Name("key", &r.Key)
	}
	if r.is("list_committed_offsets") {
		keys := request{Offsets: r.Offsets}.allKeys()
		v.Names("keys", &keys)
		r.Offsets = atStart(keys)
	}
	if r.is("cas") {
		v.Int("from", &r.From)
	}
	if r.hasValue() {
		v.Int("value", &r.Value)
	}
	if r.is("txn") {
		r.Steps = ops.Txn{Steps: r.Steps}.Fields(named{v, "steps"}).(ops.Txn).Steps
	}
	if r.is("poll", "commit_offsets") {
		r.Offsets = ops.Kafka{Kind: ops.Poll, Offsets: r.Offsets}.Fields(named{v, "offsets"}).(ops.Kafka).Offsets
	}
	if r.is("read", "poll", "txn") {
		v.Flag("final", &r.Final)
	}
	if r.is(requestTypes["kafka"]...) {
		reconnect := r.reconnects()
		if v.Flag("reconnect", &reconnect); reconnect {
			r.From = newClientName
		}
	}
	return r
}

// named shows, under a name, the one field of an operation that has none.
type named struct {
	ops.Fields
	name string
}

func (n named) Names(_ string, v *[]string)    { n.Fields.Names(n.name, v) }
func (n named) Amounts(_ string, v *[]ops.Leg) { n.Fields.Amounts(n.name, v) }

// Listed leaves out the keys of a final request, which are all that the run has written.
func (r request) Listed(history.ID) ops.Operation {
	if r.Final {
		r.Steps, r.Offsets = nil, nil
	}
	return r
}

// Untimed lets a plan list a final request without a time.
func (r request) Untimed() bool { return r.Final }

// Renamed lets shrinking send the request to a node that is left.
func (r request) Renamed(name func(sim.NodeID) sim.NodeID) ops.Operation {
	r.Node = name(r.target()).String()
	return r
}

// target is the request's node, or 0.
func (r request) target() sim.NodeID {
	id, _ := sim.ParseNodeID(r.Node)
	return id
}

// Check implements ops.Operation.
func (r request) Check() error {
	if !r.target().IsServer() {
		return &ops.FieldError{Field: "node", Why: fmt.Sprintf("%s needs a node to go to; write node: n0", r.Type)}
	}
	switch {
	case r.Final, r.is("list_committed_offsets") && len(r.Offsets) > 0:
	case r.is("txn"):
		return ops.Txn{Steps: r.Steps}.Check()
	case r.is("poll", "commit_offsets"):
		return ops.Kafka{Kind: ops.Poll, Offsets: r.Offsets}.Check()
	case r.is("write", "cas", "send", "list_committed_offsets"):
		return ops.Need(r, "key", r.Key, "1")
	}
	return nil
}

// checkRequest refuses a listed request that the workload does not have.
func checkRequest(v scenarios.Values, op ops.Operation) error {
	r, workload := op.(request), v.Choice("workload")
	if !r.is(requestTypes[workload]...) {
		return fmt.Errorf("the workload %s has no %s, only %s", workload, r.Type, strings.Join(requestTypes[workload], ", "))
	}
	if n := v.Int("node-count"); r.target().Ordinal() > n {
		return &ops.FieldError{Field: "node", Why: fmt.Sprintf("there is no node %s; the last one is %v", r.Node, sim.Server(n))}
	}
	if workload == "lin-kv" {
		return ops.Need(r, "key", r.Key, "1")
	}
	return nil
}

func number(n int64) string { return strconv.FormatInt(n, 10) }

// scalar is a key or a value in JSON: a number if it reads as one.
func scalar(text string) any {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil && number(n) == text {
		return n
	}
	return text
}
