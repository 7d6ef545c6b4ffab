//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// A meter turns the ticks of real CPU time into pauses. Only a rerun with wire.Meter has one.
type meter struct {
	mode  int64 // 0: off
	total int64 // of all pauses
}

// pauses takes the ticks of a thread since it last waited. The first does not count, as it may follow very little computing.
func (m *meter) pauses(ticks int64) bool {
	return m.mode != 0 && m.total < wire.MostMetered && ticks > 1
}

// pauseMeasured is the pause for one tick.
func (t *thread) pauseMeasured() {
	m := &t.k.meter
	m.total += tick
	t.k.kernel.Emit(wire.Message{Kind: wire.Computed, Time: tick})
	ticks := t.ticks
	if m.mode == wire.MeterCharges {
		t.rest(tick)
	} else {
		t.park(hooks.Mono)
	}
	t.ticks = ticks // this was no wait of the program
}
