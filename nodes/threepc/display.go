package threepc

import (
	"distsim/nodes/internal/txdisplay"
	"distsim/sim"
)

// Display shows the votes and decisions in the player.
func (c *Coordinator) Display(d *sim.Display) { txdisplay.Coordinator(d, c.changes) }

// Display shows the votes and decisions in the player.
func (p *Participant) Display(d *sim.Display) {
	txdisplay.Participant(d, p.changes, p.bank.Held(), p.refused, false)
}
