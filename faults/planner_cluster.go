package faults

import (
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/kernel/role"
	"distsim/internal/plan/leading"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// A cluster watches guests for a script: which server leads, and which answers the clients. It takes roles from views.
// Without those it infers them from traffic, and a wrong guess only wastes a stage.
type cluster struct {
	w   *sim.World
	gap sim.Time // a longer silence ends an exchange

	groups    *leading.Groups
	exchanges []exchange // the latest of each pair of servers, oldest first

	repliers sim.PerNode[sim.NodeID] // by client: the server that has last sent it data
	askedAt  sim.PerNode[sim.Time]   // by server: when a client has last sent it data
	syncs    sim.PerNode[uint64]     // by server
	syncedAt sim.Time                // when one of those has last grown
	open     []int                   // operations, as indexes of the history
	cursor   int                     // the operations before it are in open, or have ended
	results  []result                // in the order of their ends
}

// An exchange is messages between two servers in quick succession. Leaders and candidates begin those.
type exchange struct {
	first, second sim.NodeID // in the order in which they have spoken
	began, latest sim.Time
	turns         int    // 1: a request; 2: with its reply; 3: and a further request
	syncs         uint64 // of the second, at the beginning
}

// A result is an operation that has ended.
type result struct {
	client, server sim.NodeID
	began, ended   sim.Time
	ok             bool
	writes         bool // it is not known to be a read
	locks          bool // the client has been granted a lock
}

func watchCluster(w *sim.World, gap sim.Time) *cluster {
	c := &cluster{w: w, gap: gap, groups: leading.Watch(w), cursor: w.Invoked()}
	w.AddInvariant(sim.ObserveSends(c.sent), sim.Observe(c.stepped))
	return c
}

func (c *cluster) sent(w *sim.World, from, to sim.NodeID, m sim.Message) {
	if from == to || !hasNews(m) {
		return
	}
	if from.IsClient() {
		*c.askedAt.Of(to) = w.Now()
		return
	}
	if to.IsClient() {
		*c.repliers.Of(to) = from
		return
	}
	x := exchange{first: from, second: to, began: w.Now(), syncs: w.Syncs(to)}
	ofPair := func(x exchange) bool { return x.first == from && x.second == to || x.first == to && x.second == from }
	if i := slices.IndexFunc(c.exchanges, ofPair); i >= 0 {
		if w.Now()-c.exchanges[i].latest <= c.gap {
			x = c.exchanges[i]
		}
		c.exchanges = slices.Delete(c.exchanges, i, i+1)
	}
	if (x.turns%2 == 0) == (from == x.first) {
		x.turns++
	}
	x.latest = w.Now()
	c.exchanges = append(c.exchanges, x)
}

// hasNews is false for the segments of TCP that have no data, or repeat some.
func hasNews(m sim.Message) bool {
	segment, isSegment := m.(guests.Segment)
	return !isSegment || len(segment.NewData()) > 0 || strings.HasPrefix(segment.TypeName(), "udp:")
}

func (c *cluster) stepped(w *sim.World, id sim.NodeID) {
	if id.IsServer() && w.Syncs(id) != *c.syncs.Of(id) {
		*c.syncs.Of(id), c.syncedAt = w.Syncs(id), w.Now()
	}
	if !id.IsClient() {
		return
	}
	h := w.PeekHistory()
	for ; c.cursor < len(h); c.cursor++ {
		c.open = append(c.open, c.cursor)
	}
	c.open = slices.DeleteFunc(c.open, func(i int) bool {
		ended := h[i].ReturnedAt != 0
		if ended {
			c.results = append(c.results, c.resultOf(&h[i]))
		}
		return ended
	})
}

func (c *cluster) hasRoles() bool { return len(c.groups.Members()) > 0 }

// isAlone reports whether a server is in no group, so that its role says nothing.
func (c *cluster) isAlone(id sim.NodeID) bool { return !slices.Contains(c.groups.Members(), id) }

func (c *cluster) resultOf(op *history.Op) result {
	client := sim.Client(op.ID.Client)
	kv, isKV := op.Input.(ops.Op)
	lock, _ := op.Output.(ops.LockResult)
	return result{
		client: client, server: *c.repliers.Of(client), began: sim.Time(op.InvokedAt), ended: sim.Time(op.ReturnedAt),
		ok: op.Outcome == history.OK, writes: !isKV || !kv.Kind.ReadOnly(), locks: lock.Answer == ops.Granted || lock.Answer == ops.Renewed,
	}
}

// count is the number of fitting operations that have ended since an instant.
func (c *cluster) count(since sim.Time, fits func(result) bool) (n int) {
	for i := len(c.results) - 1; i >= 0 && c.results[i].ended >= since; i-- {
		if fits(c.results[i]) {
			n++
		}
	}
	return n
}

// lastSuccess is the zero result if there has been none.
func (c *cluster) lastSuccess() result {
	for _, r := range slices.Backward(c.results) {
		if r.ok {
			return r
		}
	}
	return result{}
}

// initiator is the one among some servers that has begun the latest fitting exchange with another of them, or 0.
func (c *cluster) initiator(among []sim.NodeID, fits func(exchange) bool) sim.NodeID {
	for _, x := range slices.Backward(c.exchanges) {
		if slices.Contains(among, x.first) && slices.Contains(among, x.second) && fits(x) {
			return x.first
		}
	}
	return 0
}

// leader is that among some servers, or 0.
func (c *cluster) leader(among []sim.NodeID) sim.NodeID {
	if c.hasRoles() {
		return leader(c.w, slices.DeleteFunc(slices.Clone(among), c.isAlone))
	}
	return c.initiator(among, func(x exchange) bool { return x.turns > 1 })
}

// candidate is the one among some servers that has asked for votes since an instant, or 0.
func (c *cluster) candidate(among []sim.NodeID, since sim.Time) sim.NodeID {
	return c.initiator(among, func(x exchange) bool { return x.began >= since && !plays(c.w, x.first, role.Follower) })
}

// winner is the one among some servers that has won an election since an instant, or 0. Without roles, that is a server
// which follows a reply with another request at once, as a new leader does, and whose peer has saved something, as a voter does.
func (c *cluster) winner(among []sim.NodeID, since sim.Time) sim.NodeID {
	return c.initiator(among, func(x exchange) bool {
		if x.latest < since || x.turns < 2 {
			return false
		}
		if c.hasRoles() {
			leads := plays(c.w, x.first, role.Leader) && !c.isAlone(x.first)
			return leads && c.w.PeekAt(x.first, "term").Int >= c.w.PeekAt(x.second, "term").Int
		}
		syncs := c.w.Syncs(x.second)
		return x.turns > 2 && (syncs == 0 || syncs > x.syncs)
	})
}
