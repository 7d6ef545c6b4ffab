package page

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/internal/describe/activity"
	"distsim/internal/describe/waits"
	"distsim/internal/guests"
	"distsim/sim"
	"distsim/testdata/generators/tracetest"
)

// numbered joins the commands or the replies from one number to another.
func numbered(format string, from, to int) string {
	var texts []string
	for i := from; i <= to; i++ {
		texts = append(texts, fmt.Sprintf(format, i))
	}
	return strings.Join(texts, "; ")
}

// A pipeline is a trace in which c1 sends 200 commands to Redis in two messages, the first of two segments.
// Three messages have the replies up to the 170th, and end at other commands than those do.
type pipeline struct {
	trace    *sim.Trace
	requests [2]uint64 // records
	replies  [3]uint64
}

func playPipeline() (p pipeline) {
	c1, n1, s := sim.Client(1), sim.Server(1), tracetest.New()
	s.Boot(n1)
	s.Boot(c1)
	op := s.Invoke("readAll()")
	client, server := s.Dial(c1, n1)
	p.requests[0] = client.Send(numbered("get k%d", 1, 50))
	rest := client.Send(numbered("get k%d", 51, 100))
	s.Deliver(p.requests[0])
	s.Deliver(rest)
	p.requests[1] = client.Send(numbered("get k%d", 101, 200))
	s.Deliver(p.requests[1])
	for i, span := range [][2]int{{1, 70}, {71, 130}, {131, 170}} {
		p.replies[i] = server.Send(numbered("v%d", span[0], span[1]))
		s.Deliver(p.replies[i])
	}
	s.Wait(c1, time.Minute)
	reader := guests.Thread{ID: 1, State: "select", Operations: []int{int(op.Invoked)}}
	s.Snapshot(true,
		guests.State{ID: uint32(n1), Sockets: []guests.Socket{server.State()}},
		guests.State{ID: uint32(c1), Sockets: []guests.Socket{client.State()}, Threads: []guests.Thread{reader}})
	p.trace = s.Trace()
	return p
}

func TestEventsWaitsAndPagePairAPipelineAlike(t *testing.T) {
	p := playPipeline()
	want := [][2]uint64{
		{p.requests[0], p.replies[0]}, {p.requests[0], p.replies[1]}, {p.requests[1], p.replies[1]}, {p.requests[1], p.replies[2]},
	}

	var pairs [][2]uint64
	n := 0
	for _, e := range activity.Of(p.trace, p.trace.Len) {
		for _, x := range e.Message.Exchanges {
			n++
			answer := tracetest.Either(n <= 170, fmt.Sprint("v", n), "")
			if x.Text != fmt.Sprint("get k", n) || x.Answer != answer {
				t.Errorf("command %d: got %q with the reply %q, want %q", n, x.Text, x.Answer, answer)
			}
			if x.Answered != nil {
				pairs = append(pairs, [2]uint64{x.Asked.Sent.Seq, x.Answered.Sent.Seq})
			}
		}
	}
	if pairs = slices.Compact(pairs); n != 200 || !slices.Equal(pairs, want) {
		t.Errorf("the events have %d commands and the pairs %v, want 200 and %v", n, pairs, want)
	}

	chain := waits.Of(p.trace, sim.Violation{Stalled: true, Nodes: []sim.NodeID{sim.Client(1)}})
	if len(chain) != 2 || !slices.Equal(chain[1].Proof.Records, p.requests[1:]) {
		t.Fatalf("got the waits %+v, want the operation and then its second request", chain)
	}
	tracetest.Want(t, chain[1].Text, "for the reply to `get k171`, which n1 has read but not answered")

	var d document
	d.pairs(p.trace)
	if !slices.Equal(d.Pairs, want) {
		t.Errorf("the page has the pairs %v, want %v", d.Pairs, want)
	}
}
