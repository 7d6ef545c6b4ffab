package tickets

import "distsim/sim"

// Take asks for a Ticket.
type Take struct{}

// Ticket has a number that no other ticket has.
type Ticket struct{ Number int }

type server struct{ last int }

func (s *server) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if _, ok := m.(Take); ok {
		s.last++ // TODO: a crash erases this number
		env.Reply(env.ReplyTo(), Ticket{s.last})
	}
}
