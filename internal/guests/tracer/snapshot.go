//go:build linux && amd64 && !distsim_guest

package tracer

import "distsim/internal/guests/system/wire"

// Waits implements [linux.Tracer].
func (k *tracer) Waits() (out []byte) {
	for _, t := range k.threads {
		if t.dead {
			continue
		}
		out = wire.Append(out, &wire.Message{Kind: wire.Parked, ID: int64(t.id), N: t.since, Time: t.deadline})
		if holder := t.holder(); holder != nil {
			out = wire.Append(out, &wire.Message{Kind: wire.Locks, ID: int64(t.id), N: int64(holder.id)})
		}
	}
	return out
}
