package host

import (
	"fmt"

	"distsim/internal/guests"
	"distsim/internal/guests/container"
)

// restartsAfter reports whether a supervisor starts the program again after an exit.
func (n *node) restartsAfter(succeeded bool) bool {
	switch n.rules.Restart {
	case container.Never:
		return false
	case container.OnFailure:
		return !succeeded && !n.outOfAttempts()
	}
	return n.spec.Restart > 0
}

// retries counts the restarts that have led to this incarnation. As in Docker, a start by anything else resets it.
func (n *node) retries() int {
	if r := n.machine.Retries; r.As == n.proc.Incarnation() {
		return r.Count
	}
	return 0
}

func (n *node) countRetry() {
	n.machine.Retries = guests.Retries{Count: n.retries() + 1, As: n.proc.Incarnation() + 1}
}

func (n *node) outOfAttempts() bool { return n.rules.Attempts > 0 && n.retries() >= n.rules.Attempts }

// usedAttempts continues the sentence about an exit after which the policy gives up.
func (n *node) usedAttempts() string {
	if !n.outOfAttempts() {
		return ""
	}
	return fmt.Sprintf("; it stays down, as its restart policy has a limit of %d", n.rules.Attempts)
}

// mayStayDown reports whether exit status 0 is no failure by itself. A service without a port that first ends after a
// fault, although the setup has waited for the jobs, is a worker that has given up.
func (n *node) mayStayDown() bool {
	if m := n.machine; !m.Listened {
		return n.rules.MayEnd && (m.IsJob || !n.account.Faulted)
	}
	return n.rules.MayEnd && n.rules.Restart == container.OnFailure
}

// stayDown ends a service for good. One that has never opened a port is a job.
func (n *node) stayDown(what string) {
	m := n.machine
	m.Exits, m.Completed, m.IsJob = nil, !m.Listened, !m.Listened
	switch {
	case m.Listened:
		what += "; it stays down, as its restart policy is on-failure"
		n.warn(what)
	case !n.kernel.SettingUp():
		n.warn("exited with status 0 once the clients had begun, and stayed down like a job; if it must keep running, give it x-sim: {role: server}")
	}
	n.halt(what)
}
