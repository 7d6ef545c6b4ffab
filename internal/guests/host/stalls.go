package host

import (
	"path"
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/guests/system/wire"
	"distsim/sim"
)

// stalls passes the stalls in force on to the guest, and records its delays.
type stalls struct {
	seed    uint64
	inForce []*guests.Stall // as far as the guest knows
	byID    []*guests.Stall // all that it has known
}

// update tells the guest of a change. It is called before a step, and never causes one.
func (s *stalls) update(inForce []*guests.Stall, tell func(*wire.Message)) {
	if slices.Equal(inForce, s.inForce) {
		return
	}
	s.inForce = inForce
	tell(&wire.Message{Kind: wire.Stalls, N: int64(s.seed)})
	for _, x := range inForce {
		id := slices.Index(s.byID, x)
		if id < 0 {
			id, s.byID = len(s.byID), append(s.byID, x)
		}
		o := wire.StallOptions{
			ID: int64(id), By: int64(x.By), Always: x.Always, Atomics: x.Atomics,
			OneIn: uint64(x.OneIn), Sample: uint64(x.Sample),
		}
		for _, line := range x.Lines {
			o.Lines = append(o.Lines, guests.SiteOf(line))
		}
		tell(o.Message())
	}
}

// delayed handles wire.Stalled, and reports whether it is valid.
func (s *stalls) delayed(env *sim.Env, m *wire.Message) bool {
	if m.ID < 0 || m.ID >= int64(len(s.byID)) {
		return false
	}
	s.byID[m.ID].Delayed(m.Name)
	folder, line := path.Split(guests.ShortLine(m.Name))
	env.Logf("%v", guesttrace.Delay{Goroutine: m.N, Folder: folder, Line: line, For: time.Duration(m.Time)})
	return true
}
