package faultkind

// The questions. The row of a new kind needs an answer to each of them.
const (
	// none marks a row whose author has read every question, and has answered no to all.
	none Class = 1 << iota

	// About the network.

	// Network: does it act on links or messages, so that the move "heal" ends it? Faults on connections are not in it.
	Network

	// Cuts: does it cut machines off from others, so that a link loses every message?
	Cuts

	// CutsBothWays: does it cut links in both directions, and all the time? Only such cuts stay for faults.UnderCuts.
	CutsBothWays

	// CutsOffServers: does a model that allows it already test servers that are cut off? If it allows no such kind, the
	// weakening "partitions" is tried. The other kinds of Cuts would take that weakening out of some reports.
	CutsOffServers

	// Drops: does a model that allows it tolerate the move "drop"?
	Drops

	// Loses: can it cause the loss of a message that an override decides? This is Drops and the clogs. One class for
	// both would change which moves or which stored overrides are outside a model.
	Loses

	// HoldsBack: does an outline show the first messages that it has delayed or repeated?
	HoldsBack

	// Connection: does it act on single connections?
	Connection

	// About processes.

	// Restarts: does it start a process again, so that it counts against the budget for boots?
	//
	// The three classes of restarts stay apart. Only this one has kill_child, which costs a boot although its node stays up.
	Restarts

	// RestartsInEpisode: do the checks of recovery take it for a restart of the nodes that it names? It lacks wipe and
	// upgrade. With them, episodes would have other lengths and other comparisons, so runs would change.
	RestartsInEpisode

	// EndsWithRestart: does its node restart when it ends? A counterexample then shows the restart, and has no row for
	// the end of the fault. This is Restarts without kill_child, which is over at once and leaves its node up.
	EndsWithRestart

	// Stops: does a story say that it stops its machines at once? Unlike EndsWithRestart it has the pauses, and lacks
	// terminate and recreate, which first ask the process to end.
	Stops

	// Pauses: does it stop a node that keeps its memory? A counterexample hides only a pause of an idle node, and
	// not a freeze: asking this question there would change the steps that it shows and counts.
	Pauses

	// Signals: does it ask a process to end, and kill it later?
	Signals

	// Replaces: does it replace a disk, a program or a container for good, so that its length is only a downtime?
	Replaces

	// Interrupts: does its effect depend on what its node is in the middle of? A story then says what that was.
	Interrupts

	// DelaysWork: does it have an effect only if it delays the work of a node?
	DelaysWork

	// About clocks and disks.

	// Clock: does it make a clock wrong?
	Clock

	// ClockJump: does it set the wall clock, while timers run as before? A model with such a kind tests clock offsets.
	ClockJump

	// ClockRate: does it change how fast a clock runs, so that timers notice it too?
	ClockRate

	// DiskOperations: does it have an effect only if it meets an operation on a disk?
	DiskOperations

	// HiddenByCache: does the cache hide its damage, so that a crash has to follow it?
	HiddenByCache

	// MayEndService: may a correct replica refuse to serve after it?
	MayEndService

	// About planning, shrinking and checking.

	// NeedsSockets: is it generated only for guests that use sockets?
	NeedsSockets

	// Unthemed: does no theme play it, and does a standard test lack it? Guests with sockets then get it in early seeds.
	Unthemed

	// Background: may it be drawn at random times beside scenes? If not, handlers under Standard get it only in the few
	// seeds of the timed planner.
	Background

	// OnlyTiming: do the order and the times of steps say all that it does, under every model?
	OnlyTiming

	// OnlyDelays: does everything go on where it has stopped, so that the wait for a lock still counts after it?
	// It has freeze and not pause, where OnlyTiming has pause and not freeze, and DelaysWork has both. Uniting them
	// would change verdicts on locks, or shrunk plans.
	OnlyDelays
)

// table has one row for each kind. To add one, go through the questions above from first to last, and name each class
// whose answer is yes, in that order. If there is no such class, write none: an empty row fails TestEveryKindHasARow.
var table = map[string]Class{
	"partition":         Network | Cuts | CutsBothWays | CutsOffServers | Drops | Loses,
	"partition_one_way": Network | Cuts | CutsOffServers | Drops | Loses,
	"isolate":           Network | Cuts | CutsBothWays | CutsOffServers | Drops | Loses,
	"bridge":            Network | Cuts | CutsBothWays | Drops | Loses,
	"majorities_ring":   Network | Cuts | CutsBothWays | Drops | Loses,
	"flap":              Network | Cuts | Drops | Loses,

	"loss":         Network | Drops | Loses | Background | OnlyTiming,
	"filter":       Network | Drops | Loses,
	"clog":         Network | Loses | HoldsBack | OnlyTiming,
	"swizzle_clog": Network | Loses | OnlyTiming,
	"delay":        Network | HoldsBack | Background | OnlyTiming,
	"duplicate":    Network | HoldsBack | Background | OnlyTiming,
	"reorder":      Network | HoldsBack | Background | OnlyTiming,
	"straggler":    Network | HoldsBack | OnlyTiming,
	"hold":         Network | OnlyTiming,
	"bandwidth":    Network | Unthemed | OnlyTiming,
	"corrupt":      Network | Unthemed,

	"hold_connection":  Connection | NeedsSockets | OnlyDelays,
	"reset_connection": Connection | NeedsSockets,
	"drop_connection":  Connection | NeedsSockets,

	"crash":      Restarts | RestartsInEpisode | EndsWithRestart | Stops | Interrupts,
	"terminate":  Restarts | RestartsInEpisode | EndsWithRestart | Signals | Interrupts,
	"recreate":   Restarts | RestartsInEpisode | EndsWithRestart | Signals | Replaces | Interrupts | Unthemed,
	"upgrade":    Restarts | EndsWithRestart | Stops | Signals | Replaces | Interrupts | Unthemed,
	"wipe":       Restarts | EndsWithRestart | Stops | Replaces | Interrupts | MayEndService | Unthemed,
	"kill_child": Restarts | Interrupts | Background,
	"pause":      Stops | Pauses | Interrupts | DelaysWork | OnlyTiming,
	"freeze":     Stops | Pauses | Interrupts | DelaysWork | NeedsSockets | OnlyDelays,
	"slow":       DelaysWork | Background | OnlyTiming | OnlyDelays,
	"stall":      DelaysWork | Background | OnlyDelays,
	"fire_timer": none,

	"clock_step":   Clock | ClockJump | Unthemed | Background,
	"clock_offset": Clock | ClockJump | Background,
	"clock_drift":  Clock | ClockRate | Background,
	"clock_slew":   Clock | ClockRate | Unthemed,
	"clock_freeze": Clock | ClockRate | Unthemed,

	"disk_stall":    Interrupts | DiskOperations | OnlyTiming | OnlyDelays,
	"disk_full":     Interrupts | DiskOperations | MayEndService | Unthemed,
	"read_error":    DiskOperations | MayEndService | Unthemed,
	"sync_fail":     DiskOperations | HiddenByCache | MayEndService | Unthemed,
	"phantom_write": DiskOperations | HiddenByCache | MayEndService | Unthemed,
	"misdirect":     DiskOperations | HiddenByCache | MayEndService | Unthemed,
	"bit_rot":       HiddenByCache | MayEndService | Unthemed,
}
