package host

import (
	"time"

	"distsim/internal/guests/system/wire"
)

// tellMeter tells the guest once that the run has a meter. That begins with the test, so a server's boot is not measured.
func (n *node) tellMeter() {
	meter := n.account.Meter
	if meter == nil || n.metered {
		return
	}
	n.metered = true
	m := wire.Message{Kind: wire.Meter, N: wire.MeterYields}
	if meter.Charges {
		m.N = wire.MeterCharges
	}
	n.tell(&m)
}

// notePause handles wire.Computed.
func (n *node) notePause(m *wire.Message) {
	server := ""
	if n.spec.Alone == nil {
		server = n.hostname()
	}
	n.account.Meter.Add(server, time.Duration(m.Time))
}
