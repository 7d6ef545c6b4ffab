package run

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"distsim/internal/evidence"
	"distsim/internal/kernel"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// Long exchanges are a storm once their count at the busiest pair of nodes has risen loopRises times without falling, to loopsOfPair.
const (
	loopRises   = 8
	loopsOfPair = 64
)

// loopWatch ends a run of handlers in which endless exchanges of messages pile up. Its queue grows too slowly for the
// stormWatch, but its work grows with the square of its length.
//
// Correct systems have endless exchanges too, such as a window of packets, but a bounded number for each pair of nodes.
// Between two counts each exchange gets about kernel.LongExchange steps, so those that begin together cause few rises.
// An exchange that has not moved since the previous count is left out, since a fault may be holding its message.
type loopWatch struct {
	step, record uint64 // of the latest count
	pending      int    // events, at that count
	exchanges    int    // of the busiest pair, at that count
	rises        int
}

// A nodePair has the lower ID first.
type nodePair [2]sim.NodeID

func pairOf(a, b uint32) nodePair { return nodePair{sim.NodeID(min(a, b)), sim.NodeID(max(a, b))} }

func (l *loopWatch) look(w *sim.World, step uint64) {
	pending := w.Internals().Pending()
	if step-l.step < kernel.LongExchange*uint64(min(pending, l.pending)) || !w.Internals().Evidence().Messages {
		return
	}
	exchanges, ofPair := 0, map[nodePair]int{}
	w.Internals().LongExchanges(l.record, func(from, to uint32, _ int32) {
		ofPair[pairOf(from, to)]++
		exchanges = max(exchanges, ofPair[pairOf(from, to)])
	})
	if exchanges < l.exchanges {
		l.rises = 0
	}
	if exchanges > l.exchanges {
		l.rises++
		l.judge(w)
	}
	l.step, l.record, l.pending, l.exchanges = step, w.Trace().Len, pending, exchanges
}

func (l *loopWatch) judge(w *sim.World) {
	if l.rises < loopRises {
		return
	}
	names := map[nodePair][]int32{}
	w.Internals().LongExchanges(l.record, func(from, to uint32, name int32) {
		names[pairOf(from, to)] = append(names[pairOf(from, to)], name)
	})
	busiest := slices.MinFunc(slices.Collect(maps.Keys(names)), func(a, b nodePair) int {
		return cmp.Or(len(names[b])-len(names[a]), slices.Compare(a[:], b[:]))
	})
	if len(names[busiest]) >= loopsOfPair {
		w.Report(loopOf(w.Trace(), busiest, names[busiest]))
		w.Stop()
	}
}

const loopNote = "check whether a node answers a refusal by sending the same message again at once; retry on a timer instead"

// loopOf describes the long exchanges of a pair, given the type of each one's message. Exchanges that move in step all
// have the same type, so it adds the types that the pair has often received recently.
func loopOf(t *sim.Trace, pair nodePair, inFlight []int32) sim.Violation {
	seen := slices.Clone(inFlight)
	for _, r := range t.Last(lookAgain) {
		if r.Kind == sim.KindDeliver && pairOf(uint32(r.Node), uint32(r.Peer)) == pair {
			seen = append(seen, r.Type)
		}
	}
	types := english.And(frequentNames(t, seen))
	headline := "messages repeat without end: " + types
	nodes, who := pair[:], fmt.Sprintf("%v and %v keep sending each other", pair[0], pair[1])
	if pair[0] == pair[1] {
		nodes, who = pair[:1], fmt.Sprintf("%v keeps sending itself", pair[0])
	}
	return sim.Violation{
		Property: evidence.StormProperty, Headline: headline, Nodes: nodes,
		Evidence: evidence.Evidence{Symptom: headline, Note: loopNote},
		Detail: fmt.Sprintf("messages repeat without end: %s %s; %d such exchanges have each lasted at least %d messages, and their number keeps growing; %s",
			who, types, len(inFlight), kernel.LongExchange, loopNote),
	}
}

// frequentNames are those that occur at least a quarter as often as the most frequent one, sorted.
func frequentNames(t *sim.Trace, types []int32) []string {
	times, most := map[string]int{}, 0
	for _, typ := range types {
		name := phrase.Bare(t.Names[typ].Name)
		times[name]++
		most = max(most, times[name])
	}
	maps.DeleteFunc(times, func(_ string, n int) bool { return 4*n < most })
	return slices.Sorted(maps.Keys(times))
}
