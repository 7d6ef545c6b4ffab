package tickets

import "distsim/sim"

// Take asks for a Ticket.
type Take struct{}

// Ticket has a number that no other ticket has.
type Ticket struct{ Number int }

// server appends one byte to a file for each ticket, so the file's length is the last number.
type server struct{}

func (s *server) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if _, ok := m.(Take); ok {
		issued := env.File("issued")
		issued.Append([]byte{1})
		issued.Sync()
		env.SyncDir()
		env.Reply(env.ReplyTo(), Ticket{len(issued.Bytes())})
	}
}
