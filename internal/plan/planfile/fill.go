package planfile

import (
	"slices"
	"strings"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// filler is the visitor that fills a fault's fields in from a mapping.
type filler struct {
	*fields
	of faults.Fault
}

func (f filler) Target(t *faults.Target) {
	if n := f.take("target"); n != nil {
		*t = f.target(n)
	}
	if n := f.take("with"); n != nil {
		t.With, _ = faults.ParseWho(f.d.word(n, "with", faults.WhoNames()))
	}
	if n := f.take("was"); n != nil {
		t.Was = f.d.nodes(n, "was")
	}
}

// target reads a symbol, a region, a node or a list of nodes.
func (f filler) target(n *node) faults.Target {
	if n.shape == list {
		if len(n.items) == 0 {
			f.d.fail(n, "target is an empty list; name a node")
		}
		return faults.On(f.d.nodes(n, "target")...)
	}
	s, ok := f.d.text(n, "target")
	if !ok {
		return faults.Target{}
	}
	if who, ok := faults.ParseWho(bare(s)); ok {
		return faults.Aim(who)
	}
	if name, is := strings.CutPrefix(s, "region "); is {
		return faults.InRegion(strings.TrimSpace(name))
	}
	if f.d.nodeCalled(bare(s)) != 0 {
		return faults.On(f.d.node(n, "target"))
	}
	if who := nearest(s, faults.WhoNames()); who != "" {
		f.d.fail(n, "target is %s; want a node such as n3 or c1, or a symbol: did you mean %s?", show(s), who)
	} else {
		f.d.fail(n, "target is %s; want a node such as n3 or c1, or one of %s%s", show(s), strings.Join(faults.WhoNames(), ", "), f.d.orNames())
	}
	return faults.Target{}
}

func (f filler) Nodes(name string, ids *[]sim.NodeID) {
	if n := f.take(name); n != nil {
		*ids = f.d.nodes(n, name)
		if len(n.items) == 0 && n.shape == list {
			f.d.fail(n, "%s is an empty list; name a node or leave it out", name)
		}
	}
}

func (f filler) Groups(name string, groups *[][]sim.NodeID) {
	n := f.take(name)
	if n == nil {
		return
	}
	before := len(f.d.errs)
	for _, g := range f.d.items(n, name) {
		if g.shape != list {
			f.d.fail(g, "%s contains %v; want lists of nodes, one for each side: [[n1, n2], [n3]]", name, g.shape)
			return
		}
		*groups = append(*groups, f.d.nodes(g, name))
	}
	if *groups == nil && len(f.d.errs) == before {
		f.d.fail(n, "%s is empty; want lists of nodes: [[n1, n2], [n3]]", name)
	}
}

func (f filler) Int(name string, v *int64) {
	if n := f.take(name); n != nil {
		before := len(f.d.errs)
		*v = f.d.integer(n, name)
		if is := faults.Otherwise(f.of, name); *v == 0 && is != "" && len(f.d.errs) == before {
			f.d.fail(n, "%s is 0; leave it out for %s", name, is)
		}
	}
}

func (f filler) Duration(name string, v *time.Duration) {
	if n := f.take(name); n != nil {
		*v = f.d.duration(n, name, true)
	}
}

func (f filler) Dist(name string, v *sim.Dist) {
	n := f.take(name)
	if n == nil {
		return
	}
	s, ok := f.d.text(n, name)
	if !ok {
		return
	}
	dist, err := faults.ParseDist(timeText(s))
	if err != nil {
		f.d.fail(n, "%s: %v", name, err)
	}
	*v = dist
}

func (f filler) Word(name string, v *string, choices ...string) {
	if n := f.take(name); n != nil {
		*v = f.d.word(n, name, slices.Clone(choices))
	}
}

func (f filler) Name(name string, v *string) {
	if n := f.take(name); n != nil {
		*v, _ = f.d.text(n, name)
	}
}

func (f filler) Names(name string, v *[]string) {
	if n := f.take(name); n != nil {
		for _, item := range f.d.items(n, name) {
			*v = append(*v, f.withColon(item, name))
		}
	}
}

// withColon reads a text such as store.go:41, which the YAML parser splits into a key and a value between braces.
func (f filler) withColon(n *node, name string) string {
	if n.shape == mapping && len(n.pairs) == 1 && n.pairs[0].value.shape == scalar {
		return n.pairs[0].key.text + ":" + n.pairs[0].value.text
	}
	text, _ := f.d.text(n, name)
	return text
}

func (f filler) Flag(name string, v *bool) {
	if n := f.take(name); n != nil {
		*v = f.d.flag(n, name)
	}
}
