package follow

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/internal/describe/conns"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// BusyLoops tells the requests that one server keeps sending unchanged to another until a stall, without a pause.
// The sender of a heartbeat waits far longer for its timer than for the reply.
//
//	1.000s  n3 sends to n2: InstallSnapshot 17
//	1.002s  n3 sends to n2: InstallSnapshot 17
func BusyLoops(t *sim.Trace, end uint64) []Remark {
	const most = 2
	type request struct {
		from, to sim.NodeID
		text     string
	}
	var loops [][]*conns.Message
	places := map[request]int{}
	for _, m := range conns.Of(t, end).Messages {
		if !m.ToServer || m.Opaque || !m.Sent.Node.IsServer() || m.Reply == nil || m.Reply.Arrived == nil {
			continue
		}
		key := request{m.Sent.Node, m.Sent.Peer, m.Text}
		if _, known := places[key]; !known {
			places[key], loops = len(loops), append(loops, nil)
		}
		loops[places[key]] = append(loops[places[key]], m)
	}
	now := t.At(min(end, t.Len)).At
	loops = slices.DeleteFunc(loops, func(same []*conns.Message) bool { return !isBusyLoop(same, now) })
	slices.SortStableFunc(loops, func(a, b []*conns.Message) int { return cmp.Compare(len(b), len(a)) })
	var all []Remark
	for _, same := range loops[:min(len(loops), most)] {
		row := requestRemark(same[0])
		often := fmt.Sprintf("%v sends it %d times until %s, without a pause", same[0].Sent.Node, len(same), phrase.Seconds(same[len(same)-1].Sent.At))
		row.Note = words.Join("; ", often, row.Note)
		all = append(all, row)
	}
	return all
}

// isBusyLoop judges the repetitions of a request. A round of the loop may have a few other steps, and a long poll is too slow for one.
func isBusyLoop(same []*conns.Message, now sim.Time) bool {
	const least, stepsPerRound, longestRound = 100, 4, sim.Time(100 * time.Millisecond)
	if len(same) < least {
		return false
	}
	var waited sim.Time
	for _, m := range same {
		waited += m.Reply.Arrived.At - m.Sent.At
	}
	length := now - same[0].Sent.At
	lasts := now-same[len(same)-1].Sent.At <= length/10
	return lasts && stepsPerRound*waited >= length && length/sim.Time(len(same)) <= longestRound
}
