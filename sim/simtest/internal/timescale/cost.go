package timescale

import (
	"errors"
	"maps"
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/internal/plan/schedule"
	"distsim/internal/plan/settings"
	"distsim/internal/run"
	"distsim/sim"
)

// Cost is the work of a run of guests without faults; see guests.Account. The zero Cost has not been measured.
type Cost struct {
	Run     uint64                // up to the end of the clients
	Idle    uint64                // of each second after that
	OneBoot map[sim.NodeID]uint64 // of one boot of each guest

	NativeBoots uint64 // of all native programs up to the start, with setup jobs
	Installed   uint64 // the part of Run that the entrypoints of servers have done before the start
}

// usual is the work that budgets are multiples of. The cache of boots spares a seed most of the rest.
func (c Cost) usual() uint64 { return c.Run - min(c.Installed, c.Run) }

// The clients may leave work behind, so idle time is measured from a little after their end.
const idleFrom, idleFor = time.Second, 4 * time.Second

// nativeBoot is for how long after the clients' start a native program is taken to be still booting. It may have opened its
// port early, or have none.
const nativeBoot = sim.Time(100 * time.Millisecond)

// watch has a run fill in the cost, and go on while it is watched for late work.
func (c *Cost) watch(s *run.Setup, late *lateWork) {
	*c = Cost{OneBoot: map[sim.NodeID]uint64{}}
	start, clientsEnd := sim.Never, sim.Never
	s.World.AddInvariant(sim.Observe(func(w *sim.World, id sim.NodeID) {
		if !w.Internals().State().Holding {
			start = min(start, w.Now())
		}
		m := w.Internals().Guest(uint32(id))
		if m != nil && len(m.Boots) > 0 && (w.Now() <= start || m.Native() && w.Now() <= start+nativeBoot) {
			c.OneBoot[id] = (m.Work - m.Installation) / uint64(len(m.Boots))
			c.NativeBoots = nativeWorkOf(w)
			c.Installed = installationOf(w)
		}
		if clientsEnd == sim.Never { // the whole run stands for its idle time, in case the clients never end
			c.Run = workOf(w)
			c.Idle = c.Run / uint64(w.Now()/sim.Time(time.Second)+1)
		}
	}))
	var before uint64
	var from sim.Time
	watching := true
	s.Rest = &run.Rest{Bound: 2 * longestLateWork, Hold: idleFrom + idleFor, Open: func(w *sim.World) error {
		if clientsEnd == sim.Never {
			clientsEnd = w.Now()
			late.begin(w)
		}
		idle := time.Duration(w.Now() - clientsEnd)
		if idle <= idleFrom {
			before, from = workOf(w), w.Now()
		}
		if passed := (w.Now() - from + sim.Time(time.Second/2)) / sim.Time(time.Second); passed > 0 && idle <= idleFrom+idleFor { // a limit may end the run early
			c.Idle = (workOf(w) - before) / uint64(passed)
		}
		if idle < idleFrom+idleFor {
			return nil
		}
		watching = watching && late.goesOn(w, workOf(w)-c.Run, c.Run)
		if watching {
			return errWatching
		}
		return nil
	}}
}

var errWatching = errors.New("the run is watched for late work")

func workOf(w *sim.World) uint64 {
	work := w.Trace().Len
	for _, m := range w.Internals().Guests() {
		work += m.Work
	}
	return work
}

func installationOf(w *sim.World) (work uint64) {
	for _, m := range w.Internals().Guests() {
		if sim.NodeID(m.ID).IsServer() {
			work += m.Installation
		}
	}
	return work
}

func nativeWorkOf(w *sim.World) (work uint64) {
	for _, m := range w.Internals().Guests() {
		if m.Native() && m.HasSockets() {
			work += m.Work
		}
	}
	return work
}

// A seed is to cost at most about three runs without faults. Its own run is one, and faults make that longer. Restarts
// and idle time share the rest. In a test whose runs take a blink, each may cost the least that is given here.
const (
	leastBootWork = 400_000   // some 35 boots of a Go program
	leastIdleWork = 500_000   // for an age beyond the first
	minuteWork    = 1_000_000 // for the first age, and for a long fault: they find what nothing else does

	leastRestarts = 2
	leastLong     = 15 * time.Second // outlasts the retries of most clients
)

// idleTime is for how long the servers can be idle for some work. Rare timers may have been missed, so it is finite.
func (c Cost) idleTime(work uint64) time.Duration {
	const leastRate = 250
	return time.Duration(work/max(c.Idle, leastRate)) * time.Second
}

// longestIdle is the most that a seed spends on one wait for timers of a minute.
func (c Cost) longestIdle() time.Duration { return c.idleTime(max(c.usual()*3/2, minuteWork)) }

// long is the length of the longest faults.
func (c Cost) long() time.Duration {
	if affordable := c.longestIdle(); affordable < longFault {
		return min(rounded(max(affordable, leastLong)), 30*time.Second)
	}
	return longFault
}

// Age shortens that of a recipe to one that the test can afford, or to 0.
func (c Cost) Age(wanted time.Duration) time.Duration {
	if wanted == 0 || len(c.OneBoot) == 0 || c.longestIdle() < settings.LeastAge {
		return 0
	}
	affordable := c.idleTime(max(c.usual(), leastIdleWork))
	longest := settings.LeastAge
	for _, age := range schedule.Ages {
		if age <= min(wanted, affordable) {
			longest = age
		}
	}
	return longest
}

// ShortRuns is how many of those a test makes for each long run. Their few faults add half to the work of the clients.
// A long run has more restarts, and is idle during its long faults and before its last audit.
func (c Cost) ShortRuns() uint64 {
	const idleSeconds = 120
	return schedule.ShortRuns(c.usual()*3/2, 3*c.usual()+idleSeconds*c.Idle)
}

// Episodes is the work that a seed may have cost before its last episode.
func (c Cost) Episodes() uint64 {
	const runs, least = 5, 5_000_000
	return c.Installed + max(runs*c.usual(), least)
}

// HasCostlyEpisodes reports whether a seed with episodes takes most of a CPU-minute, or more.
func (c Cost) HasCostlyEpisodes() bool {
	const costly = 40_000_000
	return c.Episodes() >= costly
}

// Boots is the budget of a seed with an age, for the guests that may restart.
func (c Cost) Boots(age time.Duration, mayRestart func(sim.NodeID) bool) (budget settings.Boots) {
	work := c.usual() * 5 / 4
	work -= min(c.Idle*uint64(age/time.Second), work/2)
	work = max(work, leastBootWork)
	for _, id := range slices.Sorted(maps.Keys(c.OneBoot)) {
		if !mayRestart(id) {
			continue
		}
		if budget == nil {
			budget = settings.Boots{}
		}
		restarts := time.Duration(max(work/max(c.OneBoot[id], guests.BootWork), leastRestarts))
		budget[uint32(id)] = int(rounded(restarts*time.Microsecond) / time.Microsecond)
	}
	return budget
}
