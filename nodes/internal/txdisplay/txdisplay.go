// Package txdisplay shows the transactions of the commit protocols in the player.
package txdisplay

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/nodes/twopc/bank"
	"distsim/nodes/twopc/invariant"
	"distsim/sim"
)

// recent is how many of a node's latest transactions are shown.
const recent = 4

// Coordinator shows how many votes each recent transaction has, and its decision.
func Coordinator(d *sim.Display, changes []invariant.Change) {
	for _, tx := range latest(changes) {
		p := progressOf(tx, changes)
		votes := ""
		if p.asked > 0 {
			votes = fmt.Sprintf("%d/%d yes", p.votes, p.asked)
		}
		d.Transaction(tx.String(), votes, p.decision, false)
	}
}

// Participant shows the recent transactions, all that hold locks, and the locked accounts. It has voted no on those of refused.
// blocks says whether a yes leaves it unable to decide by itself.
func Participant(d *sim.Display, changes []invariant.Change, held []bank.Lock, refused []bank.Tx, blocks bool) {
	all := latest(changes)
	var accounts []string
	for _, lock := range held {
		accounts = append(accounts, lock.Account)
		if !slices.Contains(all, lock.Tx) {
			all = append(all, lock.Tx)
		}
	}
	d.Value("locks", cmp.Or(strings.Join(accounts, " "), "none"))
	for _, tx := range all {
		p := progressOf(tx, changes)
		vote := ""
		switch {
		case p.prepared:
			vote = "yes"
		case slices.Contains(refused, tx):
			vote = "no"
		}
		d.Transaction(tx.String(), vote, p.decision, blocks && p.prepared && p.decision == "")
	}
}

// latest lists the transactions that have changed last, oldest first.
func latest(changes []invariant.Change) []bank.Tx {
	var all []bank.Tx
	for i := len(changes) - 1; i >= 0 && len(all) < recent; i-- {
		if !slices.Contains(all, changes[i].Tx) {
			all = append(all, changes[i].Tx)
		}
	}
	slices.Reverse(all)
	return all
}

// progress is what a node's changes say about one transaction.
type progress struct {
	asked, votes int
	prepared     bool
	decision     string
}

func progressOf(tx bank.Tx, changes []invariant.Change) (p progress) {
	for _, c := range slices.Backward(changes) {
		if c.Tx != tx {
			continue
		}
		switch c.State {
		case invariant.Committed:
			p.decision = "commit"
		case invariant.Aborted:
			p.decision = "abort"
		case invariant.PreCommitted:
			if p.decision == "" {
				p.decision = "precommit"
			}
		case invariant.Voted:
			p.votes++
		case invariant.Prepared:
			p.prepared = true
			return p
		case invariant.Waiting:
			p.asked = len(c.Of)
			return p
		}
	}
	return p
}
