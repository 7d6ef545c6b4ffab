package host

import (
	"fmt"
	"time"

	"distsim/internal/doubt"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/guests/container"
)

// restartsAfter reports whether a supervisor starts the program again after an exit.
func (n *node) restartsAfter(succeeded bool) bool {
	switch n.settings.Restart {
	case container.Never:
		return false
	case container.OnFailure:
		return !succeeded && !n.outOfAttempts()
	}
	return n.spec.Restart > 0
}

// retries counts the restarts that have led to this incarnation. As in Docker, a start by anything else resets it,
// and a long life does not.
func (n *node) retries() int {
	if r := n.machine.Retries; r.As == n.proc.Incarnation() {
		return r.Count
	}
	return 0
}

func (n *node) countRetry() {
	m := n.machine
	var previous time.Duration
	if n.retries() > 0 && n.kernel.Now()-m.Booted() < guests.LongLife {
		previous = m.Retries.Delay
	}
	m.Retries = guests.Retries{Count: n.retries() + 1, As: n.proc.Incarnation() + 1, Delay: guests.NextRestartDelay(previous)}
}

func (n *node) outOfAttempts() bool {
	return n.settings.Attempts > 0 && n.retries() >= n.settings.Attempts
}

// whyNoRestart continues the sentence about an exit after which the policy leaves a service down.
func (n *node) whyNoRestart() string {
	switch {
	case n.spec.Container != nil && n.machine.Listened && n.settings.Attempts == 0 && !n.restartsAfter(false):
		return "; it stays down, as no restart policy applies"
	case !n.outOfAttempts():
		return ""
	}
	return fmt.Sprintf("; it stays down, as its restart policy has a limit of %d", n.settings.Attempts)
}

// isAwaitedAsHealthy reports whether the setup phase waits for its health check, so that it is no job.
func (n *node) isAwaitedAsHealthy() bool {
	c := n.spec.Container
	return c != nil && len(c.Health) > 0 && n.kernel.SettingUp()
}

// mayStayDown reports whether exit status 0 need not be a failure.
func (n *node) mayStayDown() bool {
	return n.settings.MayEnd && (!n.machine.Listened || n.settings.Restart == container.OnFailure)
}

// endForGood follows such an exit. A service without a port that ends only after a fault is a worker that has given up.
func (n *node) endForGood(exit evidence.Exit, stack string) {
	outlived, err := n.lifeWithoutFaults()
	switch {
	case err != nil:
		n.abort(err.Error())
	case outlived == 0:
		n.stayDown(exit.String())
	default:
		what, exit := n.logs.lastWords().tell(exit)
		what += fmt.Sprintf("; it is no job, since without faults it is still running after %v", outlived)
		n.failFor(evidence.Evidence{Exits: []evidence.Exit{exit}}, "exit", what, running(stack))
	}
}

// lifeWithoutFaults is guests.Machine.Outlives, or 0 if there is no need to ask.
func (n *node) lifeWithoutFaults() (time.Duration, error) {
	m := n.machine
	if m.Listened || !n.account.Faulted {
		return 0, nil
	}
	n.account.Computing.Store(true) // the other run has a watchdog of its own
	defer n.account.Computing.Store(false)
	return m.Outlives(n.kernel.Now())
}

// stayDown ends a service for good. One that has never opened a port is a job.
func (n *node) stayDown(what string) {
	m := n.machine
	m.Exits, m.Completed = nil, !m.Listened
	switch {
	case m.Listened:
		const why = "; it stays down, as its restart policy is on-failure"
		what += why
		n.raise(doubt.New(doubt.EarlyExit, "keep it in the foreground, or give it restart: always", "exited with status 0%s", why))
	case !n.kernel.SettingUp():
		n.raise(doubt.New(doubt.EarlyExit, "if it must keep running, give it x-sim: {role: server}", "exited with status 0 once the clients had begun, and stayed down like a job"))
	}
	n.halt(what)
}
