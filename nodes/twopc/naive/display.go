package naive

import (
	"distsim/nodes/internal/txdisplay"
	"distsim/sim"
)

// Display shows the votes and decisions in the player.
func (c *coordinator) Display(d *sim.Display) { txdisplay.Coordinator(d, c.changes) }

// Display shows the votes and decisions in the player, and what is blocked.
func (p *participant) Display(d *sim.Display) {
	txdisplay.Participant(d, p.changes, p.bank.Held(), p.refused, true)
}
