package shard

import (
	"fmt"
	"strings"

	"distsim/sim"
)

// Unfinished lists the moves and transactions that the server takes part in; "" if there are none.
func (s *Server) Unfinished() string {
	if s.latest == nil {
		return ""
	}
	var all []string
	add := func(label, text string) {
		if text != "" {
			all = append(all, label+": "+text)
		}
	}
	add("moves", s.latest.moves())
	for _, g := range s.groups {
		add("handovers of "+g.part, g.handovers())
		for _, p := range g.state.votes.Live() {
			add("a promise of "+g.part, fmt.Sprint(p.Tx))
		}
	}
	if s.coordinator != nil {
		var v sim.View
		s.coordinator.View(&v)
		open, _ := v.Get("transactions")
		add("transactions", open.Text)
	}
	return strings.Join(all, "; ")
}
