package schedule

import "time"

// A Recipe is what one seed does. A test ignores the parts that it does not allow or cannot afford.
type Recipe struct {
	Name  string // of its batch, its episodes or its theme
	Batch uint64 // of the fault matrix, from 1; 0: the seed takes a row of the table

	Theme    Theme    // the faults of a seed without episodes
	Episodes Episodes // "": none

	Age       time.Duration // for how long the servers are idle before the clients and faults begin; episodes have outages instead
	FirstBoot bool          // the clients and faults do not wait for the servers' first boot
	BootSeed  uint64        // the seed whose first boot it shares, if boots are expensive; 0: it has its own
	WarmUp    bool          // with a shared boot, it also shares the first operations of the clients

	FastNetwork  bool // with clock drift, messages are so fast that a small error of a timeout matters
	LateMessages bool // messages to and from a server that the theme cuts off arrive when it returns
	SparesFirst  bool // if the clients have few operations, the faults wait for the first success

	AddsKind  bool     // the theme comes with faults of a kind that the test has added
	AddedKind Rotation // chooses that kind

	Aim   Rotation // counts the earlier seeds with episodes, so that the episodes go through the requests in turn
	Order Rotation // chooses which of the middle episodes comes first, so that a known failure hides no other

	OutlastsRestarts bool     // one outage lasts until a server with a limit on restarts has reached it
	Limited          Rotation // chooses that server

	Silence   bool     // extra runs follow, in which connections go silent for good
	SilentAim Rotation // counts the earlier seeds with such runs
}

// A Rotation chooses from a list whose length the schedule does not know. Consecutive values choose consecutive elements.
type Rotation uint64

// Of returns an index into a list of n elements.
func (r Rotation) Of(n int) int { return int(uint64(r) % uint64(n)) }

// A Theme is one sort of trouble that lasts for the whole fault phase. Package faults plays it.
type Theme string

// The themes.
const (
	LongDelays         Theme = "long delays"
	CrashesAfterAcks   Theme = "crashes after acknowledgements"
	Resets             Theme = "resets"
	LongOutages        Theme = "long outages"
	BriefDelays        Theme = "brief delays"
	CrashesAfterStalls Theme = "crashes after disk stalls"
	Pauses             Theme = "pauses"
	PartitionsAndSkew  Theme = "partitions and clock offsets"
	MixedFaults        Theme = "mixed faults"
	SlowDisks          Theme = "slow disks"
	CrashesAtSyncs     Theme = "crashes at syncs"
	AbsentMember       Theme = "a member that misses a restart of all"
	IsolatedLeader     Theme = "an isolated leader"
	RivalCandidates    Theme = "rival candidates"
	LateVotes          Theme = "late votes"
	ShortTerms         Theme = "short terms"
	DivergingLogs      Theme = "diverging logs"
	SlowHolder         Theme = "a lease holder with a slow clock"
	ClockHandovers     Theme = "handovers under clock skew"
	ShortRun           Theme = "short runs" // one to three faults, and no idle time
	Scenes             Theme = "scenes"     // the planners that protocols of handlers get
)

// Needs returns the kind of fault that a test must allow for the theme, or "".
func (t Theme) Needs() string {
	switch t {
	case LongDelays, BriefDelays, PartitionsAndSkew, MixedFaults:
		return "hold_connection"
	case CrashesAfterAcks, LongOutages, CrashesAfterStalls, CrashesAtSyncs, AbsentMember:
		return "crash"
	case IsolatedLeader, RivalCandidates, ShortTerms, DivergingLogs, SlowHolder:
		return "partition"
	case LateVotes:
		return "hold"
	case Resets:
		return "reset_connection"
	case Pauses:
		return "pause"
	case SlowDisks:
		return "disk_stall"
	}
	return ""
}

// Episodes names a series of episodes. Package faults lists its faults.
type Episodes string

// The series of episodes.
const (
	WithResets       Episodes = "episodes with resets"
	WithEarlyOutage  Episodes = "episodes with an early outage"
	WithLongOutage   Episodes = "episodes with a long outage"
	WithBootInOutage Episodes = "episodes with a boot during an outage"
)

// FaultMatrix is the name of the recipes that have a Batch.
const FaultMatrix = "fault matrix"
