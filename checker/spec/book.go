package spec

import (
	"math/bits"
	"slices"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// book is a history of a bank as its answers pin it down. A balance is the
// initial one and the amounts of the transactions that took effect so far, in
// whatever order, so each balance in an answer says which those can be.
type book struct {
	*bank
	deals []deal    // by invocation
	moved [][]*deal // by account: the deals that add to it, or may, by invocation
	page  page
	told  []int // the deals that the answer at hand says something about
}

// deal is what is known of one transaction.
type deal struct {
	*history.Op
	in       ops.Transaction
	out      ops.Settlement
	moves    bool    // it took effect, or may have
	number   int     // among the deals
	accounts []int   // beside its legs
	amount   []int64 // what it then adds, by account

	// lo and hi enclose the instant at which it took effect: at first the moments of
	// its invocation and its answer.
	lo, hi uint64

	seen  relation // scratch: how it lies to the answer at hand
	first uint64   // if in doubt: the least lo of the answers that may show it
}

// relation is what an answer says about another transaction.
type relation uint8

const (
	open   relation = iota // nothing
	shown                  // it took effect before
	hidden                 // it did not
)

func (b *bank) read(part []history.Op) *book {
	k := &book{bank: b, deals: make([]deal, len(part)), moved: make([][]*deal, len(b.accounts))}
	amounts := make([]int64, len(part)*len(b.accounts))
	accounts := make([]int, 0, 2*len(part)) // a transfer has two legs
	for i := range part {
		o, d := &part[i], &k.deals[i]
		d.Op, d.in, d.lo, d.hi = o, o.Input.(ops.Transaction), o.Invoked, never
		d.out, _ = o.Output.(ops.Settlement)
		if o.Outcome != history.Unknown {
			d.hi = o.Returned
		}
		d.moves = o.Outcome != history.Failed && d.out.Short == "" && !d.in.ReadOnly()
		d.amount, amounts = amounts[:len(b.accounts)], amounts[len(b.accounts):]
		for _, leg := range d.in.Legs {
			account := b.index[leg.Account]
			d.amount[account], accounts = leg.Amount, append(accounts, account)
			if d.moves && leg.Amount != 0 {
				k.moved[account] = append(k.moved[account], d)
			}
		}
		d.number, d.accounts = i, accounts[len(accounts)-len(d.in.Legs):]
	}
	return k
}

// settled reports that the answer shows balances.
func (d *deal) settled() bool {
	return d.Outcome == history.OK && d.out.Short == "" && len(d.out.Balances) == len(d.in.Legs)
}

// page is one balance in an answer, taken apart.
type page struct {
	rest int64   // what the open transactions must add up to
	open []*deal // those on the account that may have taken effect before
	sums []int64 // scratch: the sum of each choice of them
}

// openLimit bounds the work on a page, which doubles with each open transaction.
// A page with more is taken to say nothing.
const openLimit = 12

// turn opens the page of the i-th balance of an answer.
func (k *book) turn(x *deal, i int) *page {
	account := x.accounts[i]
	p := &k.page
	p.rest, p.open = x.out.Balances[i]-x.in.Legs[i].Amount-k.initial, p.open[:0]
	for _, d := range k.moved[account] {
		if d.Invoked > x.hi {
			break
		}
		switch {
		case d.lo > x.hi: // no break: windows begin in another order than invocations
		case d == x || d.seen == hidden:
		case d.seen == shown || d.hi < x.lo:
			p.rest -= d.amount[account]
		default:
			p.open = append(p.open, d)
		}
	}
	return p
}

// solve finds which choices of the open transactions explain the balance: those in
// all of them, those in some, and whether there are any.
func (p *page) solve(account int) (all, some uint, found bool) {
	if len(p.open) > openLimit {
		return 0, ^uint(0), true
	}
	if choices := 1 << len(p.open); len(p.sums) < choices {
		p.sums = make([]int64, choices)
	}
	all = ^uint(0)
	for choice := uint(0); choice < 1<<len(p.open); choice++ {
		if choice > 0 {
			first := bits.TrailingZeros(choice)
			p.sums[choice] = p.sums[choice&(choice-1)] + p.open[first].amount[account]
		}
		if p.sums[choice] == p.rest {
			all, some, found = all&choice, some|choice, true
		}
	}
	return all, some, found
}

// narrow draws the windows of all transactions together, as far as the answers
// say who came before whom. Every legal order keeps within them.
func (k *book) narrow() {
	for range narrowings {
		for i := range k.deals {
			k.relate(&k.deals[i])
			k.tighten(&k.deals[i])
		}
	}
}

// narrowings is how often the answers are read: what a later one says can help to
// read an earlier one.
const narrowings = 3

// relate finds what an answer says about the other transactions. What one balance
// says helps to read the next, so those that leave something open are read twice.
func (k *book) relate(x *deal) {
	k.forget()
	if !x.settled() {
		return
	}
	var done uint64 // a bit for each of the first 64 balances that has nothing more to say
	for i := range 2 * len(x.in.Legs) {
		if i %= len(x.in.Legs); done>>i&1 == 1 {
			continue
		}
		p := k.turn(x, i)
		all, some, found := p.solve(x.accounts[i])
		if !found {
			return // impossible; nothing follows from it
		}
		if all == some {
			done |= 1 << i
		}
		for j, d := range p.open {
			switch {
			case all>>j&1 == 1:
				k.tell(d, shown)
			case some>>j&1 == 0:
				k.tell(d, hidden)
			}
		}
	}
}

// tell notes what the answer at hand says about a transaction.
func (k *book) tell(d *deal, r relation) { d.seen, k.told = r, append(k.told, d.number) }

// forget what the last answer said.
func (k *book) forget() {
	for _, i := range k.told {
		k.deals[i].seen = open
	}
	k.told = k.told[:0]
}

// tighten: what was shown came before x, and what was hidden after it or never.
func (k *book) tighten(x *deal) {
	slices.Sort(k.told)
	for _, i := range k.told {
		switch d := &k.deals[i]; d.seen {
		case shown:
			x.lo, d.hi = max(x.lo, d.lo), min(d.hi, x.hi)
		case hidden:
			d.lo, x.hi = max(d.lo, x.lo), min(x.hi, d.hi)
		}
	}
}
