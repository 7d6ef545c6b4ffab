package conns

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"distsim/internal/guests"
	"distsim/sim"
)

// connOf plays one connection, on which each packet arrives before the next is sent. One that begins with > is the client's.
// With a protocol, a packet is a list of parts such as 2:text. Their flags come first: + continues, ! has failed, and the number 0 is a push.
func connOf(protocol guests.Protocol, packets ...string) *Conn {
	head := sim.Trace{Names: []sim.Name{{Name: "tcp:80"}, {Name: syn}}}
	var records []sim.Record
	var all []guests.Packet
	send := func(toServer bool, name int32, p guests.Packet) {
		from, to := sim.Server(1), sim.Server(2)
		p.Record, p.From, p.To = head.Len+1, 9000, 80
		if !toServer {
			from, to, p.From, p.To = to, from, p.To, p.From
		}
		records = append(records,
			sim.Record{Seq: head.Len + 1, Core: sim.Core{Kind: sim.KindSend, Node: from, Peer: to, Type: name, Cause: head.Len}},
			sim.Record{Seq: head.Len + 2, Core: sim.Core{Kind: sim.KindDeliver, Node: to, Peer: from, Cause: head.Len + 1}})
		all, head.Len = append(all, p), head.Len+2
	}
	send(true, 1, guests.Packet{})
	for _, text := range packets {
		payload := guests.Payload{Protocol: protocol, Title: text[1:]}
		if protocol != "" {
			payload.Parts = partsOf(text)
		}
		send(text[0] == '>', 0, guests.Packet{Size: 1, Payload: payload})
	}
	trace := sim.TraceOf(&head, records)
	trace.Packets = all
	return Of(trace, trace.Len).Conns[0]
}

func partsOf(packet string) (parts []guests.Part) {
	for text := range strings.SplitSeq(packet[1:], "|") {
		head, text, _ := strings.Cut(text, ":")
		p := guests.Part{Role: guests.Reply, Text: text, Continues: strings.Contains(head, "+"), Failed: strings.Contains(head, "!")}
		p.Number, _ = strconv.Atoi(strings.TrimLeft(head, "+!"))
		if p.Number == 0 {
			p.Role = guests.Push
		} else if packet[0] == '>' {
			p.Role = guests.Request
		}
		parts = append(parts, p)
	}
	return parts
}

func TestRequestsGetTheirReplies(t *testing.T) {
	for name, c := range map[string]struct {
		protocol      guests.Protocol
		packets, want []string
	}{
		"pipelined":  {guests.Redis, []string{">1:get a", ">2:get b", "<1:x", "<2:y"}, []string{"x", "y"}},
		"batched":    {guests.Redis, []string{">1:get a|2:get b", ">3:get c", "<1:x", "<2:y|3:z"}, []string{"x; y", "z"}},
		"push":       {guests.Redis, []string{">1:get a", "<0:invalidate", "<1:x"}, []string{"x"}},
		"blocked":    {guests.Redis, []string{">1:get a", ">2:blpop b", "<1:x"}, []string{"x", "no reply"}},
		"statements": {guests.Postgres, []string{">1:a; b", "<1:SELECT 1", "<!1:ERROR"}, []string{"failed: SELECT 1; ERROR"}},
		"body":       {guests.HTTP1, []string{">1:POST /a", ">+1:… body", "<1:200 OK|+1:… x", "<+1:… y"}, []string{"200 OK x"}},
		"streams":    {guests.HTTP2, []string{">1:GET /a", ">2:GET /b", "<!2:404", "<1:200 OK"}, []string{"200 OK", "failed: 404"}},
		"in turns":   {"", []string{">charge a", "<a", ">charge b", "<ERR b"}, []string{"a", "failed: ERR b"}},
		"lines":      {"", []string{">charge a", ">charge b", "<done; refused"}, []string{"done", "refused"}},
		"surplus":    {"", []string{">get a", ">get b", "<VALUE; 1; END", "<END"}, []string{"", ""}},
		"any order":  {"", []string{">charge a", ">charge b", "<b", "<a"}, []string{"", ""}},
		"one-way":    {"", []string{">beat", ">ask", "<done"}, []string{"", ""}},
	} {
		var got []string
		for _, m := range connOf(c.protocol, c.packets...).Messages {
			switch {
			case m.Unanswered():
				got = append(got, "no reply")
			case m.Failed():
				got = append(got, "failed: "+m.Answer)
			case m.ToServer:
				got = append(got, m.Answer)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
