package protocoltest

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"time"

	"distsim/checker/service"
	"distsim/sim"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// GuestTwoPhaseCommit adapts an existing coordinator with its participants. Every transaction must involve all participants.
//
// The invariants read the field "transactions" of each server's guest.State, if it has one: a map from the id of a
// transaction to its state. Without that, the test checks only what clients see.
type GuestTwoPhaseCommit struct {
	Coordinator  func() sim.Node                      // n1, from guest.Program.Node
	Participants []func() sim.Node                    // n2, n3 and so on; at least 2
	Client       func(args ...string) func() sim.Node // the Node method of guest.Func(GuestCommitClient(…))
	Timeout      time.Duration                        // how long the coordinator waits for votes; the clients' timing is based on it
}

const commitMaker = "GuestCommitClient"

// Config returns [simtest.Standard] with checks that each transaction commits everywhere or nowhere, that none stays in
// doubt, and that a new one commits after the faults.
func (c GuestTwoPhaseCommit) Config() simtest.Config {
	s := c.settings()
	cfg := audited(s.node(c.Client, auditing))
	cfg.Judge = service.AtomicCommit
	cfg.Live = &simtest.Live{Servers: s.Servers, Bound: c.bound(), Client: s.node(c.Client, probing)}
	if slices.ContainsFunc(c.Participants, showsTransactions) {
		cfg.AtRest = c.noneInDoubt
	}
	return cfg
}

// bound is that of the liveness check.
func (c GuestTwoPhaseCommit) bound() time.Duration { return max(200*c.Timeout, reconnectTime) }

// Build adds the servers, clients and invariants to a world, which must have no other servers.
func (c GuestTwoPhaseCommit) Build(w *sim.World) {
	w.Internals().State().Kit = true
	s := c.settings()
	require(w.ServerCount() == 0, "call GuestTwoPhaseCommit.Build before you add other servers")
	servers := append([]func() sim.Node{c.Coordinator}, c.Participants...)
	for _, server := range servers {
		w.AddServer(server)
	}
	observeDecisions(w, servers)
	watchAudit(w, c.bound())
	for range clients {
		w.AddClient(s.node(c.Client, writing))
	}
}

func (c GuestTwoPhaseCommit) settings() clientSettings {
	requireGuests("GuestTwoPhaseCommit.Coordinator", c.Coordinator)
	require(len(c.Participants) >= 2, "GuestTwoPhaseCommit.Participants must have at least 2 servers")
	requireGuests("each of GuestTwoPhaseCommit.Participants", c.Participants...)
	require(c.Client != nil, "set GuestTwoPhaseCommit.Client to the Node method of guest.Func(protocoltest.GuestCommitClient(…))")
	require(c.Timeout >= time.Millisecond, "set GuestTwoPhaseCommit.Timeout to how long the coordinator waits for votes, such as time.Second")
	return clientSettings{Maker: commitMaker, Servers: 1 + len(c.Participants), Timeout: c.Timeout}
}

// GuestCommitClient returns the main function of the clients of a [GuestTwoPhaseCommit], for guest.Func.
//
// Both functions get the host name of a server and the id of a transaction, such as "c2.7".
//
// The function run asks the coordinator to execute the transaction, which might write the key id at each participant.
// It is called once for each id, and returns Committed, Aborted or an error.
//
// The function read asks a participant for the outcome of the transaction, after the faults have healed. It returns
// Unknown if the participant has no record of it.
func GuestCommitClient(run, read func(ctx context.Context, server, id string) (TxState, error)) func() {
	return func() {
		c := commitClient{process: startProcess(commitMaker), run: run, read: read}
		switch c.Task {
		case writing:
			for c.busy() {
				c.transact()
				sleepUpTo(3 * c.Timeout)
			}
		case probing:
			for !c.transact() {
				time.Sleep(c.Timeout + time.Since(c.began)/10)
			}
		case auditing:
			c.audit()
		}
		linger(nil)
	}
}

type commitClient struct {
	*process
	run, read func(ctx context.Context, server, id string) (TxState, error)
}

var decisions = [...]ops.Decision{Prepared: ops.Undecided, Committed: ops.Committed, Aborted: ops.Aborted}

func (c *commitClient) ask(call func(context.Context, string, string) (TxState, error), server int, id string) (TxState, error) {
	state, err := within(5*c.Timeout, func(ctx context.Context) (TxState, error) { return call(ctx, sim.Server(server).String(), id) })
	require(state <= Aborted, "the functions of GuestCommitClient must return Unknown, Prepared, Committed or Aborted")
	return state, err
}

// transact records a new transaction, and reports whether it got an answer. For the probe only a commit is one.
func (c *commitClient) transact() bool {
	id := uniqueValue(c.nextID())
	_, err := record(ops.Atomic{ID: id}, func() (any, error) {
		state, err := c.ask(c.run, 1, id)
		switch {
		case err != nil && c.Task == probing:
			return nil, errors.New(err.Error())
		case err != nil:
			return nil, err
		case state == Aborted && c.Task == probing:
			return nil, errors.New("aborted")
		case state < Committed:
			return nil, errors.New("not decided")
		}
		return decisions[state], nil
	})
	return err == nil
}

func (c *commitClient) audit() {
	ids := recordedTransactions()
	for server := 2; server <= c.Servers; server++ {
		_, _ = record(ops.Decisions{At: sim.Server(server).String()}, func() (any, error) { return c.readAll(server, ids) })
	}
}

func (c *commitClient) readAll(server int, ids []string) (map[string]ops.Decision, error) {
	all := map[string]ops.Decision{}
	for _, id := range ids {
		state, err := c.ask(c.read, server, id)
		if err != nil {
			return nil, err
		}
		if state != Unknown {
			all[id] = decisions[state]
		}
	}
	return all, nil
}

// recordedTransactions lists the ids of those that the other clients have begun.
func recordedTransactions() (ids []string) {
	text, err := os.ReadFile(os.Getenv("SIM_RECORDED"))
	require(err == nil, "the audit cannot read the history")
	for line := range bytes.Lines(text) {
		var event struct {
			F     string
			Value ops.Atomic // that of a completion is no object
		}
		if json.Unmarshal(line, &event) == nil && event.F == "atomic" && event.Value.ID != "" {
			ids = append(ids, event.Value.ID)
		}
	}
	return ids
}
