package faults

import (
	"slices"

	"distsim/sim"
)

// Kind is a fault's name in a plan, such as clock_drift.
type Kind string

// Fault is a disturbance as a value. When it strikes and for how long belongs
// to its Entry. The methods below let one file hold all there is to know about
// a fault; All lists them.
type Fault interface {
	Kind() Kind

	// String prints the fault as a plan writes it:
	// isolate: {target: leader, was: n2}.
	String() string

	// visit shows every field to v, in the order of a plan, and returns the
	// fault with what v made of them.
	visit(v fieldVisitor) Fault

	// validate says what is wrong with the fault by itself, or nil.
	validate() error

	// blocked says why there is nothing to strike, or nil. Targets are resolved.
	blocked(s *arena) error

	// apply strikes, and returns how to heal it; nil when it is over at once. One
	// that ends by itself calls what s.over is now.
	apply(s *arena) (heal func())

	// within says how the fault goes beyond a scenario's fault model, or nil.
	within(m Model) error

	// weaker proposes milder faults of the same kind, the mildest first.
	weaker() []Fault

	// draw is how a planner makes one within its bounds.
	draw(d *dice) Fault
}

// All lists the kinds of faults as zero values, in the order of planning. It leaves out FireTimer, which is never generated.
func All() []Fault { return slices.Clone(everyKind) }

var everyKind = []Fault{
	Partition{},
	PartitionOneWay{},
	Isolate{},
	Loss{},
	Delay{},
	Duplicate{},
	Reorder{},
	Corrupt{},
	Bandwidth{},
	Bridge{},
	MajoritiesRing{},
	Hold{},
	Clog{},
	SwizzleClog{},
	Flap{},
	Filter{},
	Crash{},
	Pause{},
	Slow{},
	Wipe{},
	Upgrade{},
	ClockDrift{},
	ClockStep{},
	ClockOffset{},
	ClockSlew{},
	ClockFreeze{},
	SyncFail{},
	PhantomWrite{},
	Misdirect{},
	ReadError{},
	DiskFull{},
	DiskStall{},
	BitRot{},
	Straggler{},
	Stall{},
	Terminate{},
	KillChild{},
	HoldConnection{},
	ResetConnection{},
	DropConnection{},
	Freeze{},
	Recreate{},
}

// Check says what is wrong with a fault by itself, or returns nil.
func Check(f Fault) error { return f.validate() }

// Visit shows every field of a fault to v, in the order of a plan. It returns the fault with the changes that v made.
func Visit(f Fault, v fieldVisitor) Fault { return f.visit(v) }

// Weaker proposes milder faults of the same kind, the mildest first.
func Weaker(f Fault) []Fault { return f.weaker() }

// Within says how a fault exceeds the limits of a model, or returns nil.
func Within(f Fault, m Model) error { return f.within(m) }

// Kinds lists the names of all faults.
func Kinds() []Kind {
	var out []Kind
	for _, f := range All() {
		out = append(out, f.Kind())
	}
	return out
}

// OfKind is the zero fault of a kind, for [Visit] to fill in.
func OfKind(k Kind) (Fault, bool) {
	for _, f := range everyKind {
		if f.Kind() == k {
			return f, true
		}
	}
	return nil, false
}

// stopper is a fault that stops machines and so counts against Model.MaxDown.
type stopper interface{ stops() Target }

// summing is a fault whose overlapping instances add up: together they must
// stay within the model's bound.
type summing interface {
	load() int64
	bound(m Model) int64
}

// needing is a fault that is drawn only under a model with certain bounds. A bound of its
// own is a field of Model.
type needing interface{ needs(m Model) []need }

// crowding is a fault that says how many servers a world must have for it to strike
// anything. Others need one.
type crowding interface{ servers() int }

// sparing is a fault that no planner aims at clients: it is about how servers are divided,
// what they run or what they are sent.
type sparing interface{ serversOnly() }

// lasting is a fault that may last longer than a model's Most: for ever, if need be.
type lasting interface{ lasts() }

// fitting is a fault that needs more of a world than its nodes.
type fitting interface{ fits(w *sim.World) error }

// staying is a fault that is over at once and never heals.
type staying interface{ stays() }

// naming is a fault that names a message type or a file. missed says that nothing
// of that name came its way; "" when it names none.
type naming interface{ missed() string }

// million is the denominator of every chance and rate: parts per million.
const million = 1_000_000

// others lists the servers, and on demand the clients, that are not among of.
func others(w *sim.World, of []sim.NodeID, clients bool) []sim.NodeID {
	var out []sim.NodeID
	all := w.Servers()
	if clients {
		all = append(all, workload(w)...)
	}
	for _, id := range all {
		if !slices.Contains(of, id) {
			out = append(out, id)
		}
	}
	return out
}
