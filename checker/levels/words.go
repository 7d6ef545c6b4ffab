package levels

import (
	"fmt"
	"slices"
	"strings"

	"distsim/sim/history"
)

// anomalies are what the field calls a breach of each level.
var anomalies = map[Level]string{
	ReadYourWrites:    "own write not read",
	MonotonicReads:    "non-monotonic read",
	MonotonicWrites:   "writes out of order",
	WritesFollowReads: "write without what it followed",
	Causal:            "causality broken",
}

// explain says what a get ignored, and why its client had to know of that. The operations that it
// names come with it, the get first.
func (k *knowledge) explain(level Level, b *breach) (anomaly, detail string, named []history.Op) {
	get := &k.events[b.get]
	heard := fmt.Sprintf("%v %s returned %v", get.op.ID, get.op.Call(), get.op.Output)
	if b.newer == never {
		return "phantom value", "phantom value: " + heard + ", which no operation had written by then", []history.Op{*get.op}
	}
	newer := &k.events[b.newer]
	named = []history.Op{*get.op, *newer.op}
	if b.old != never {
		named = append(named, *k.events[b.old].op)
	}
	put, hops := fmt.Sprintf("%v %s", newer.op.ID, newer.op.Call()), k.hops(b.newer, b.get)
	var words []string
	for _, h := range hops {
		read, wrote := k.events[h.get].op, k.events[h.write].op
		if h.write == b.newer {
			words = append(words, fmt.Sprintf("%v saw it", read.ID))
		} else {
			words = append(words, fmt.Sprintf("%v saw the later %v", read.ID, wrote.ID))
		}
		named = append(named, *read, *wrote)
	}
	chain := strings.Join(words, ", ")
	var text string
	switch own := len(hops) == 0; {
	case own && b.old != never:
		text = fmt.Sprintf("%s, which the same client had overwritten with %s", heard, put)
	case own:
		text = fmt.Sprintf("%s, although the same client had invoked %s", heard, put)
	case b.old != never:
		text = fmt.Sprintf("%s, which %s had overwritten, and the client had to see that: %s", heard, put, chain)
	default:
		text = fmt.Sprintf("%s, although %s came before it: %s", heard, put, chain)
	}
	return anomalies[level], anomalies[level] + ": " + text, unique(named)
}

// hop is a get that saw a write.
type hop struct{ get, write int32 }

// hops is the shortest chain of gets by which a client came to know of a write, in order. Between
// them each client went on.
func (g *graph) hops(from, to int32) []hop {
	type visit struct {
		event int32
		hops  []hop
	}
	visited := map[int32]bool{}
	now := []visit{{event: to}}
	for len(now) > 0 {
		var next []visit
		for ; len(now) > 0; now = now[1:] {
			// Everything that the client did before is as far away.
			for e := now[0].event; e != never && !visited[e]; e = g.events[e].parent {
				visited[e] = true
				if e == from {
					slices.Reverse(now[0].hops)
					return now[0].hops
				}
				for _, w := range g.events[e].saw {
					if w != never && (w == from || g.before(from, w)) {
						next = append(next, visit{w, append(slices.Clone(now[0].hops), hop{e, w})})
					}
				}
			}
		}
		now = next
	}
	return nil
}

func unique(list []history.Op) (out []history.Op) {
	for _, o := range list {
		if !slices.ContainsFunc(out, func(before history.Op) bool { return before.ID == o.ID }) {
			out = append(out, o)
		}
	}
	return out
}
