package faults

import (
	"errors"
	"slices"

	"distsim/internal/guests"
	"distsim/internal/plan/sites"
	"distsim/sim"
)

// This file has the faults on a connection that select a request by its name.

// A connectionFault is one that has a Connection.
type connectionFault interface{ selection() Connection }

func (c Connection) selection() Connection { return c }

// requestOfEntry is the selector of a fault that names a request, or nil.
func requestOfEntry(e Entry) *sites.Selector {
	f, ok := e.Fault.(connectionFault)
	if !ok || f.selection().Request == "" {
		return nil
	}
	return f.selection().selector()
}

func (c Connection) selector() *sites.Selector {
	return &sites.Selector{From: c.From, To: c.To, Type: c.Type, Request: c.Request, Except: c.Except, During: c.During}
}

// atSite selects the requests of a site, or their replies.
func atSite(s sites.Selector, reply bool) Connection {
	return Connection{From: s.From, To: s.To, Type: s.Type, Request: s.Request, Except: s.Except, During: s.During, Reply: reply}
}

func (c Connection) checkRequest(all bool) error {
	switch {
	case c.Request == "" && c.Reply:
		return wrong("reply", "reply takes the reply to a request; add request, or swap from and to")
	case c.Request == "" && c.During != "":
		return wrong("during", "during narrows down a request; add request")
	case c.Request == "" && len(c.Except) > 0:
		return wrong("except", "except narrows down a request; add request")
	case c.Request != "" && all:
		return wrong("request", "request selects a packet, but with all the fault waits for none; remove one of the two")
	case c.Request != "" && c.Contains != "":
		return wrong("contains", "contains and request both select a packet; remove one of the two")
	case !slices.Contains([]string{"", sites.InCall, sites.InBackground}, c.During):
		return wrong("during", "during is %q; want %s or %s", c.During, sites.InCall, sites.InBackground)
	}
	return checkName("request", c.Request)
}

// fits has the world name its requests from its first connection on.
func (c Connection) fits(w *sim.World) error {
	if c.Request != "" && sites.Of(w) == nil {
		return errors.New("request needs the runner of package run; with a runner of your own, use contains")
	}
	return nil
}

// interceptRequest puts a rule in force that takes only the segments which the request selects.
func (c Connection) interceptRequest(w *sim.World, rule guests.ConnectionRule) (end func()) {
	var chosen []guests.Segment
	choose := func(segment guests.Segment) { chosen = append(chosen, segment) }
	selector := c.selector()
	stop := sites.Of(w).Listen(func(s sites.Sent) {
		switch {
		case !selector.Selects(s.Use):
		case c.Reply:
			s.OnReply(choose)
		default:
			choose(s.Segment)
		}
	})
	if c.Reply {
		rule.From, rule.To = rule.To, rule.From
	}
	rule.Only = func(segment guests.Segment) bool { return slices.Contains(chosen, segment) }
	endRule := w.Internals().Intercept(rule)
	return func() {
		stop()
		endRule()
	}
}
