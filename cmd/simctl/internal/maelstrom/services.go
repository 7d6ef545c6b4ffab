package maelstrom

import (
	"encoding/json"
	"fmt"
	"slices"

	"distsim/sim"
)

// The error codes of services.
const (
	notSupported       = 10
	keyDoesNotExist    = 20
	preconditionFailed = 22
)

// staleStates is how many of its latest states seq-kv answers from.
const staleStates = 32

// service is one of Maelstrom's built-in nodes.
type service struct {
	cluster *cluster
	name    string

	replicas  [2]table       // only lww-kv has a second one, which never hears from the first
	seen      map[string]int // of seq-kv: the state that each sender saw last
	timestamp int64
}

func newService(c *cluster, name string) *service {
	return &service{cluster: c, name: name, seen: map[string]int{}, replicas: [2]table{{values: map[string][]version{}}, {values: map[string][]version{}}}}
}

// Step implements sim.Node.
func (s *service) Step(env *sim.Env, _ sim.NodeID, received sim.Message) {
	m, ok := received.(*message)
	if !ok {
		return
	}
	request := m.fields()
	response := s.handle(env, m, request)
	response["in_reply_to"] = request["msg_id"] // null if there is none
	reply := compose(s.name, m.src, response)
	reply.depth = m.depth + 1
	if key, t := canonical(request["key"]), &s.replicas[0]; s.name == "seq-kv" && t.read(key, s.seen[m.src]) != t.read(key, t.state) {
		reply.remark = "[stale; the latest value is " + m.quote(t.read(key, t.state)) + "]"
	}
	s.cluster.send(env, s.cluster.address[m.src], reply)
}

func (s *service) handle(env *sim.Env, m *message, request fields) object {
	t := &s.replicas[0]
	switch {
	case s.name == "lin-tso" && m.kind == "ts":
		s.timestamp++
		return object{"type": "ts_ok", "ts": s.timestamp - 1}
	case s.name == "lin-tso" || !slices.Contains([]string{"read", "write", "cas"}, m.kind):
		return failure(notSupported, "%s does not support %q", s.name, m.quote(m.kind))
	case s.name == "lww-kv":
		t = &s.replicas[env.Intn("replica", len(s.replicas))]
		delete(request, "create_if_not_exists") // Maelstrom's ignores it
	case s.name == "seq-kv":
		// A request that changes nothing may be answered from any state since the one that its sender saw last.
		oldest := max(s.seen[m.src], t.state-staleStates+1)
		s.seen[m.src] = oldest + env.Intn("state", t.state-oldest+1)
		if response, value := t.try(m, request, s.seen[m.src]); value == "" {
			return response
		}
		defer func() { s.seen[m.src] = t.state }()
	}
	response, value := t.try(m, request, t.state)
	if value != "" {
		t.write(canonical(request["key"]), value)
	}
	return response
}

// table is a map that remembers its latest states.
type table struct {
	state  int // counts the changes
	values map[string][]version
}

type version struct {
	state int
	value string
}

// try answers a request from one state. value is what the key is to become, or "" if it stays as it is.
func (t *table) try(m *message, request fields, state int) (response object, value string) {
	kind, old := m.kind, t.read(canonical(request["key"]), state)
	switch {
	case kind == "write":
		value = canonical(request["value"])
	case old == "" && (kind == "read" || string(request["create_if_not_exists"]) != "true"):
		return failure(keyDoesNotExist, "key does not exist"), ""
	case kind == "read":
		return object{"type": "read_ok", "value": json.RawMessage(old)}, ""
	case old != "" && old != canonical(request["from"]):
		return failure(preconditionFailed, "current value %s is not %s", m.quote(old), m.quote(canonical(request["from"]))), ""
	default:
		value = canonical(request["to"])
	}
	if value == old {
		value = ""
	}
	return object{"type": kind + "_ok"}, value
}

// read returns "" for a key that does not exist in a state.
func (t *table) read(key string, state int) string {
	for _, v := range slices.Backward(t.values[key]) {
		if v.state <= state {
			return v.value
		}
	}
	return ""
}

func (t *table) write(key, value string) {
	t.state++
	versions := append(t.values[key], version{t.state, value})
	t.values[key] = versions[max(0, len(versions)-staleStates):]
}

func failure(code int, format string, args ...any) object {
	return object{"type": "error", "code": code, "text": fmt.Sprintf(format, args...)}
}
