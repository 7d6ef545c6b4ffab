package outline

import (
	"fmt"
	"slices"

	"distsim/internal/describe/faultindex"
	"distsim/sim"
)

// addLastSends has a row for the last message of each server that a needed fault crashes. A crash must usually come just
// after a server has announced something that it then forgets. The summary already tells this for the built-in protocols.
func (b *builder) addLastSends() {
	if !b.values.Custom {
		return
	}
	shown, _ := b.sample()
	for _, record := range shown {
		if f := b.faults.At(record); f != nil {
			b.addLastSendsOf(f)
		}
	}
}

// addLastSendsOf leaves out a step that has changed nothing, unless the crash has erased a write.
func (b *builder) addLastSendsOf(f *faultindex.Fault) {
	for _, crash := range b.crashes(f) {
		send := b.sendJustBefore(crash)
		if send == nil {
			continue
		}
		step := b.trace.At(send.Cause)
		erases := slices.ContainsFunc(b.trace.Erased, func(e sim.Erased) bool { return e.Crash == crash.Seq })
		if changes := b.changes(step); step.Kind != sim.KindBoot && (erases || changes != "") {
			text := fmt.Sprintf("%v sends %s to %v just before its crash", send.Node, b.typeOf(send), send.Peer)
			b.add(step.Seq, text, joined(b.occasion(step, b.message), changes), ofSummary)
		}
	}
}

// sendJustBefore returns the last message of a server to another node that has not been dropped. It returns nil if that
// is older than the longest sync or latency.
func (b *builder) sendJustBefore(crash *sim.Record) *sim.Record {
	since := crash.At - sim.Time(max(b.values.Sync, b.values.Latency))
	for r := crash; r != nil && r.At >= since; r = b.trace.At(r.Seq - 1) {
		isOwn := r.Kind == sim.KindSend && r.Node == crash.Node && r.Inc == crash.Inc
		if isOwn && r.Node.IsServer() && r.Peer != r.Node && !r.Fate.Gone() {
			return r
		}
	}
	return nil
}
