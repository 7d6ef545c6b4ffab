package moves

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// TakesRequests reports whether a plan can list operations for clients with this vocabulary.
func TakesRequests(v ops.Vocabulary) bool { return v == nil || len(v) > 0 }

func (m *Move) parseRequest(words []string) error {
	if words[0] == "to" {
		if len(words) < 3 {
			return m.malformed()
		}
		server, err := ParseNodes(words[1:2])
		if err != nil {
			return err
		}
		m.server, words = server[0], words[2:]
	}
	m.operation = strings.Join(words, " ")
	return nil
}

// request adds an operation after the client's other ones.
func (e *edit) request() error {
	if !TakesRequests(e.system.Operations) {
		return errors.New("the clients of this scenario take no requests")
	}
	if e.plan.Workload == nil {
		return errors.New(`the clients of this run generate their own requests; begin with "quiet" to send yours`)
	}
	if e.server != 0 && !slices.Contains(e.before.Servers, e.server) {
		return fmt.Errorf("there is no server %v; choose from %s", e.server, list(e.before.Servers))
	}
	op, err := parseOperation(e.operation, e.system.Operations)
	if err != nil {
		return err
	}
	client := e.Nodes[0]
	at := localTime(e.before.Trace, client, e.At)
	id := history.ID{Client: client.Ordinal(), N: 1}
	for _, c := range e.plan.Workload.Of(id.Client) {
		if c.At > at {
			return fmt.Errorf("%v has a later request (%v); undo that first", client, c)
		}
		id.N = max(id.N, c.ID.N+1)
	}
	call := faults.CallOf(id, op, at)
	call.Via = e.server
	e.plan.Workload.Calls = append(e.plan.Workload.Calls, call)
	return nil
}

// checkRoute returns an error if a client sends messages in an operation, but none to the server that the plan chooses.
func checkRoute(t *sim.Trace, c faults.Call) error {
	client := sim.Client(c.ID.Client)
	var asked []sim.NodeID
	inside := false
	for _, r := range t.Records() {
		switch {
		case r.Node != client:
		case r.Kind == sim.KindInvoke || r.Kind == sim.KindReturn:
			inside = r.Kind == sim.KindInvoke && r.K == uint64(c.ID.N)
		case inside && r.Kind == sim.KindSend && r.Peer != client:
			asked = append(asked, r.Peer)
		}
	}
	if len(asked) == 0 || slices.Contains(asked, c.Via) {
		return nil
	}
	return fmt.Errorf("%v does not send this request to %v; send it to %v, or let the client choose", client, c.Via, asked[0])
}

// localTime is what a node's monotonic clock reads at an instant; clients time their requests by it.
// Each change of rate has a record, so the clock is linear between two records.
func localTime(t *sim.Trace, id sim.NodeID, at sim.Time) sim.Time {
	var last sim.Record
	for _, r := range t.Records() {
		switch {
		case r.Node != id:
		case r.At <= at:
			last = r
		case sim.Time(r.Local-last.Local) == r.At-last.At:
			return sim.Time(last.Local) + at - last.At
		default:
			const rounding = 2 // ns; the request must not be early
			rate := float64(r.Local-last.Local) / float64(r.At-last.At)
			return sim.Time(last.Local) + sim.Time(math.Ceil(rate*float64(at-last.At))) + rounding
		}
	}
	return sim.Time(last.Local) + at - last.At
}

// parseOperation reads one line as the operation of a plan file.
func parseOperation(line string, vocabulary ops.Vocabulary) (ops.Operation, error) {
	const head = "version: 1\nscenario: any\nseed: 1\nworkload:\n  - op: c1#1\n    at: 0s\n    "
	plan, err := planfile.DecodeFor("request", []byte(head+line+"\n"), func(string) ops.Vocabulary { return vocabulary })
	var first *planfile.Error
	if errors.As(err, &first) {
		return nil, fmt.Errorf("cannot read the operation (write it as in a plan, such as put: {key: k1}): %s", first.Msg)
	}
	if err != nil {
		return nil, err
	}
	return plan.Workload.Calls[0].Operation(), nil
}

var listedOperation = regexp.MustCompile(`(?m)^  - \{op: \S+, ((\S+): .*), at: \S+\}$`)

// Examples lists the first operation of each kind in a plan, as requests write them.
func Examples(plan faults.Plan) (examples []string, err error) {
	text, err := planfile.Encode(plan)
	seen := map[string]bool{}
	for _, match := range listedOperation.FindAllStringSubmatch(string(text), -1) {
		operation, verb := match[1], match[2]
		if !seen[verb] {
			examples = append(examples, operation)
		}
		seen[verb] = true
	}
	return examples, err
}
