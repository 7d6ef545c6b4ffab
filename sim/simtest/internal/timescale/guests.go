package timescale

import (
	"errors"
	"time"

	"distsim/internal/guests"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/run"
)

// errGuests ends the run that watches timers before it begins: the kernel sees one timer for all of a guest's
// own, and those of TCP.
var errGuests = errors.New("the world has guests")

// Real services are tuned for a LAN, and suspect a peer after a second or more.
const (
	lanLatency   = 300 * time.Microsecond
	leastTimeout = time.Second
	mostTimeout  = 10 * time.Second
	longFault    = time.Minute // outlasts the usual leases and sessions
)

// measureGuests runs a world with guests once. The time until the first operation succeeds stands for their
// timeout: most services begin with an election.
func measureGuests(world sim.Config, build func(w *sim.World), hang time.Duration) (_ Scale, control Control) {
	s := Scale{Latency: lanLatency, Timeout: leastTimeout, Long: longFault}
	busy := 3 * mostTimeout // if the clients never finish
	system := run.System{World: s.Apply(world), Chaos: busy, Build: func(s *run.Setup) { build(s.World); watch(s.World) }}
	opt := run.Options{MaxRecords: 200_000, Hang: hang}
	if r, err := system.Run(noFaults(), opt); err == nil && len(r.Phases) > 0 {
		busy, control = time.Duration(r.Phases[0].To), controlOf(r)
		if control.Coverage = r.Coverage; !r.Limited && len(guests.Of(r.World)) == len(r.Servers)+len(r.Clients) { // a handler might fail the test
			control.FollowsWall = func(build func(w *sim.World)) bool { return followsWall(system, build, r, opt) }
		}
		s.Timeout = rounded(min(max(firstSuccess(r.Operations), leastTimeout), mostTimeout))
	}
	s.Chaos = s.faultPhase(busy)

	// TCP doubles its wait, so after a fault it can be silent for as long again. Clients often wait for 30 seconds.
	s.Quiet = rounded(s.Chaos + 10*s.Timeout + time.Minute)
	return s, control
}

// firstSuccess is when the first operation succeeded; 0 if none did.
func firstSuccess(h []history.Op) (at time.Duration) {
	for _, op := range h {
		if op.Outcome == history.OK && (at == 0 || op.ReturnedAt < at) {
			at = op.ReturnedAt
		}
	}
	return at
}
