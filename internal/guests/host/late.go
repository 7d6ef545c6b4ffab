package host

import "time"

// lateShare divides the time that a long wait has lasted into the least time until a server's next timer.
const lateShare = 16

// putOff returns the time until the guest's next timer fires under guests.LateTimers, given the time until it is due.
func (n *node) putOff(due time.Duration) time.Duration {
	late, now := &n.account.Late, n.kernel.Now()
	if late.Since == 0 || now < late.From || due < shortTimer || !n.proc.ID().IsServer() || len(n.checks.open) > 0 {
		return due
	}
	least := (now - late.Since) / lateShare
	late.Used = late.Used || least > due
	return max(due, least)
}

// Wake implements guests.Server.
func (n *node) Wake() {
	if n.Running() && n.dozes {
		n.kernel.Interrupt(sigcont{})
	}
}
