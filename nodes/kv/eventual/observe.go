package eventual

import (
	"fmt"
	"strings"
	"time"

	"distsim/sim"
)

// Converges returns the invariant replicas-converge for so many servers, for one world: whenever the
// system is quiet, all homes of a key come to hold the same. Tombstones are collected at different
// times, so a missing row equals one.
//
// The bound is four rounds of anti-entropy, in each of which two servers compare twice. If the network
// loses 1 % of all messages, all eight comparisons fail with a chance below 1e-9.
func (c Config) Converges(servers int) sim.Invariant {
	within := 4*time.Duration(servers-1)*c.complete(servers).tick() + 200*time.Millisecond
	return sim.AssertQuiet("replicas-converge", within, func(w *sim.World) error { return converged(w, true) })
}

func converged(w *sim.World, collecting bool) error {
	var running []*Server
	for _, id := range w.Servers() {
		if s, ok := w.Node(id).(*Server); ok && s.env != nil {
			running = append(running, s)
		}
	}
	for i, a := range running {
		for _, b := range running[i+1:] {
			if total(a.sums[b.env.ID()]) == total(b.sums[a.env.ID()]) {
				continue
			}
			if row := difference(a, b, collecting); row != "" {
				return fmt.Errorf("%v and %v differ: %s", a.env.ID(), b.env.ID(), row)
			}
		}
	}
	return nil
}

// difference is the first row that two servers hold differently, in the words of each. While
// tombstones are being collected, one does not differ from no row, and the result may be "".
func difference(a, b *Server, collecting bool) string {
	collected := false
	for _, side := range []*Server{a, b} {
		for _, h := range side.own().all() {
			x, y := a.own().get(h.Name), b.own().get(h.Name)
			switch {
			case x.hash == y.hash || !a.isHome(h.Key) || !b.isHome(h.Key):
			case collecting && h.dead() && (x.hash == 0 || y.hash == 0):
				collected = true
			case x.words() == y.words():
				return "two versions of " + x.words()
			default:
				return x.words() + " and " + y.words()
			}
		}
	}
	if collected {
		return ""
	}
	return "only in their checksums"
}

func (h held) words() string {
	if h.hash == 0 {
		return h.Name.String() + " absent"
	}
	return h.row(0).String()
}

// View shows how many rows there are, a digest of them, and which of them are tombstones.
func (s *Server) View(v *sim.View) {
	if s.env == nil {
		return
	}
	live, hints, digest, rows := 0, 0, uint64(0), s.own().all()
	for _, h := range rows {
		if digest += h.hash; !h.dead() {
			live++
		}
	}
	for _, id := range s.servers {
		if id != s.env.ID() {
			hints += s.tables[id].size()
		}
	}
	v.Int("rows", int64(live))
	v.Int("tombstones", int64(s.own().size()-live))
	v.Int("hints", int64(hints))
	v.Text("digest", fmt.Sprintf("%08x", uint32(digest)))
	if v.Wants("deleted") {
		v.Text("deleted", deleted(rows))
	}
}

// deleted lists the rows that are tombstones.
func deleted(rows []held) string {
	var names []string
	for _, h := range rows {
		if h.dead() {
			names = append(names, h.Name.String())
		}
	}
	return strings.Join(names, ", ")
}
