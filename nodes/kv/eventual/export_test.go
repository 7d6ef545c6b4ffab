package eventual

import "distsim/sim"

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

// Converged says which two running servers differ, and in which row, or nil if every key is
// the same at all of its homes.
func Converged(w *sim.World) error { return converged(w, false) }

// Homes are the replicas of a key among the servers, the most preferred first.
func (c Config) Homes(key string, servers []sim.NodeID) []sim.NodeID {
	return preference(key, servers)[:c.complete(len(servers)).N]
}

// Resolvers lists the ways to resolve conflicts between puts. CRDTs has none to resolve.
func Resolvers() []Resolver { return []Resolver{Wall{}, Hybrid{}, Siblings{}} }
