package protocoltest

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/checker"
	"distsim/internal/plan/settings"
	"distsim/internal/semantics"
	"distsim/nodes/client"
	"distsim/nodes/twopc"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// TwoPhaseCommit adapts a bank whose accounts are spread over participants. The coordinator is n1, and the
// participants are n2, n3 and so on. A transaction that would leave an account below 0 must abort.
// Participants and MaxStall are optional.
type TwoPhaseCommit struct {
	Coordinator  func(owners map[string]sim.NodeID) sim.Node // gets the participant of each account, at every boot
	Participant  func(balances map[string]int64) sim.Node    // gets a new map of its opening balances, at every boot
	Participants int                                         // at least 2; 0 means 3
	Timeout      time.Duration                               // how long the coordinator waits for votes; the clients' timing is based on it

	// Call sends a transaction to the coordinator, and waits for a limited time. It returns Committed, Aborted or
	// Unknown. With Committed, it also returns the new balance of the account in each leg of the transaction. After
	// Unknown, the client retries with the same id.
	Call func(p *sim.Proc, to sim.NodeID, id history.ID, tx ops.Transaction) (balances []int64, outcome TxState)

	// State returns what the coordinator or a participant knows of a transaction. It is called after each step of that
	// server, and may return a decision that is not yet synced. The check that all servers agree sees only the
	// decisions that State returns. It misses a participant that goes from Prepared straight to Unknown.
	State func(server sim.Node, id history.ID) TxState

	// MaxStall is the longest time that a bank without faults may go without committing a transfer, while it has a
	// single client. 0 means 100 times Timeout.
	MaxStall time.Duration

	// Sizes lists numbers of participants, and each seed chooses one. It has no effect if Participants is set.
	Sizes []int
}

var coordinator = sim.Server(1)

// TxState is what a node knows of a transaction.
type TxState uint8

// The states of a transaction.
const (
	Unknown   TxState = iota // not seen, still collecting votes, or forgotten
	Prepared                 // a participant has voted yes, and is in doubt
	Committed                // it has taken effect, or will
	Aborted                  // it never takes effect
)

// transferCommitted is a coverage point. A bank that aborts every transfer violates no property.
const transferCommitted = "transfer committed"

// Config returns [simtest.Standard] with checks that the history is strictly serializable, and that no transaction
// blocks forever.
func (c TwoPhaseCommit) Config() simtest.Config {
	sizing := c.sizing()
	c = c.complete()
	cfg := audited(auditOf(c.readAll))
	cfg.Judge = func(h []history.Op) ([]checker.Result, error) { return kit.JudgeAccounts(accountsIn(h), h) }
	cfg.Kit = sizing.kit(2, c.Participants)
	cfg.AtRest = c.noneInDoubt
	cfg.Demand = []simtest.Demand{{Mark: transferCommitted}}
	return cfg
}

// Build adds the servers, clients and invariants to a world, which must have no other servers.
func (c TwoPhaseCommit) Build(w *sim.World) {
	w.Internals().State().Kit = true
	c.Participants = c.sizing().in(w)
	c = c.complete()
	require(w.ServerCount() == 0, "call TwoPhaseCommit.Build before you add other servers")
	settings.Of(w).Participants = c.Participants
	owners := map[string]sim.NodeID{}
	for i, account := range twopc.AccountNames(c.accounts()) {
		owners[account] = sim.Server(2 + i%c.Participants)
	}
	w.AddServer(func() sim.Node { return c.Coordinator(maps.Clone(owners)) })
	for i := range c.Participants {
		w.AddServer(func() sim.Node { return c.Participant(openingBalances(owners, sim.Server(2+i))) })
	}
	w.AddInvariant(commitInvariants(w, owners, c.State)...)
	teller{TwoPhaseCommit: c, firstCalls: &firstCallWatch{world: w}}.addClients(w)
	if oneSeedIn(4, w) {
		watchRepeats(w, c.Timeout, c.MaxStall)
	}
}

// A teller is a client of the bank.
type teller struct {
	TwoPhaseCommit
	firstCalls *firstCallWatch

	// insist, if set, says whether to ask for the outcome of a transaction again when its time is up.
	insist func(client sim.NodeID, id history.ID) (again func() bool)
}

// addClients lets the last client go on alone in some seeds. No conflict then excuses an abort.
func (c teller) addClients(w *sim.World) {
	stalls := watchStalls(w, c.MaxStall, "no transfer committed")
	insistent := applies(w, semantics.InsistentTellers)
	if insistent && oneSeedIn(2, w) {
		c.insist = func(client sim.NodeID, id history.ID) func() bool {
			undecided := func() bool {
				return !w.Up(coordinator) || w.Node(coordinator) == nil || c.State(w.Node(coordinator), id) < Committed
			}
			return stalls.ask(client, "a decision was withheld", undecided)
		}
	}
	running := 0
	for range clients {
		w.AddClient(sim.Go(func(p *sim.Proc) {
			running++
			defer func() { running-- }() // also after a crash, or at a plan's limit of operations
			c.workload(p)
			if running == 1 && oneSeedIn(2, w) {
				c.pay(p, payment, stalls.begin(p.ID()))
			}
			if running == 1 && insistent && oneSeedIn(4, w) {
				c.pay(p, wholeBalance, stalls.beginWith(p.ID(), "no account was emptied"))
			}
		}))
	}
}

func (c TwoPhaseCommit) complete() TwoPhaseCommit {
	c.Participants = cmp.Or(c.Participants, 3)
	c.MaxStall = cmp.Or(c.MaxStall, 100*c.Timeout)
	require(c.Coordinator != nil, "set TwoPhaseCommit.Coordinator to the constructor of the coordinator")
	require(c.Participant != nil, "set TwoPhaseCommit.Participant to the constructor of a participant")
	require(c.Participants >= 2, "TwoPhaseCommit.Participants must be at least 2")
	require(c.Timeout > 0, "set TwoPhaseCommit.Timeout to how long the coordinator waits for votes")
	require(c.MaxStall >= 30*c.Timeout, "TwoPhaseCommit.MaxStall must be at least 30 times Timeout, as a client retries each transaction for 10")
	require(c.Call != nil, "set TwoPhaseCommit.Call to a function that sends one transaction")
	require(c.State != nil, "set TwoPhaseCommit.State to a function that reads a server")
	return c
}

func (c TwoPhaseCommit) accounts() int { return 2 * c.Participants }

// readAll reads all accounts. Their number comes from Build, which may have another size than Config.
func (c TwoPhaseCommit) readAll(p *sim.Proc, w *sim.World) {
	if w != nil {
		c.Participants = cmp.Or(settings.Of(w).Participants, c.Participants)
	}
	teller{TwoPhaseCommit: c}.do(p, p.NextOp(), twopc.Audit(c.accounts()))
}

// accountsIn is the highest number of an account in a history. Later ones are untouched, so no check needs them.
func accountsIn(h []history.Op) int {
	highest := 1
	for i := range h {
		tx, _ := h[i].Input.(ops.Transaction)
		for _, leg := range tx.Legs {
			n, _ := strconv.Atoi(strings.TrimPrefix(leg.Account, "a")) // the checker rejects other names
			highest = max(highest, n)
		}
	}
	return highest
}

func openingBalances(owners map[string]sim.NodeID, id sim.NodeID) map[string]int64 {
	balances := map[string]int64{}
	for _, account := range twopc.AccountNames(len(owners)) {
		if owners[account] == id {
			balances[account] = kit.InitialBalance
		}
	}
	return balances
}

func (c teller) workload(p *sim.Proc) {
	generator := twopc.Client{Config: twopc.Config{Accounts: c.accounts()}, Audits: 2, Width: 3}
	work := client.Workload[ops.Transaction]{Ops: 10, Think: sim.Uniform(0, c.Timeout), Draw: generator.Draw}
	for id, tx := range work.Operations(p) {
		c.do(p, id, tx)
	}
}

// pay makes a transfer that the balances allow. It asks until that commits.
func (c teller) pay(p *sim.Proc, transfer func(balances []int64) ops.Transaction, again func() bool) {
	for again() {
		p.Sleep(p.Duration("think", sim.Uniform(0, c.Timeout)))
		balances := c.do(p, p.NextOp(), twopc.Audit(c.accounts()))
		// The locks of the read may outlast its answer, so it is seldom repeated. A late transfer can change the balances.
		reread := p.Elapsed() + c.MaxStall/3
		for balances != nil && p.Elapsed() < reread && again() {
			p.Sleep(p.Duration("think", sim.Uniform(0, c.Timeout)))
			if c.do(p, p.NextOp(), transfer(balances)) != nil {
				return
			}
		}
	}
}

// wholeBalance moves all that the richest account has to the next one.
func wholeBalance(balances []int64) ops.Transaction {
	most := slices.Max(balances)
	richest := slices.Index(balances, most)
	tx := twopc.Audit(len(balances))
	tx.Legs[richest].Amount = -most
	tx.Legs[(richest+1)%len(balances)].Amount = most
	return tx
}

// payment moves 1 from the richest account to each of the others.
func payment(balances []int64) ops.Transaction {
	most := slices.Max(balances)
	richest := slices.Index(balances, most)
	tx := twopc.Audit(len(balances))
	for i := range min(int64(len(balances)), most) {
		tx.Legs[i].Amount++
		tx.Legs[richest].Amount--
	}
	return tx
}

// do records a transaction, and sends it until its outcome is known or its time is up.
// It returns the balances if the transaction has committed.
func (c teller) do(p *sim.Proc, id history.ID, tx ops.Transaction) []int64 {
	op := p.Invoke(id, tx)
	deadline := p.Elapsed() + 10*c.Timeout
	again := never
	if c.insist != nil {
		again = c.insist(p.ID(), id)
	}
	endFirstCall := c.firstCalls.begin(p.ID())
	for first := true; p.Elapsed() < deadline || again(); first = false {
		balances, outcome := c.Call(p, coordinator, id, tx)
		if first {
			endFirstCall(outcome)
		}
		switch outcome {
		case Committed:
			require(len(balances) == len(tx.Legs), "with Committed, TwoPhaseCommit.Call must return a balance for each leg, also on a retry")
			op.OK(ops.Settlement{Balances: balances})
			if !tx.ReadOnly() {
				p.Reached(transferCommitted)
			}
			return balances
		case Aborted:
			op.Failed("aborted")
			return nil
		}
		p.Sleep(c.Timeout / 10)
	}
	op.Unknown("no answer in time")
	return nil
}

func (c TwoPhaseCommit) sizing() sizing {
	return sizing{"TwoPhaseCommit", "Participants", c.Participants, c.Sizes}
}
