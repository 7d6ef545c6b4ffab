package activity

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/words"
	"distsim/sim"
)

var n1, n2, n3 = sim.Server(1), sim.Server(2), sim.Server(3)

// script writes a trace as guests leave it. Each step takes a millisecond.
type script struct {
	head     sim.Trace
	records  []sim.Record
	packets  []guests.Packet
	now      sim.Time
	step     uint64
	restarts map[sim.NodeID]uint32
	ports    int
}

func (s *script) add(kind sim.Kind, node, peer sim.NodeID, name, text string) uint64 {
	s.head.Names = append(s.head.Names, sim.Name{Name: name})
	s.head.Len++
	s.records = append(s.records, sim.Record{Seq: s.head.Len, Text: text, Core: sim.Core{At: s.now, Due: s.now, Kind: kind, Node: node, Peer: peer,
		Cause: s.step, Inc: 1 + s.restarts[node], Type: int32(len(s.head.Names) - 1)}})
	return s.head.Len
}

func (s *script) wait(node sim.NodeID, d time.Duration) {
	s.now += sim.Time(d)
	s.step = s.add(sim.KindTimer, node, 0, "guest.timer", "")
}

func (s *script) deliver(sent uint64) {
	r := s.records[sent-1]
	s.now, s.step = s.now+sim.Time(time.Millisecond), sent
	s.step = s.add(sim.KindDeliver, r.Peer, r.Node, "", r.Text)
}

func (s *script) lose(sent uint64) { s.records[sent-1].Fate = sim.Lost }

func (s *script) log(node sim.NodeID, text string) { s.add(sim.KindLog, node, 0, "", text) }

func (s *script) restart(node sim.NodeID) {
	s.add(sim.KindCrash, node, 0, "", "")
	s.restarts[node]++
	s.step = s.add(sim.KindBoot, node, 0, "", "")
}

// socket is one end of a connection.
type socket struct {
	*script
	node, peer sim.NodeID
	from, to   uint16
	decoder    *decoder
}

// A decoder numbers the commands and replies of a connection that begins as one of Redis does.
type decoder struct {
	protocol        guests.Protocol
	asked, answered int
}

var redisCommand = regexp.MustCompile(`(?i)^\[?(get|set|multi|client|blpop|evalsha|subscribe) [^/]|(?i)^multi`)

func (d *decoder) payload(title string, toServer bool) guests.Payload {
	if d.asked == 0 && toServer && redisCommand.MatchString(title) {
		d.protocol = guests.Redis
	}
	p := guests.Payload{Protocol: d.protocol, Title: title, Housekeeping: strings.HasPrefix(title, "[")}
	count, role := &d.answered, guests.Reply
	if toServer {
		count, role = &d.asked, guests.Request
	}
	for _, text := range words.Split(strings.Trim(title, "[]")) {
		if *count++; d.protocol != "" {
			p.Parts = append(p.Parts, guests.Part{Role: role, Number: *count, Text: text, Housekeeping: p.Housekeeping})
		}
	}
	return p
}

const serverPort = 80

func (s *script) dial(from, to sim.NodeID) (client, server socket) {
	s.ports++
	port, d := uint16(9000+s.ports), new(decoder)
	client, server = socket{s, from, to, port, serverPort, d}, socket{s, to, from, serverPort, port, d}
	s.deliver(client.control("tcp.Syn"))
	s.deliver(server.control("tcp.SynAck"))
	return client, server
}

// packet adds one whose record has no text, since nothing may read that.
func (s socket) packet(name string, p guests.Packet) uint64 {
	p.Record, p.From, p.To = s.add(sim.KindSend, s.node, s.peer, name, ""), s.from, s.to
	s.packets = append(s.packets, p)
	return p.Record
}

func (s socket) control(name string) uint64 { return s.packet(name, guests.Packet{}) }

// send takes the flags ", resent" and ", fin".
func (s socket) send(text string, flags ...string) uint64 {
	p := guests.Packet{Size: 9, Checksum: crc32.ChecksumIEEE([]byte(text))}
	p.Resent, p.Fin = slices.Contains(flags, ", resent"), slices.Contains(flags, ", fin")
	if !p.Resent {
		p.Payload = s.decoder.payload(text, s.to == serverPort)
	}
	return s.packet("tcp:80", p)
}

// call is an undisturbed request, on which the server may log.
func (s *script) call(from, to sim.NodeID, request, reply string, lines ...string) {
	client, server := s.dial(from, to)
	s.deliver(client.send(request))
	for _, line := range lines {
		s.log(to, line)
	}
	s.deliver(server.send(reply))
}

func play(f func(*script)) (*sim.Trace, []*Event) {
	s := &script{head: sim.Trace{Names: []sim.Name{{}}}, restarts: map[sim.NodeID]uint32{}}
	s.call(n3, n2, "ping", "pong")
	f(s)
	s.wait(n3, time.Minute)
	t := sim.TraceOf(&s.head, s.records)
	t.Packets = s.packets
	return t, Of(t, t.Len)[1:]
}

func TestLogLineNamesItsRequestAndTheFateOfTheReply(t *testing.T) {
	const on = "on charge c1.3 from n1"
	for name, c := range map[string]struct {
		then func(s *script, client, server socket)
		want string
	}{
		"answered": {func(s *script, _, server socket) { s.deliver(server.send("ok")) }, on + "; the reply arrives: ok"},
		"lost":     {func(s *script, _, server socket) { s.lose(server.send("ok")) }, on + "; the reply is lost: ok"},
		"held":     {func(_ *script, _, server socket) { server.send("ok") }, on + "; the reply is sent: ok"},
		"crashed":  {func(s *script, _, _ socket) { s.restart(n2) }, on + "; no reply"},
		"resent": {func(s *script, _, server socket) {
			server.send("ok")
			s.wait(n2, time.Second)
			s.deliver(server.send("ok", ", resent"))
		}, on + "; the reply arrives at 1.008s: ok"},
		"timed out": {func(s *script, client, server socket) {
			reply := server.send("ok")
			s.wait(n1, time.Second)
			client.control("tcp.Fin")
			s.deliver(reply)
		}, on + "; the reply arrives after n1 has closed the connection: ok"},
		"client restarted": {func(s *script, _, server socket) {
			reply := server.send("ok")
			s.restart(n1)
			s.deliver(reply)
		}, on + "; the reply is lost: ok"},
		"half of a reply": {func(s *script, _, server socket) {
			s.lose(server.send("ok"))
			s.deliver(server.send("more"))
		}, on + "; the reply is lost: ok; more"},
		"housekeeping": {func(s *script, _, server socket) {
			s.deliver(server.send("[HTTP/2 PING]"))
			s.deliver(server.send("ok"))
		}, on + "; the reply arrives: ok"},
		"overlapping requests": {func(s *script, client, server socket) {
			s.deliver(client.send("charge c1.4"))
			s.deliver(server.send("ok"))
		}, on},
	} {
		t.Run(name, func(t *testing.T) {
			_, events := play(func(s *script) {
				client, server := s.dial(n1, n2)
				s.deliver(client.send("charge c1.3"))
				s.log(n2, "2026/01/02 03:04:05 charged \x1b[31m")
				c.then(s, client, server)
			})
			if text, note := events[1].Sentence(); text != "n2 logs: charged [31m" || note != c.want {
				t.Errorf("got %q (%s), want the note %s", text, note, c.want)
			}
		})
	}
}

func TestPushAfterCloseIsNotReceived(t *testing.T) {
	_, events := play(func(s *script) {
		client, server := s.dial(n1, n2)
		s.deliver(client.send("PSYNC"))
		s.deliver(server.send("CONTINUE"))
		s.wait(n2, time.Second)
		push := server.send("SADD b c1.3")
		s.wait(n1, time.Second)
		client.control("tcp.Fin")
		s.deliver(push)
	})
	const want = "n1 has closed its connection to n2, and so does not receive: SADD b c1.3"
	if text, _ := events[len(events)-1].Sentence(); text != want {
		t.Errorf("got %q, want %q", text, want)
	}
}

func TestLogLineAmongConcurrentRequests(t *testing.T) {
	_, events := play(func(s *script) {
		s.call(n1, n2, "charge c1.2", "ok")
		for _, request := range []string{"charge c1.3", "charge c1.30"} {
			client, _ := s.dial(n1, n2)
			s.deliver(client.send(request))
		}
		s.wait(n2, time.Millisecond)
		for _, line := range []string{"charged c1.3", "charged c1.30", "compacting", "archived c1.2"} {
			s.log(n2, line)
		}
	})
	var got []string
	for _, e := range events[3:] {
		_, note := e.Sentence()
		got = append(got, note)
	}
	if want := []string{"on charge c1.3 from n1; no reply", "on charge c1.30 from n1; no reply", "", ""}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestLineOfABackgroundJobHasNoRequest(t *testing.T) {
	_, events := play(func(s *script) {
		s.wait(n2, time.Second)
		s.log(n2, "collected b7")
		client, _ := s.dial(n1, n2)
		s.deliver(client.send("tag b8"))
		s.wait(n2, time.Millisecond)
		s.log(n2, "collected b8")
	})
	if text, note := events[2].Sentence(); note != "" {
		t.Errorf("got %s (%s), want no request", text, note)
	}
}

func TestFollowKeepsToTheIdentifiersOfTheViolation(t *testing.T) {
	trace, events := play(func(s *script) {
		for i := range 40 {
			s.call(n1, n2, fmt.Sprintf(`POST /jobs {"Key":"pay-c1.%d"}`, i), "ok", fmt.Sprintf("c1.%d is job %d", i, i+50))
			s.call(n2, n3, fmt.Sprintf(`POST /run {"Job":%d}`, i+50), "ok")
			s.wait(n3, time.Millisecond)
			s.log(n3, fmt.Sprintf("granted token %d", i))
		}
	})
	for text, want := range map[string][]string{
		"order c1.3 was charged 2 times after 10s on n2": {"c1.3 is job 53", `POST /run {"Job":53} → ok`},
		"token 7 is granted again":                       {"granted token 7"},
		"something is wrong":                             nil,
	} {
		var got []string
		for _, e := range Follow(trace, events, Violation{Text: text}, 10) {
			got = append(got, e.Content)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestAnIdentifierInMostLinesHasNoAliases(t *testing.T) {
	for lines, want := range map[int]bool{10: true, ubiquitous: false} {
		_, events := play(func(s *script) {
			s.log(n1, "member 5aa594b5 joins cluster cl-1242")
			for range lines {
				s.log(n1, "member 5aa594b5 is well")
			}
		})
		clues := cluesOf(Violation{Text: "member 5aa594b5 is behind"}, events)
		if got := slices.ContainsFunc(clues, func(c clue) bool { return c.Text == "cl-1242" }); got != want {
			t.Errorf("with %d more lines the clues are %v", lines, clues)
		}
	}
}

func TestFollowWithoutIdentifiersShowsWhatFaultsDid(t *testing.T) {
	trace, events := play(func(s *script) {
		for i := range 20 {
			if s.call(n1, n2, "add", "ok", fmt.Sprint("total ", i)); i == 9 {
				s.restart(n2)
				s.log(n2, "recovered")
			}
		}
	})
	told := Follow(trace, events, Violation{Text: "the total is wrong"}, 2)
	if len(told) != 2 || told[0].Content != "recovered" || told[1].Content != "total 9" {
		t.Errorf("got %+v, want the lines after and before the crash", told)
	}
}

func TestMessageThatArrivesAfterTheViolationIsToldByItsSending(t *testing.T) {
	var sent uint64
	trace, _ := play(func(s *script) {
		client, _ := s.dial(n1, n2)
		sent = client.send("replicate " + strings.Repeat("x", 200) + " c1.3")
		s.wait(n1, time.Second)
		s.deliver(sent)
	})
	text, note := Of(trace, sent+1)[1].Sentence()
	if !strings.HasPrefix(text, "n1 sends to n2: replicate x") || !strings.HasSuffix(text, "x… c1.3") || note != "it arrives at 1.007s" {
		t.Errorf("got %s (%s)", text, note)
	}
}

func TestShapeMasksNumbers(t *testing.T) {
	for text, want := range map[string]string{
		"charged c1.3 for 12.50.":          "charged # for #.",
		`200 OK ["c1.1","c2.10"]`:          `200 OK ["#"]`,
		`SELECT v WHERE k = $1 [$1="k-7"]`: `SELECT v WHERE k = $1 [$1="#"]`,
	} {
		if got := words.Shape(text, words.Of(text)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func FuzzTextsStayPrintable(f *testing.F) {
	f.Add("a-1. \"x\":", "\xff\x1b (port 1→2) a-1.é")
	f.Add(strings.Repeat("é1 ", 400), "")
	f.Fuzz(func(t *testing.T, a, b string) {
		trace, events := play(func(s *script) { s.call(n1, n2, a, b, a, b) })
		for _, e := range Follow(trace, events, Violation{Text: a, Subject: b}, 5) {
			if text, note := e.Sentence(); strings.ContainsAny(text+note, "\x1b\n\r") {
				t.Errorf("got %q (%q)", text, note)
			}
		}
	})
}
