package host

import (
	"time"

	"distsim/internal/doubt"
	"distsim/internal/guests"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/guests/system/wire"
)

// A program may exit for exitGrace after a fault has killed one of its processes. It is then started again.
const exitGrace, defaultRestart = 10 * time.Second, time.Second

// sigkill is the timer that delivers the queued kills.
type sigkill struct{}

func (sigkill) TypeName() string { return "guest.sigkill" }

// children are the processes beside the first.
type children struct {
	count        int
	queued, sent []guests.Kill
	graceEnds    time.Duration // on the node's monotonic clock
}

// Children implements guests.Parent.
func (n *node) Children() int {
	if !n.Running() {
		return 0
	}
	return n.children.count
}

// KillChild implements guests.Parent.
func (n *node) KillChild(k guests.Kill) {
	n.children.queued = append(n.children.queued, k)
	n.kernel.Interrupt(sigkill{})
}

func (n *node) sendKills() {
	c := &n.children
	for _, k := range c.queued {
		n.tell(&wire.Message{Kind: wire.Kill, Name: k.Title, N: k.Pick})
	}
	c.queued, c.sent = nil, append(c.sent, c.queued...)
}

// onKilled reports whether a kill was under way.
func (n *node) onKilled(process int64, title string) bool {
	c := &n.children
	if len(c.sent) == 0 {
		return false
	}
	k := c.sent[0]
	if c.sent = c.sent[1:]; process == 0 {
		n.proc.Logf("distsim: no child process has %q in its title, so none is killed", k.Title)
		n.raise(doubt.New(doubt.Note, "", "had no child process with %q in its title for a fault to kill", k.Title))
		return true
	}
	n.proc.Logf(guesttrace.Killed+"process %d (%s)", process, title)
	c.graceEnds = n.proc.Elapsed() + exitGrace
	k.Done(title)
	return true
}

func (n *node) lostChild() bool {
	return n.children.graceEnds > 0 && n.proc.Elapsed() < n.children.graceEnds
}

// anyKilled reports whether a fault has killed a process of this incarnation.
func (c *children) anyKilled() bool { return c.graceEnds > 0 }
