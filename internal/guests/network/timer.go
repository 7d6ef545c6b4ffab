package network

import (
	"container/heap"
	"time"

	"distsim/internal/semantics"
)

// The timeouts of Linux with its default settings.
const (
	minRetry   = 200 * time.Millisecond // added to the round-trip time
	maxRetry   = 2 * time.Minute
	synRetry   = time.Second
	noRoute    = 3 * time.Second // to an address that no node has
	synTimeout = 127 * time.Second
	ackTimeout = 924 * time.Second

	// For how long an orphan goes on without progress. The last two are measured on loopback.
	finTimeout    = 60 * time.Second  // its peer has acknowledged everything, but does not close
	orphanTimeout = 108 * time.Second // its peer does not acknowledge
	orphanBlocked = 340 * time.Second // its peer does not read
)

// linearTries is how many timeouts pass before the wait begins to double, as with Linux's
// tcp_thin_linear_timeouts. If it doubled from the first, the mean delay at 30% loss would be unbounded.
const linearTries = 5

// backoff is the time until the next retransmission or window probe.
func (c *conn) backoff() time.Duration {
	return min(c.firstBackoff()<<min(max(c.tries-linearTries, 0), 10), maxRetry)
}

func (c *conn) firstBackoff() time.Duration {
	if c.state != established {
		return synRetry
	}
	return min(c.rtt+max(minRetry, ackDelay+4*c.jitter), maxRetry)
}

// waiting reports whether the connection needs an answer from its peer.
func (c *conn) waiting() bool { return len(c.flight) > 0 || c.blocked }

func (c *conn) userTimeout() time.Duration { return time.Duration(c.timeouts.User) * time.Millisecond }

// giveUpAt is when a connection that is waiting, or an orphan, times out.
func (c *conn) giveUpAt() time.Duration {
	switch {
	case c.peer == 0:
		return c.progressAt + noRoute
	case c.orphan:
		return c.progressAt + c.orphanLife()
	case c.userTimeout() > 0:
		return c.progressAt + c.patience()
	case c.state != established:
		return c.progressAt + synTimeout
	case c.blocked: // for as long as the peer answers the probes
		return max(c.progressAt, c.heardAt) + ackTimeout
	}
	return c.progressAt + ackTimeout
}

// orphanLife is how long an orphan goes on without progress. No user timeout keeps it for longer than other connections.
func (c *conn) orphanLife() time.Duration {
	switch {
	case !c.stack.Rules.Has(semantics.OrphanTimeout) || !c.waiting():
		return finTimeout
	case c.userTimeout() > 0:
		return min(c.patience(), ackTimeout)
	case c.blocked:
		return orphanBlocked
	}
	return orphanTimeout
}

// patience is how long a connection with a user timeout waits. Linux checks that only when it retransmits or
// probes, so a delayed acknowledgement never exceeds it.
func (c *conn) patience() time.Duration {
	switch {
	case !c.stack.Rules.Has(semantics.UserTimeout):
		return c.userTimeout()
	case c.state != established:
		return max(c.firstBackoff(), c.userTimeout())
	}
	return c.firstBackoff() + c.userTimeout()
}

// keepAliveAt is when the next probe of an idle connection is due; 0: never.
func (c *conn) keepAliveAt() time.Duration {
	switch {
	case c.timeouts.Idle == 0:
		return 0
	case c.probes == 0:
		return c.heardAt + time.Duration(c.timeouts.Idle)*time.Second
	}
	return c.probedAt + time.Duration(max(c.timeouts.Interval, 1))*time.Second
}

// deadline is when onTimer has something to do; 0: never.
func (c *conn) deadline() time.Duration {
	switch {
	case c.state == closed:
		return 0
	case c.waiting():
		return earlier(c.ackAt, min(c.retryAt, c.giveUpAt()))
	case c.orphan:
		return earlier(c.ackAt, c.giveUpAt())
	}
	return earlier(c.ackAt, c.keepAliveAt())
}

func earlier(a, b time.Duration) time.Duration {
	if a == 0 || b == 0 {
		return max(a, b)
	}
	return min(a, b)
}

func (c *conn) onTimer(now time.Duration) {
	due := func(at time.Duration) bool { return at != 0 && at <= now }
	c.ackNow = c.ackNow || due(c.ackAt)
	switch {
	case c.peer == 0 && due(c.giveUpAt()):
		c.drop(errNoRoute)
	case (c.waiting() || c.orphan) && due(c.giveUpAt()):
		c.drop(errTimedOut)
	case c.waiting() && due(c.retryAt):
		c.retry(now)
	case !c.waiting() && !c.orphan && due(c.keepAliveAt()):
		c.keepAlive(now)
	}
}

// retry sends the oldest segment again. Its acknowledgement tells which others are lost.
func (c *conn) retry(now time.Duration) {
	c.tries++
	c.retryAt = now + c.backoff()
	if c.blocked {
		c.transmit(&packet{name: probe})
	} else {
		c.flight[0].due = true
	}
}

func (c *conn) keepAlive(now time.Duration) {
	dead := c.probes >= int(c.timeouts.Probes)
	if c.userTimeout() > 0 {
		dead = c.probes > 0 && now-c.heardAt >= c.userTimeout()
	}
	if dead {
		c.abort(errTimedOut)
		return
	}
	c.probes, c.probedAt = c.probes+1, now
	c.transmit(&packet{name: probe})
}

// timerDue is the one timer of the kernel that all connections of a node share.
type timerDue struct{}

func (timerDue) TypeName() string { return "tcp.timer" }

// expire serves the connections that are due.
func (s *Stack) expire() {
	for now := s.now(); len(s.timers) > 0 && s.timers.next() <= now; {
		c := s.timers[0]
		s.timers.set(c, 0)
		s.touch(c)
		if c.state != closed {
			c.onTimer(now)
		}
	}
}

// arm sets the kernel's timer for the earliest connection.
func (s *Stack) arm() {
	next := s.timers.next()
	if next == s.alarm {
		return
	}
	s.alarm = next
	switch wait := max(next-s.now(), 0); {
	case s.machine == nil && next == 0:
		s.env.Cancel(timerDue{})
	case s.machine == nil:
		s.env.Arm(timerDue{}, wait)
	case next != 0:
		s.machine.After(wait, func() {
			if s.alarm == next {
				s.Receive(0, timerDue{})
			}
		})
	}
}

// timers is a heap of connections, by when they are due.
type timers []*conn

// next is when the earliest is due; 0: never.
func (t timers) next() time.Duration {
	if len(t) == 0 {
		return 0
	}
	return t[0].due
}

// set moves a connection to another time, or removes it if that is 0.
func (t *timers) set(c *conn, due time.Duration) {
	was := c.due
	c.due = due
	switch {
	case due == was:
	case was == 0:
		heap.Push(t, c)
	case due == 0:
		heap.Remove(t, c.index)
	default:
		heap.Fix(t, c.index)
	}
}

func (t timers) Len() int           { return len(t) }
func (t timers) Less(i, j int) bool { return t[i].due < t[j].due }

func (t timers) Swap(i, j int) {
	t[i], t[j] = t[j], t[i]
	t[i].index, t[j].index = i, j
}

func (t *timers) Push(x any) {
	c := x.(*conn)
	c.index = len(*t)
	*t = append(*t, c)
}

func (t *timers) Pop() any {
	last := len(*t) - 1
	c := (*t)[last]
	(*t)[last], *t = nil, (*t)[:last]
	return c
}
