package network

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/kernel/hosted"
	"distsim/sim"
)

func TestSummary(t *testing.T) {
	for _, c := range []struct{ data, want string }{
		{"", "port 32769→7000"},
		{"put k1\nget k2\n", "put k1; get k2 (port 32769→7000, 14 B, crc "},
		{"\x01\x02text\n", `0x0102 "text" 0x0a (port 32769→7000, 7 B, crc `},
		{strings.Repeat("\x01", 40), "port 32769→7000, 40 B, crc "},
	} {
		if got := (&packet{from: 32769, to: port, data: []byte(c.data)}).Summary(); !strings.HasPrefix(got, c.want) {
			t.Errorf("the summary of %q is %q, want it to begin with %q", c.data, got, c.want)
		}
	}
	if got, want := (&packet{name: rst, from: port, to: 32769}).Summary(), "RST (port 7000→32769)"; got != want {
		t.Errorf("the summary of a reset is %q, want %q", got, want)
	}
}

func TestCorruptAltersACopy(t *testing.T) {
	p := &packet{data: make([]byte, 100)}
	for draw := range uint64(20) {
		if altered := p.Corrupt(draw * 977).(*packet); altered.Summary() == p.Summary() || !bytes.Equal(p.data, make([]byte, 100)) {
			t.Fatalf("draw %d turns %v into %v", draw, p.data, altered.data)
		}
	}
}

func TestCorruptedPacketShowsNoPassword(t *testing.T) {
	c, data := &conn{id: 1, stack: new(Stack), decoder: new(decoder)}, []byte("*2\r\n$4\r\nAUTH\r\n$7\r\nhunter2\r\n")
	p := &packet{data: data, aside: asideOf(&description{Payload: c.decode(data)})}
	if got, want := p.Corrupt(0).(*packet).Title(), "(corrupted) [AUTH …]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// Saved plans select such a request as data of an unknown protocol.
func TestOnlyReportsDecodeGob(t *testing.T) {
	type Vote struct{ Term int }
	var b bytes.Buffer
	if err := gob.NewEncoder(&b).Encode(Vote{2}); err != nil {
		t.Fatal(err)
	}
	c := &conn{id: 1, stack: &Stack{kernel: recordedKernel{}}, decoder: new(decoder)}
	p := &packet{data: b.Bytes(), aside: asideOf(c.describe(b.Bytes()))}
	if p.Packet().Title != "Vote{Term:2}" || p.Payload().Title != plainTitle(p.data) {
		t.Errorf("reports see %s, and faults %s", p.Packet().Title, p.Payload().Title)
	}
}

type recordedKernel struct{ hosted.Network }

func (recordedKernel) Recorded() bool { return true }

func TestAddressesOfManyNodes(t *testing.T) {
	w := newWorld(t, 1, func(*program) {}, func(*program) {})
	for range 299 {
		w.AddServer(sim.Go(func(*sim.Proc) {}))
	}
	w.RunUntil(second)
	s := w.latest[c1].stack
	for _, id := range append(w.Servers(), c1) {
		if got := s.nodeAt(Address(id)); got != id {
			t.Errorf("%s, the address of %v, leads to %v", IP(id), id, got)
		}
	}
	if got := s.nodeAt(Address(sim.Client(2))); got != 0 {
		t.Errorf("the address of a client that does not exist leads to %v", got)
	}
	if got := IP(sim.Server(257)) + " " + IP(c1); got != "10.1.0.1 10.0.1.1" {
		t.Errorf("n257 and c1 are at %s", got)
	}
}

// charge runs a request and its reply. The body of the request is written apart, and lost once.
func charge(t *testing.T, records bool) *sim.Trace {
	w := configuredWorld(t, sim.Config{Seed: 1, Records: records, Fingerprint: true, FreezeCheck: true}, func(p *program) {
		p.listen(func(k *socket) {
			p.after(5*time.Second, func() { k.write([]byte("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\ntrue")) })
		})
	}, func(p *program) {
		k := p.dial(Address(n1))
		k.write([]byte("POST /charge HTTP/1.1\r\nContent-Length: 4\r\n\r\n"))
		p.after(2*time.Second, func() { k.write([]byte("c1.3")) })
	})
	w.RunUntil(second)
	end := w.Disturb(sim.LinkRule{Cut: true})
	w.RunUntil(2*second + second/10)
	end()
	w.RunUntil(10 * second)
	return w.Trace()
}

func TestRecordsHaveTheTitlesOfSegments(t *testing.T) {
	var got []string
	for _, r := range charge(t, true).Records() {
		if title, rest, _ := strings.Cut(r.Text, " (port "); strings.Contains(rest, " B, ") {
			got = append(got, r.Kind.String()+" "+title)
		}
	}
	want := []string{"send POST /charge", "deliver POST /charge", "send … c1.3", "send … c1.3", "deliver … c1.3", "send 200 OK true", "deliver 200 OK true"}
	if !slices.Equal(got, want) {
		t.Errorf("the records have %q, want %q", got, want)
	}
}

func TestEverySendHasItsPacket(t *testing.T) {
	p := newPool(t, during(2*second, 4*second, faults.ResetConnection{Connection: faults.Connection{Contains: "/b"}}))
	p.Disturb(sim.LinkRule{Duplicate: 1e6})
	p.say(second+ms, p.clients[0], "GET /a HTTP/1.1\r\n\r\n")
	p.say(3*second, p.clients[0], "GET /b HTTP/1.1\r\n\r\n")
	p.RunUntil(5 * second)
	p.Lookahead(func() bool {
		p.say(6*second, p.clients[1], "taken back")
		p.RunUntil(7 * second)
		return false
	})

	trace := p.Trace()
	sends := slices.DeleteFunc(trace.Last(int(trace.Len)), func(r sim.Record) bool { return r.Kind != sim.KindSend })
	if len(sends) != len(trace.Packets) {
		t.Fatalf("got %d packets, want %d", len(trace.Packets), len(sends))
	}
	var got []string
	for i, x := range trace.Packets {
		if want := fmt.Sprintf("%s (port %d→%d", x.Title, x.From, x.To); x.Record != sends[i].Seq || !strings.HasPrefix(sends[i].Text, want) {
			t.Errorf("the packet %+v is not that of record %d, %s", x, sends[i].Seq, sends[i].Text)
		}
		if x.ByFault {
			got = append(got, x.Title)
		}
		for _, part := range x.Parts {
			got = append(got, fmt.Sprint(part.Number, " ", part.Text))
		}
	}
	if got, want := strings.Join(got, ", "), "1 GET /a, 1 GET /a, 2 GET /b, 2 GET /b, RST"; !strings.HasPrefix(got, want) {
		t.Errorf("the parts and the packets of the fault are %s, want %s first", got, want)
	}
}

func TestRetransmissionHasThePartsOfItsOriginal(t *testing.T) {
	packets := slices.DeleteFunc(charge(t, true).Packets, func(p guests.Packet) bool { return p.Title != "… c1.3" })
	want := []guests.Part{{Role: guests.Request, Number: 1, Text: "… c1.3", Continues: true}}
	if len(packets) != 2 || packets[0].Resent || !packets[1].Resent || !slices.Equal(packets[1].Parts, want) {
		t.Errorf("got %+v, want an original and a retransmission with %+v", packets, want)
	}
	if got := charge(t, false).Packets; got != nil {
		t.Errorf("a run without records keeps %d packets", len(got))
	}
}

func TestTitlesChangeNoHash(t *testing.T) {
	for _, records := range []bool{false, true} {
		trace := charge(t, records)
		if got, want := fmt.Sprintf("%x %x", trace.Hash, trace.Fingerprint), "ccfe908cd399a326 f3187ff9f81ed4cb"; got != want {
			t.Errorf("records %t: the hash and the fingerprint are %s, want %s", records, got, want)
		}
	}
}
