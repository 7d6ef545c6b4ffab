package accounts

import (
	"fmt"
	"strings"
	"time"

	"distsim/nodes/events"
	"distsim/nodes/events/snapshot"
	"distsim/sim"
)

// Teller pays money into accounts and out of them, and pays out no more than there is. After a
// crash it restores each account from its snapshot. Before it ends it reads all events, so that the
// history has them.
type Teller struct {
	Accounts int
	Think    sim.Dist // pause before each command
	Until    time.Duration
	Build    func() Build // nil: Euros

	Snapshots snapshot.Keeper[int] // nil: none
	Every     int64                // save a snapshot after so many events
}

type account = events.Aggregate[int]

// Node builds the teller's Proc, anew for every incarnation; for World.AddClient.
func (c Teller) Node() sim.Node {
	t := &teller{Teller: c}
	t.Proc = sim.NewProc(t.run)
	return t
}

// teller is a running Teller.
type teller struct {
	Teller
	*sim.Proc
	opened []*desk // in the order of their first use
}

// View shows each account as the teller has loaded it, and the version of its latest snapshot.
func (c *teller) View(v *sim.View) {
	if !v.Wants("accounts") && !v.Wants("snapshots") {
		return
	}
	var accounts, snapshots []string
	for _, d := range c.opened {
		accounts = append(accounts, fmt.Sprintf("%s=%d at version %d", d.Stream, d.State(), d.Version()))
		if d.saved > 0 {
			snapshots = append(snapshots, fmt.Sprintf("%s version %d", d.Stream, d.saved))
		}
	}
	v.Text("accounts", strings.Join(accounts, ", "))
	v.Text("snapshots", strings.Join(snapshots, ", "))
}

func (c *teller) run(p *sim.Proc) {
	s, build, desks := events.Open(p), Build(Euros{}), map[string]*desk{}
	if c.Build != nil {
		build = c.Build()
	}
	for p.Elapsed() < c.Until {
		p.Sleep(p.Duration("think", c.Think))
		name := fmt.Sprintf("account-%d", 1+p.Intn("account", c.Accounts))
		if desks[name] == nil {
			desks[name] = &desk{account: &account{Stream: name, Fold: build.fold}}
			c.opened = append(c.opened, desks[name])
			c.restore(p, s, desks[name])
		}
		amount := 10 + 10*p.Intn("amount", 9)
		if p.Intn("out", 3) == 0 {
			amount = -amount
		}
		build.begin(p, s)
		desks[name].Do(s, build.change(amount))
		c.save(p, desks[name])
	}
	s.ReadAll(1, 0, 0)
}

// desk is an account and the version of its latest snapshot.
type desk struct {
	*account
	saved int64
}

// restore loads an account: its snapshot, and the events after it.
func (c Teller) restore(p *sim.Proc, s *events.Session, d *desk) {
	if c.Snapshots == nil {
		return
	}
	found := c.Snapshots.Restore(p.Env, d.account)
	d.saved = d.Version()
	if d.Load(s) && found && d.Version() == d.saved {
		p.Reached("snapshot without later events")
	}
}

// save saves a snapshot if one is due. One that fails is due again after the next command.
func (c Teller) save(p *sim.Proc, d *desk) {
	if c.Snapshots != nil && d.Version() >= d.saved+c.Every && c.Snapshots.Save(p, d.account) == nil {
		d.saved = d.Version()
	}
}
