package export

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"distsim/sim"
)

// shivizLine is the regular expression that ShiViz reads from the first line of a file. The second
// line would divide executions, and stays empty.
const shivizLine = `(?<host>\S+) (?<clock>\{[^}]*\}) (?<event>.*)`

// shiviz writes a log with vector clocks: an entry for every message, and for all else that people
// look for.
func shiviz(w io.Writer, r *Run) error {
	x := r.Result
	c := &clocks{nodes: slices.Concat(x.Servers, x.Clients), of: map[sim.NodeID][]uint64{}, sent: map[uint64][]uint64{}}
	if _, err := fmt.Fprintf(w, "%s\n\n", shivizLine); err != nil {
		return err
	}
	records := x.Trace.Records()
	for i := range records {
		r := &records[i]
		if !logged(r) {
			continue
		}
		words := event(x.Trace, r)
		if len(r.Fields) > 0 {
			words += " → " + changes(r)
		}
		if _, err := fmt.Fprintf(w, "%v %s %v %s\n", r.Node, c.tick(r), r.At, words); err != nil {
			return err
		}
	}
	return nil
}

// logged leaves out what a machine does by itself, if it changes nothing that can be seen.
func logged(r *sim.Record) bool {
	switch r.Kind {
	case sim.KindTimer:
		return len(r.Fields) > 0
	case sim.KindDraw, sim.KindWrite, sim.KindSync, sim.KindSynced, sim.KindReached:
		return false
	}
	return r.Node != 0
}

// clocks are the vector clocks of all machines.
type clocks struct {
	nodes []sim.NodeID
	of    map[sim.NodeID][]uint64 // by place in nodes
	sent  map[uint64][]uint64     // with messages on their way, by their send records
}

// tick counts an event, and returns the clock that it has.
func (c *clocks) tick(r *sim.Record) string {
	me := slices.Index(c.nodes, r.Node)
	if me < 0 { // a machine that came later
		me = len(c.nodes)
		c.nodes = append(c.nodes, r.Node)
	}
	now := append(c.of[r.Node], make([]uint64, len(c.nodes)-len(c.of[r.Node]))...)
	now[me]++
	if r.Kind == sim.KindDeliver {
		for i, n := range c.sent[r.Cause] {
			now[i] = max(now[i], n)
		}
		delete(c.sent, r.Cause)
	}
	if r.Kind == sim.KindSend && !r.Fate.Gone() {
		c.sent[r.Seq] = slices.Clone(now)
	}
	c.of[r.Node] = now
	var words []string
	for i, n := range now {
		if n > 0 {
			words = append(words, fmt.Sprintf("%q:%d", c.nodes[i].String(), n))
		}
	}
	return "{" + strings.Join(words, ",") + "}"
}
