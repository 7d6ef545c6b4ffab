package raft

import "distsim/sim"

// Display shows the log in the player. Entries are labeled if the StateMachine has a method Describe(command []byte) string.
func (n *Node) Display(d *sim.Display) {
	d.Log(int(n.log.First()), int(n.log.Last()), int(n.commit), func(i int) (int, any) {
		e := n.log.At(Index(i))
		return int(e.Term), n.describe(e)
	})
}

func (n *Node) describe(e *Entry) string {
	machine, describes := n.machine.(interface{ Describe(command []byte) string })
	switch {
	case e.Members:
		return "members"
	case e.Command == nil:
		return "no-op"
	case describes:
		return machine.Describe(e.Command)
	}
	return ""
}
