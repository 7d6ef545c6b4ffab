package planfile

import (
	"math"
	"slices"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history"
)

// workload reads drawn, a list of operations, or how many drawn ones each client asks.
func (d *decoder) workload(n *node) (*faults.Workload, []faults.Quota) {
	if n.shape == mapping {
		return nil, d.quotas(n)
	}
	return d.operations(n), nil
}

// quotas reads {c1: 3, c2: 0}.
func (d *decoder) quotas(n *node) (out []faults.Quota) {
	for _, p := range n.pairs {
		id, err := sim.ParseNodeID(bare(p.key.text))
		if err != nil || !id.IsClient() {
			d.fail(p.key, "%s is not a client; want the number of generated operations for each client, such as {c1: 3, c2: 0}, or a list of operations", show(p.key.text))
			continue
		}
		if slices.ContainsFunc(out, func(q faults.Quota) bool { return q.Client == id.Ordinal() }) {
			d.fail(p.key, "%v is listed twice; remove one", id)
		}
		out = append(out, faults.Quota{Client: id.Ordinal(), Ops: int(min(d.natural(p.value, "the number of operations", 0), math.MaxInt32))})
	}
	return out
}

// operations reads drawn, or a list.
func (d *decoder) operations(n *node) *faults.Workload {
	if n.shape == scalar {
		if bare(n.text) != "drawn" {
			d.fail(n, "workload is %s; want drawn, or a list of operations such as - {op: c2#7, put: {key: k1}, at: 900ms}", show(n.text))
		}
		return nil
	}
	w := &faults.Workload{}
	seen := map[history.ID]bool{}
	for _, x := range d.items(n, "workload") {
		c := d.call(x)
		if seen[c.ID] && c.ID.N > 0 {
			d.fail(x, "operation %v is listed twice; give it the next number", c.ID)
		}
		seen[c.ID] = true
		w.Calls = append(w.Calls, c)
	}
	return w
}

// untimed is an operation that may have a time of its own, such as the end of the run, and then needs no at.
type untimed interface{ Untimed() bool }

// call reads one operation of a client.
func (d *decoder) call(n *node) faults.Call {
	before := len(d.errs)
	f := d.mapping(n, "this operation")
	var id history.ID
	if op := f.need("op", "c1#1"); op != nil {
		id = d.operationID(op)
	}
	c := faults.CallOf(id, f.operation(), 0)
	if op, ok := c.Input.(untimed); !ok || !op.Untimed() || n.find("at") != nil {
		if at := f.need("at", "900ms"); at != nil {
			c.At = d.instant(at, "at")
		}
	}
	if n.find("via") != nil && !slices.Contains(f.asked, "via") { // unless it is a verb
		c.Via = f.node("via")
	}
	f.done()
	if len(d.errs) == before {
		if err := c.Check(); err != nil {
			d.fail(n, "operation %v: %v", c.ID, err)
		}
	}
	return c
}

func (d *decoder) operationID(n *node) history.ID {
	s, ok := d.text(n, "op")
	if !ok {
		return history.ID{}
	}
	id, err := history.ParseID(bare(s))
	if err != nil || id.String() != bare(s) {
		d.fail(n, "op is %s; want the name of an operation such as c2#7", show(s))
	}
	return id
}
