package eventual

import (
	"fmt"

	"distsim/sim"
)

// Rows is everything that this server holds as a home, in order, tombstones included; for
// judges. The cells are not the caller's.
func (s *Server) Rows() (rows []Row) {
	if s.env == nil {
		return nil
	}
	for _, h := range s.own().all() {
		rows = append(rows, h.row(s.env.Elapsed()))
	}
	return rows
}

// Digest is a sum over Rows: two homes of the same keys have the same one once they agree.
func (s *Server) Digest() (sum uint64) {
	for _, h := range s.own().all() {
		sum += h.hash
	}
	return sum
}

// Converged says which two running servers differ, and in which row, or nil if every key is
// the same at all of its homes.
func Converged(w *sim.World) error {
	var running []*Server
	for _, id := range w.Servers() {
		if s, ok := w.Node(id).(*Server); ok && s.env != nil {
			running = append(running, s)
		}
	}
	for i, a := range running {
		for _, b := range running[i+1:] {
			if total(a.sums[b.env.ID()]) != total(b.sums[a.env.ID()]) {
				return fmt.Errorf("%v and %v differ: %s", a.env.ID(), b.env.ID(), difference(a, b))
			}
		}
	}
	return nil
}

// difference is the first row that two servers hold differently, in the words of each.
func difference(a, b *Server) string {
	for _, side := range []*Server{a, b} {
		for _, h := range side.own().all() {
			x, y := a.own().get(h.Name), b.own().get(h.Name)
			if x.hash != y.hash && a.isHome(h.Key) && b.isHome(h.Key) {
				return x.words() + " and " + y.words()
			}
		}
	}
	return "only in their checksums"
}

func (h held) words() string {
	if h.hash == 0 {
		return h.Name.String() + " absent"
	}
	return h.row(0).String()
}

// View shows how many rows there are, and a digest of them.
func (s *Server) View(v *sim.View) {
	if s.env == nil {
		return
	}
	live, hints := 0, 0
	for _, h := range s.own().all() {
		if !h.Dead() {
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
	v.Text("digest", fmt.Sprintf("%08x", uint32(s.Digest())))
}
