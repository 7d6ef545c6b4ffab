// Package regions puts the nodes of a world into named regions, with latencies between them.
package regions

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"distsim/sim"
)

// A Map is the layout of a test. The zero Map has no regions.
type Map struct {
	// Nodes lists the servers and clients of each region. Every server must be in one. A client that is in none is close to all.
	Nodes map[string][]sim.NodeID

	// Between is what a message takes from one region to another, in addition to the latency of the network.
	Between sim.Dist

	// Latency replaces Between for a pair of regions, in both directions. A pair of equal names is for the messages within that region.
	Latency map[[2]string]sim.Dist
}

// Names lists the regions in alphabetical order.
func (m Map) Names() []string { return slices.Sorted(maps.Keys(m.Nodes)) }

// Check says what is wrong with a Map by itself.
func (m Map) Check() error {
	if len(m.Nodes) == 0 && (m.Between != sim.Dist{} || len(m.Latency) > 0) {
		return errors.New("it has latencies, but no Nodes")
	}
	in := map[sim.NodeID]string{}
	for _, name := range m.Names() {
		odd := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '-' && r != '_' }
		if name == "" || strings.ContainsFunc(name, odd) {
			return fmt.Errorf("the name %q is not made of letters, digits, - and _", name)
		}
		if len(m.Nodes[name]) == 0 {
			return fmt.Errorf("%s has no nodes; leave it out", name)
		}
		for _, id := range m.Nodes[name] {
			if other, twice := in[id]; twice {
				return fmt.Errorf("%v is listed in %s, and again in %s", id, other, name)
			}
			in[id] = name
		}
	}
	for _, pair := range slices.SortedFunc(maps.Keys(m.Latency), func(a, b [2]string) int { return slices.Compare(a[:], b[:]) }) {
		if m.Nodes[pair[0]] == nil || m.Nodes[pair[1]] == nil {
			return fmt.Errorf("its Latency has the pair %q, but the regions are %q", pair, m.Names())
		}
		if back, both := m.Latency[[2]string{pair[1], pair[0]}]; both && back != m.Latency[pair] {
			return fmt.Errorf("its Latency has two values for the pair %q; one holds for both directions", pair)
		}
	}
	return nil
}

// Install adds the regions to a world that has its nodes. In a calm one, each link has a fixed latency.
func (m Map) Install(w *sim.World, calm bool) error {
	if len(m.Nodes) == 0 {
		return nil
	}
	names, of := m.Names(), map[sim.NodeID]string{}
	for _, name := range names {
		for _, id := range m.Nodes[name] {
			if !slices.Contains(w.Servers(), id) && !slices.Contains(w.Clients(), id) {
				return fmt.Errorf("%s has %v, but the test has no such node", name, id)
			}
			of[id] = name
		}
	}
	for _, id := range w.Servers() {
		if of[id] == "" {
			return fmt.Errorf("%v is in no region; list every server", id)
		}
	}
	w.Trace().Regions = of
	for i, a := range names {
		for _, b := range names[i:] {
			rule := sim.LinkRule{Groups: [][]sim.NodeID{m.Nodes[a], m.Nodes[b]}, Delay: m.latency(a, b), Name: a + " " + b, Usual: true}
			if a == b {
				rule.Groups, rule.From, rule.To = nil, m.Nodes[a], m.Nodes[a]
			}
			if calm {
				rule.Delay = sim.Fixed(rule.Delay.Usual())
			}
			if rule.Delay.Max() > 0 {
				w.Disturb(rule)
			}
		}
	}
	return nil
}

func (m Map) latency(a, b string) sim.Dist {
	for _, pair := range [][2]string{{a, b}, {b, a}} {
		if d, listed := m.Latency[pair]; listed {
			return d
		}
	}
	if a == b {
		return sim.Dist{}
	}
	return m.Between
}
