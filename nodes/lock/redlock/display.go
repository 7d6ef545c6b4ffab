package redlock

import "distsim/sim"

// Display shows the keys as leases in the player.
func (n *Node) Display(d *sim.Display) {
	d.Value("node", "lock server")
	for _, e := range n.keys {
		d.Lease(e.name, e.state.Owner.Client, 0, e.state.Ends)
	}
}

// Display shows in the player until when the client believes that its lock is valid.
func (u *user) Display(d *sim.Display) {
	if u.lease.until != 0 {
		d.MonotonicLease(u.lease.lock, u.ID(), 0, u.lease.until)
	}
}
