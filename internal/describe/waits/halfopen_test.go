package waits

import (
	"testing"

	"distsim/sim"
)

func TestCallThatWaitsOnAHalfOpenConnection(t *testing.T) {
	v := sim.Violation{Property: "calls-end", Stalled: true, Nodes: []sim.NodeID{n2}}
	rule(t, v, "path: aside: n2 has waited since", func(s *scene) {
		id := either(s.given("the violation names the node"), n2, n3)
		if s.given("it is serving a call") {
			s.connect(c1, id).ask("POST /notes")
		}
		p := s.connect(id, n1).ask("BEGIN")
		if !s.given("it has no reply") {
			p.reply("OK")
		}
		s.losePower(n1)
		if !s.given("it does not know") {
			p.reset()
		}
	})
}

func TestHalfOpenSubscriptionBesideAnotherRoot(t *testing.T) {
	rule(t, ofClient, "after `LISTEN flags`, on a connection that n1 lost in its crash", func(s *scene) {
		s.connect(n2, n1).ask("LISTEN flags").reply("OK")
		s.order(n1, "GET /flags")
		s.losePower(n1)
		if !s.given("it is not renewed") {
			s.connect(n2, n1).ask("LISTEN flags").reply("OK")
		}
	})
}

// The names of causes have the root, which must not change.
func TestSubscriptionDuringACallIsOnlyAnAside(t *testing.T) {
	rule(t, ofAudit, "hint: aside: n2 has waited", func(s *scene) {
		if s.given("the node is serving a call") {
			s.connect(n3, n2).ask("GET /job")
		}
		s.connect(n2, n1).ask("SUBSCRIBE news").reply("OK")
		s.losePower(n1)
	})
}
