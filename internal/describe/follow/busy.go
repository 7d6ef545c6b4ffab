package follow

import (
	"cmp"
	"fmt"
	"slices"

	"distsim/internal/describe/conns"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// BusyLoops tells the requests that one server keeps sending unchanged to another until a stall, and that keep their
// connection busy for most of that time. Heartbeats leave theirs idle.
//
//	1.000s  n3 sends to n2: InstallSnapshot 17
//	1.002s  n3 sends to n2: InstallSnapshot 17
func BusyLoops(t *sim.Trace, end uint64) []Remark {
	const most = 2
	type request struct {
		conn *conns.Conn
		text string
	}
	var loops [][]*conns.Message
	places, busy := map[request]int{}, map[*conns.Conn][]*conns.Message{}
	for _, m := range conns.Of(t, end).Messages {
		if !m.ToServer || m.Opaque || !m.Sent.Node.IsServer() || m.Reply == nil || m.Reply.Arrived == nil {
			continue
		}
		key := request{m.Conn, m.Text}
		if _, known := places[key]; !known {
			places[key], loops = len(loops), append(loops, nil)
		}
		loops[places[key]], busy[m.Conn] = append(loops[places[key]], m), append(busy[m.Conn], m)
	}
	now := t.At(min(end, t.Len)).At
	loops = slices.DeleteFunc(loops, func(same []*conns.Message) bool { return !isBusyLoop(same, busy[same[0].Conn], now) })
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

// isBusyLoop judges the repetitions of a request, given all answered requests of their connection.
func isBusyLoop(same, all []*conns.Message, now sim.Time) bool {
	const least = 100
	if len(same) < least {
		return false
	}
	from := same[0].Sent.At
	var waited sim.Time
	for _, m := range all {
		if m.Sent.At >= from {
			waited += m.Reply.Arrived.At - m.Sent.At
		}
	}
	lasts := now-same[len(same)-1].Sent.At <= (now-from)/10
	return lasts && 2*waited >= now-from
}
