package protocoltest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/observed"
	"distsim/internal/guests/operations"
	"distsim/nodes/kv"
	"distsim/sim"
	"distsim/sim/history"
)

// A task is what the process of a client does.
type task string

const (
	writing  task = "write"
	reading  task = "read"
	racing   task = "race"
	growing  task = "grow"
	probing  task = "probe"
	auditing task = "audit"
)

// workloadTimeouts is for how many of the protocol's timeouts the clients of guests are busy.
const workloadTimeouts = 30

// reconnectTime is the least bound of a progress check. TCP and client libraries back off for about as long as
// an outage has lasted.
const reconnectTime = time.Minute

// clientSettings are what an adapter tells the process of a client, in its one argument.
type clientSettings struct {
	Maker   string // the function that must have made the client
	Task    task
	Servers int
	Timeout time.Duration
	Mix     kv.Mix
	Retries bool

	ExtraKeys int `json:",omitempty"`
}

func (s clientSettings) node(client func(args ...string) func() sim.Node, t task) func() sim.Node {
	s.Task = t
	text, _ := json.Marshal(s) // it has only strings and numbers
	return client(string(text))
}

// A process is a running client.
type process struct {
	clientSettings
	began time.Time
	last  history.ID
}

// idsPerIncarnation keeps the ids of a client growing across its restarts.
const idsPerIncarnation = 100_000

func startProcess(maker string) *process {
	p := &process{began: time.Now()}
	given := len(os.Args) == 2 && json.Unmarshal([]byte(os.Args[1]), &p.clientSettings) == nil
	require(given, "pass the result of "+maker+" to guest.Func, and set the adapter's Client to the Node method of that program")
	require(p.Maker == maker, "the adapter's Client must come from "+p.Maker+", not from "+maker)
	incarnation := 1
	_, _ = fmt.Sscanf(os.Getenv(guests.NodeEnv), "c%dr%d", &p.last.Client, &incarnation) // the first has no number
	p.last.N = (incarnation - 1) * idsPerIncarnation
	return p
}

// lingerTime outlasts the usual faults, and the backoff of a library after them.
const lingerTime = 5 * time.Minute

// linger follows a client's last operation. An exit would end the work that its library does in the background, such as
// the release of a lock. The run does not wait for it. It closes the client, if that is an io.Closer.
func linger(client any) {
	if os.Getenv(guests.LingerEnv) == "" {
		return
	}
	operations.Retire()
	if c, ok := client.(io.Closer); ok {
		c.Close()
	}
	time.Sleep(lingerTime)
}

func (p *process) nextID() history.ID {
	p.last.N++
	return p.last
}

func (p *process) busy() bool { return time.Since(p.began) < workloadTimeouts*p.Timeout }

// uniqueValue is an id as a text that needs no escaping in a URL.
func uniqueValue(id history.ID) string { return fmt.Sprintf("c%d.%d", id.Client, id.N) }

func sleepUpTo(most time.Duration) { time.Sleep(rand.N(most + 1)) }

// record is guest.Do.
func record(input any, call func() (any, error)) (any, error) {
	op := operations.Begin(input)
	output, err := call()
	operations.End(op, output, err)
	return output, err
}

// within makes a call with a time limit, which also holds if the call ignores its context.
func within[T any](limit time.Duration, call func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	var result, none T
	done := make(chan error, 1)
	go func() {
		var err error
		result, err = call(ctx)
		done <- err
	}()
	select {
	case err := <-done:
		return result, err
	case <-ctx.Done():
		return none, errors.New("no answer in time")
	}
}

// requireGuests checks the servers of an adapter.
func requireGuests(field string, servers ...func() sim.Node) {
	for _, server := range servers {
		require(server != nil && guests.Marked(server), "set "+field+" to what guest.Program.Node returns")
	}
}

func stateFields(server func() sim.Node) []string { return server().(observed.Node).StateFields() }

// stateFits stops a run with an error if its audit succeeds although the servers have not shown all that they must
// have done. The invariants would otherwise hold for lack of evidence.
func stateFits(missing func() (server sim.NodeID, why string)) sim.Invariant {
	audited := func(op history.Op) bool { return op.Audit && op.Outcome == history.OK }
	return sim.Observe(func(w *sim.World, id sim.NodeID) {
		if !id.IsClient() {
			return
		}
		server, why := missing()
		if why == "" || !slices.ContainsFunc(w.PeekHistory(), audited) {
			return
		}
		if node, ok := w.Node(server).(observed.Node); ok {
			node.RejectState(whyMissing(w.Internals().Guest(uint32(server)), why))
		}
	})
}

func whyMissing(m *guests.Machine, missing string) string {
	switch {
	case m.UnreadState != "":
		return m.UnreadState
	case !m.ShowedState:
		return "it has shown no state; check that it prints the Prefix, or that it calls methods of the Type and at times waits without holding its mutex"
	}
	return "the service works, but " + missing
}
