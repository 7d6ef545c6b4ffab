package network

import (
	"bytes"
	"strings"
	"testing"

	"distsim/sim"
)

func TestSummary(t *testing.T) {
	for _, c := range []struct{ data, want string }{
		{"", "port 32769→7000"},
		{"PUT /k1 HTTP/1.1\r\nHost: n1\r\n\r\n", "PUT /k1 HTTP/1.1 (port 32769→7000, 30 B, crc "},
		{"\x01\x02text\n", "port 32769→7000, 7 B, crc "},
		{strings.Repeat("x", 100), strings.Repeat("x", 60) + "… (port 32769→7000, 100 B, crc "},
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
