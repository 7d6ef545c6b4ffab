// Package survey derives the options of rounds from a fault model and from runs of the system, for Go tests and scenarios.
package survey

import (
	"distsim/faults"
	"distsim/internal/plan/rounds"
	"distsim/sim"
)

// HeavyLoss is the least Model.LossPPM at which a protocol should survive the loss of whole types of messages.
const HeavyLoss = 300_000

// Allowed is what a model allows on a network, if the servers talk to each other. It is false if the model has no rounds.
func Allowed(m faults.Model, net sim.NetConfig) (o rounds.Options, ok bool) {
	if m.RoundMode == faults.RoundsByDefault || m.RoundMode == faults.RoundsOff || len(m.Kinds) == 0 {
		return o, false
	}
	lossy := !net.FIFO && m.Allows("loss") && m.LossPPM >= HeavyLoss
	o.Omission = m.RoundMode != faults.RoundsWithoutOmission && lossy && m.Allows("partition")
	o.Lasting = o.Omission && m.RoundMode == faults.RoundsOn
	o.Peers = m.Allows("partition") && !m.OnlyPatterns
	return o, true
}
