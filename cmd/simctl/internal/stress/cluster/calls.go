package cluster

import (
	"cmp"
	"math"
	"slices"
	"strings"
)

// A call is an RPC as its caller sees it.
type call struct {
	sent, returned moment
	from           *server // nil: a client
	to             string  // "": not known
	end            *end
	obstacle       string // when it was sent: cutOff, isDown or ""
	method, args   string
	ok             bool
	reply          string

	candidates []*handler // that began with its arguments while it was open
	handler    *handler   // nil: none was seen
}

const cutOff, isDown = "partitioned", "receiver down"

// A handler is one run of a server's method.
type handler struct {
	began, ended  moment
	server        *server
	method, reply string
	taken         bool
}

func (r *Run) callEvent(kind string, n int, f []string) {
	switch kind {
	case "call":
		r.open[n] = r.newCall(number(f[0]), r.end(f[1]), f[2], f[3])
		r.calls = append(r.calls, r.open[n])
	case "return":
		c := cmp.Or(r.open[n], &call{}) // or it is of an earlier test
		c.returned, c.ok, c.reply = r.now, f[0] == "true", f[1]
		delete(r.open, n)
	case "handle":
		h := &handler{began: r.now, server: r.server(number(f[0])), method: f[1]}
		r.running[n] = h
		r.handlers = append(r.handlers, h)
		for _, c := range r.open {
			if c.args == f[2] && (c.to == "" && c.from != h.server || c.to == h.server.name && c.method == h.method) {
				c.candidates = append(c.candidates, h)
			}
		}
	case "handled":
		h := cmp.Or(r.running[n], &handler{})
		h.ended, h.reply = r.now, f[0]
		delete(r.running, n)
	}
}

func (r *Run) newCall(sender int, e *end, method, args string) *call {
	c := &call{sent: r.now, from: e.owner, to: strings.Trim(e.to.name, `"`), end: e, method: method, args: args}
	if sender > 0 {
		c.from = r.server(sender)
	}
	if e.disabled() {
		c.obstacle = cutOff
	}
	if g, i := r.member(e.to); g != nil {
		c.to = g.name(i)
		if g.servers[i] == nil || g.servers[i].down {
			c.obstacle = isDown
		}
	}
	return c
}

// resolve names the servers, and pairs the calls with their handlers, once all events are there.
func (r *Run) resolve() {
	if r.resolved {
		return
	}
	r.resolved = true
	r.nameServers()
	r.inferReceivers()
	// Equal calls cannot be told apart. Those with a reply certainly had a handler, so they choose first, as they return.
	// Of the others, the latest do.
	rank := func(c *call) int {
		if c.ok {
			return c.returned.seq
		}
		return math.MaxInt32 - c.sent.seq
	}
	for _, c := range slices.SortedFunc(slices.Values(r.calls), func(a, b *call) int { return cmp.Compare(rank(a), rank(b)) }) {
		fits := func(h *handler) bool { return !h.taken && h.server.name == c.to && c.mayHave(h) }
		i := slices.IndexFunc(c.candidates, func(h *handler) bool { return fits(h) && h.reply == c.reply })
		if i < 0 || !c.ok {
			i = slices.IndexFunc(c.candidates, fits)
		}
		if i >= 0 {
			c.handler = c.candidates[i]
			c.handler.taken = true
		}
	}
}

// mayHave reports whether a candidate has ended in time for the call's reply.
func (c *call) mayHave(h *handler) bool {
	return !c.ok || h.ended.seq > 0 && h.ended.seq < c.returned.seq
}

// inferReceivers finds where an end leads if no network says so: to the only server that can have answered all of its calls.
func (r *Run) inferReceivers() {
	possible := map[*end][]string{}
	for _, c := range r.calls {
		if c.to != "" || !c.ok || c.candidates == nil {
			continue
		}
		before, known := possible[c.end]
		var names []string
		for _, h := range c.candidates {
			if name := h.server.name; c.mayHave(h) && !slices.Contains(names, name) && (!known || slices.Contains(before, name)) {
				names = append(names, name)
			}
		}
		possible[c.end] = names
	}
	for _, c := range r.calls {
		if names := possible[c.end]; c.to == "" && len(names) == 1 {
			c.to = names[0]
		}
	}
}

func (c *call) sender() string {
	if c.from == nil {
		return "client"
	}
	return c.from.name
}

// outcome is the reply, or what has happened instead.
func (c *call) outcome() string {
	answered := c.handler != nil && c.handler.ended.seq > 0
	switch {
	case c.ok:
		return c.reply
	case answered && c.returned.seq > 0:
		return "reply lost: " + c.handler.reply
	case answered:
		return "reply not received yet: " + c.handler.reply
	case c.handler != nil:
		return "its handler has not returned"
	case c.obstacle != "":
		return "lost, " + c.obstacle
	case c.returned.seq == 0:
		return "no reply yet"
	case c.from != nil && c.from.group != nil: // all handlers of Raft are watched
		return "request lost"
	}
	return "failed"
}
