package schedule

import (
	"math/bits"
	"time"
)

// A Planner generates the faults of a seed of handlers. Package faults plays it.
type Planner string

// The planners.
const (
	Timed          Planner = "timed faults"
	PlainScenes    Planner = "scenes"
	Rounds         Planner = "rounds"
	Mixed          Planner = "mixed"
	ClockPatterns  Planner = "patterns with clock faults"
	Handovers      Planner = "handovers under clock skew"
	HeldBroadcasts Planner = "held broadcasts"
	Lagging        Planner = "a lagging server"
	LeaderCuts     Planner = "scenes against the leader"
)

// Schedules names a style of random schedules.
type Schedules string

// The styles.
const (
	BareQuorums     Schedules = "bare quorums"     // each broadcast reaches only some servers in time
	ChangingLeaders Schedules = "changing leaders" // each leader is cut off soon, often in the middle of a broadcast
	StaleLeaders    Schedules = "stale leaders"    // a leader that is cut off gets new requests, and old messages of its peers
	Restarts        Schedules = "restarts"         // servers restart while one minority after the other is away
)

// A Row is what a seed of handlers does.
type Row struct {
	Planner   Planner
	Schedules Schedules // tried first; the planner makes the run unless one fails

	FastNetwork   bool // as in a Recipe
	SpacesCrashes bool // only one minority crashes until the service has worked again
}

// A Share is a row with its part of the work, among the rows that apply to a test.
type Share struct {
	Row
	Peers   uint64 // if the servers talk to each other
	Clients uint64 // if they do not; mostly clients then run the protocol, and no server leads
}

// HandlerTable has the rows of simtest.Standard. testdata/results/search.md and clocks.md record what they find.
var HandlerTable = []Share{
	{Row{Planner: PlainScenes}, 16, 14},
	{Row{Planner: PlainScenes, SpacesCrashes: true}, 6, 4},
	{Row{Planner: LeaderCuts}, 11, 5},
	{Row{Planner: LeaderCuts, FastNetwork: true}, 6, 3},
	{Row{Planner: Mixed}, 9, 14},
	{Row{Planner: Mixed, SpacesCrashes: true}, 3, 4},
	{Row{Planner: HeldBroadcasts}, 6, 10},
	{Row{Planner: Rounds}, 18, 0},
	{Row{Planner: Rounds, SpacesCrashes: true}, 5, 0},
	{Row{Planner: Lagging}, 8, 0},
	{Row{Planner: ClockPatterns}, 4, 4},
	{Row{Planner: ClockPatterns, FastNetwork: true}, 10, 10},
	{Row{Planner: Handovers}, 23, 17},
	{Row{Planner: Mixed, Schedules: BareQuorums}, 15, 33},
	{Row{Planner: Timed, Schedules: ChangingLeaders}, 9, 3},
	{Row{Planner: LeaderCuts, Schedules: StaleLeaders}, 6, 3},
	{Row{Planner: Timed, Schedules: Restarts, SpacesCrashes: true}, 15, 15},
}

// A seed with random schedules costs about three ordinary ones, in a world of any size.
const (
	scheduledCost   = 3
	recordsPerEvent = 6 // of an ordinary seed, for each event of a run without faults; between 2 and 8 in the protocols that were measured
)

// ScheduleWork is how many records a seed spends on random schedules, if a run without faults has so many events.
func ScheduleWork(events int) uint64 { return (scheduledCost - 1) * recordsPerEvent * uint64(events) }

// Handlers is what the table needs to know of a test.
type Handlers struct {
	Applies   bool // it has the settings of Standard, and several servers
	PeersTalk bool // its servers talk to each other in a run without faults
	Rounds    bool // it allows them, and its servers talk to each other
	Unbounded bool // it sets no limit for a fault or for the fault phase
	Schedules bool // it allows random ones
	Skewed    bool // its clocks may drift or be offset
	Stepped   bool // they may be stepped
}

func (h Handlers) hasSchedules() bool { return h.Schedules && h.Unbounded }

// weight is the share of the seeds that gives a row its share of the work.
func (h Handlers) weight(s *Share) uint64 {
	needsSkew := s.Planner == ClockPatterns || s.FastNetwork
	needsRounds := s.Planner == Rounds || s.Planner == Lagging
	if needsRounds && !h.Rounds || needsSkew && !h.Skewed || s.Planner == Lagging && !h.Unbounded {
		return 0
	}
	if s.Planner == Handovers && !h.Skewed && !h.Stepped {
		return 0
	}
	work := s.Clients
	if h.PeersTalk {
		work = s.Peers
	}
	if s.Schedules != "" && h.hasSchedules() {
		return work
	}
	return work * scheduledCost
}

// Row returns that of a seed. Seed 0 stands for all seeds, and has none.
//
// Multiples of the golden ratio are spread evenly, so any few dozen seeds in a row have the rows in their shares.
func (h Handlers) Row(seed uint64) Row {
	if !h.Applies || seed == 0 {
		return Row{}
	}
	const goldenRatio = 0x9e3779b97f4a7c15
	var total uint64
	for i := range HandlerTable {
		total += h.weight(&HandlerTable[i])
	}
	rest, _ := bits.Mul64((seed-1)*goldenRatio, total)
	i := 0
	for ; rest >= h.weight(&HandlerTable[i]); i++ {
		rest -= h.weight(&HandlerTable[i])
	}
	row := HandlerTable[i].Row
	if !h.hasSchedules() {
		row.Schedules = ""
	}
	return row
}

// An Aging says which seeds of handlers let the servers run alone before the clients and faults begin. Some bugs need
// minutes of uptime, and others a cluster without work.
type Aging struct {
	Timeout   time.Duration // of the protocol
	PerMinute int           // events of the idle servers
	Events    int           // of a run without faults
}

// agedEvery are the possible distances between aged seeds. They are prime, so that those seeds take all other turns.
var agedEvery = []uint64{29, 59, 127, 251, 509, 1021}

const (
	agedShare    = 25  // the aged seeds get about one in so many events
	agedTimeouts = 50  // that an age lasts at least
	freeEvents   = 300 // that cost about as much as starting a seed
)

// every is the distance between aged seeds; 0 if idle time is too expensive.
func (a Aging) every() uint64 {
	const usualMinutes = 2
	minutes := max(usualMinutes, uint64(agedTimeouts*a.Timeout/time.Minute))
	cost, ordinary := minutes*uint64(a.PerMinute), 2*uint64(a.Events)+freeEvents
	for _, n := range agedEvery {
		if cost*agedShare <= n*ordinary {
			return n
		}
	}
	return 0
}

// IsAffordable reports whether any seed has an age.
func (a Aging) IsAffordable() bool { return a.every() > 0 }

// Age is that of a seed; 0 if it has none.
func (a Aging) Age(seed uint64) time.Duration {
	n := a.every()
	if n == 0 || seed%n != n/2 {
		return 0
	}
	turns := []time.Duration{oneMinute, twoMinutes, oneMinute, oneMinute, fiveMinutes, oneMinute}
	return max(turns[seed/n%uint64(len(turns))], agedTimeouts*a.Timeout)
}
