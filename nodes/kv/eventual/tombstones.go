package eventual

import "time"

// collect forgets tombstones that are older than any partition. That needs no sync: after a
// crash they are collected again.
func (s *Server) collect() {
	if s.cfg.Grace == 0 {
		return
	}
	var gone []change
	for _, home := range s.servers {
		for _, h := range s.tables[home].all() {
			if s.expired(h) {
				gone = append(gone, change{home, held{Name: h.Name}})
			}
		}
	}
	s.keep(gone)
}

// expired reports whether a row is a tombstone that every replica has heard of, if no
// partition lasted longer than Grace.
func (s *Server) expired(h held) bool {
	lifetime := s.cfg.lifetime(len(s.servers))
	return lifetime > 0 && h.dead() && s.env.Elapsed()-h.died >= lifetime
}

// lifetime is how old a tombstone becomes; 0: it is kept for ever. When a partition as long as
// Grace has healed, every replica has time to be compared with each other one, four times
// over.
func (c Config) lifetime(servers int) time.Duration {
	if c.Grace == 0 {
		return 0
	}
	return c.Grace + 4*time.Duration(servers)*max(c.AntiEntropy, 0)
}
