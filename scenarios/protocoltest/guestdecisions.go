package protocoltest

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"distsim/internal/guests/observed"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// transactionsField is the one of a guest.State that the invariants of two-phase commit read.
const transactionsField = "transactions"

func showsTransactions(server func() sim.Node) bool {
	return slices.Contains(stateFields(server), transactionsField)
}

// The rules of a decisionWatch.
const (
	agreementRule = iota
	reversalRule
)

// A decisionWatch compares the decisions that guests show. A vote can pass unseen, so it does not check that all have voted yes.
type decisionWatch struct {
	panel   *sim.Panel
	servers sim.PerNode[shownDecisions]
	shown   []sim.NodeID // the servers that have the field
}

// shownDecisions are those of one server.
type shownDecisions struct {
	node      observed.Node // the incarnation
	state     *observed.State
	byID      map[string]TxState
	forgotten map[string]bool   // a late copy of a request may prepare and abort these without harm
	seen      [Aborted + 1]bool // in any incarnation
}

func observeDecisions(w *sim.World, servers []func() sim.Node) {
	d := &decisionWatch{}
	var hidden []string
	for i, server := range servers {
		if showsTransactions(server) {
			d.shown = append(d.shown, sim.Server(i+1))
		} else {
			hidden = append(hidden, sim.Server(i+1).String())
		}
	}
	if len(hidden) > 0 {
		facts := settings.Of(w)
		facts.Unchecked = append(facts.Unchecked, fmt.Sprintf("the decisions in the memory of %s; give their guest.State the field %q",
			strings.Join(hidden, ", "), transactionsField))
	}
	if len(hidden) == len(servers) {
		return
	}
	d.panel = sim.NewPanel(d.look, "twopc.agreement", "twopc.no-reversal")
	w.AddInvariant(append(d.panel.Invariants(), stateFits(d.missing))...)
}

// missing names a server that has taken part in a commit without showing it, or says that none has shown a commit.
func (d *decisionWatch) missing() (sim.NodeID, string) {
	decided := slices.ContainsFunc(d.shown, func(id sim.NodeID) bool {
		own := d.servers.Of(id)
		return own.seen[Committed] || slices.Contains(slices.Collect(maps.Values(own.byID)), Prepared) // it may yet commit
	})
	for _, id := range d.shown {
		own := d.servers.Of(id)
		if decided && slices.Contains(own.seen[:], true) {
			continue
		}
		var field any
		if own.state != nil {
			field = own.state.Fields[transactionsField]
		}
		return id, fmt.Sprintf(`the field "transactions" is %.80s; it must map ids to prepared, committed or aborted`, observed.Text(field))
	}
	return 0, ""
}

func (d *decisionWatch) look(w *sim.World, id sim.NodeID) {
	if !id.IsServer() {
		return
	}
	own := d.servers.Of(id)
	if own.forgotten == nil {
		own.forgotten = map[string]bool{}
	}
	node, _ := w.Node(id).(observed.Node)
	if node != own.node { // a decision need not have been synced, so it counts only if the server shows it again
		*own = shownDecisions{node: node, forgotten: own.forgotten, seen: own.seen}
	}
	if node == nil || node.State() == own.state {
		return
	}
	before := own.byID
	own.state = node.State()
	own.byID = transactionsOf(node)
	for tx := range before {
		own.forgotten[tx] = own.forgotten[tx] || own.byID[tx] == Unknown
	}
	for _, tx := range slices.Sorted(maps.Keys(own.byID)) {
		own.seen[own.byID[tx]] = true
		if now := own.byID[tx]; now != before[tx] && !own.forgotten[tx] {
			d.judge(w, id, tx, before[tx], now)
		}
	}
}

var stateNames = [...]string{Prepared: "prepared", Committed: "committed", Aborted: "aborted"}

func (d *decisionWatch) judge(w *sim.World, id sim.NodeID, tx string, was, now TxState) {
	report := func(rule int, detail string, nodes ...sim.NodeID) {
		v := &sim.Violation{Detail: detail, Nodes: nodes, Subject: tx}
		for _, n := range nodes {
			v.Fields = append(v.Fields, sim.Place{Node: n, Field: transactionsField + "." + tx})
		}
		d.panel.Report(rule, v)
	}
	if was >= Committed {
		report(reversalRule, fmt.Sprintf("%v had %s %s, but has changed it to %s", id, stateNames[was], tx, stateNames[now]), id)
	}
	for _, other := range w.Servers() {
		shown := d.servers.Of(other)
		if theirs := shown.byID[tx]; w.Up(other) && min(now, theirs) >= Committed && now != theirs && !shown.forgotten[tx] {
			report(agreementRule, fmt.Sprintf("%v has %s %s, which %v has %s", id, stateNames[now], tx, other, stateNames[theirs]), id, other)
		}
	}
}

// transactionsOf leaves out those in a state that it does not know, such as that of collecting votes.
func transactionsOf(node observed.Node) map[string]TxState {
	if node == nil || node.State() == nil {
		return nil
	}
	field := node.State().Fields[transactionsField]
	shown, ok := field.(map[string]any)
	if !ok && field != nil {
		node.RejectState(`the field "transactions" must be a map from the id of a transaction to its state`)
	}
	all := map[string]TxState{}
	for tx, state := range shown {
		switch observed.Word(observed.Text(state)) {
		case "prepared":
			all[tx] = Prepared
		case "committed", "commit":
			all[tx] = Committed
		case "aborted", "abort", "rollback", "rolledback":
			all[tx] = Aborted
		}
	}
	return all
}

// noneInDoubt names a participant that still waits for a decision.
func (c GuestTwoPhaseCommit) noneInDoubt(w *sim.World) error {
	for n := range c.Participants {
		id := sim.Server(2 + n)
		node, _ := w.Node(id).(observed.Node)
		shown := transactionsOf(node)
		for _, tx := range slices.Sorted(maps.Keys(shown)) {
			if shown[tx] == Prepared {
				return fmt.Errorf("%v is still in doubt about %s", id, tx)
			}
		}
	}
	return nil
}
