package faults

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distsim/internal/guests"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Version is the version of the plan format that this package means.
const Version = 1

// Semantics numbers the current rules of a run, for Plan.Semantics. It grows when new rules would give a saved plan
// other events.
const Semantics = semantics.Current

// Plan says all that a run depends on: two runs of one plan with one build have
// the same trace hash.
type Plan struct {
	Version   int
	Scenario  string
	Params    []Param // in the order they are written
	Seed      uint64
	Faults    []Entry    // nil: drawn from the seed; empty: none
	Overrides []Override // single decisions that are not left to the seed
	Workload  *Workload  // nil: drawn from the seed
	Quotas    []Quota    // of a drawn workload: clients that ask less
	Calm      bool       // no chance in networks and disks, but for what faults do
	Reseed    *Reseed
	Expect    *Expect // what recording saw

	Date time.Time // at which wall clocks start; zero: the system's

	// FileSystem is that of all guests, and of handlers if the system names one too: ext4, xfs or posix.
	// It needs semantics 3. "" leaves it to the system and the seed.
	FileSystem string

	// Semantics selects the rules of the run. Zero means the current ones for a plan that has neither Faults nor
	// Expect, and otherwise 1. A run records them if they can make a difference to it.
	Semantics int

	// Start is when the clients and the fault phase begin, after the servers have been set up; no fault strikes earlier.
	// If the setup takes longer, the faults move with it. Zero: at once, or when the system's setup client is done.
	// A run that generates its faults finds the time by itself, and records it.
	Start sim.Time

	// Settle is how long the last audit waits for late effects. Zero leaves that to the system and the seed.
	Settle time.Duration

	// MinChaos is how long the fault phase lasts at least, even beyond the system's limit. Zero leaves that to the system.
	MinChaos time.Duration

	// MaxChaos is how long the fault phase lasts at most, unless MinChaos is longer. Zero leaves that to the system.
	// The recovery phase gets the time that is left, so no work has less of it.
	MaxChaos time.Duration

	// FullRecovery makes the recovery phase last for all of its time, even if the clients are done.
	FullRecovery bool

	// Comments are written into a file beside the faults and overrides that print as their keys. They have no
	// effect on the run, and reading a file ignores them.
	Comments map[string]string `json:"-"`
}

// Rules resolves the field Semantics. It is not part of the API.
func (p *Plan) Rules() semantics.Rules {
	if p.Semantics == 0 && p.Faults == nil && p.Expect == nil {
		return semantics.Of(semantics.Current)
	}
	return semantics.Of(p.Semantics)
}

// Param is one resolved parameter of the scenario.
type Param struct{ Name, Value string }

// Param finds a parameter by name.
func (p *Plan) Param(name string) (string, bool) {
	for _, x := range p.Params {
		if x.Name == name {
			return x.Value, true
		}
	}
	return "", false
}

// Quota is how many of its drawn operations a client asks, from the first on. It ends before the
// next.
type Quota struct{ Client, Ops int }

// Workload is a listed workload; an empty one does nothing.
type Workload struct{ Calls []Call }

// Call is one operation of a client at the earliest instant it may begin. The
// value that a put or append writes derives from the operation's name unless
// Op.Value says otherwise.
type Call struct {
	ID    history.ID
	Op    ops.Op // of the key-value store
	At    sim.Time
	Input ops.Operation // of any other protocol; nil: Op
	Via   sim.NodeID    // the server to ask first, see sim.Env.Via; 0: the client chooses
}

// Operation is what the client is to ask: Input, or else Op.
func (c Call) Operation() ops.Operation {
	if c.Input != nil {
		return c.Input
	}
	return c.Op
}

// String prints the call on one line: c2#7 put(k1,"x") at 900ms.
func (c Call) String() string {
	text := fmt.Sprintf("%v %v at %v", c.ID, c.Operation(), c.At)
	if c.Via != 0 {
		text += " via " + c.Via.String()
	}
	return text
}

// CallOf is the call of an operation of any protocol.
func CallOf(id history.ID, op ops.Operation, at sim.Time) Call {
	if kv, ok := op.(ops.Op); ok {
		return Call{ID: id, Op: kv, At: at}
	}
	return Call{ID: id, Input: op, At: at}
}

// Of lists the calls of one client, by its ordinal, in the order of the plan.
func (w *Workload) Of(client int) []Call {
	var out []Call
	for _, c := range w.Calls {
		if c.ID.Client == client {
			out = append(out, c)
		}
	}
	return out
}

// Reseed re-randomises every decision from the event After on.
type Reseed struct {
	After sim.Identity
	Salt  uint64
}

// Install arranges the re-randomisation on a world. came reports whether it has come
// to that; a nil Reseed is none, and comes at once.
func (r *Reseed) Install(w *sim.World) (came func() bool) {
	done := r == nil
	if r != nil {
		w.When(r.After, func(w *sim.World) { done = true; w.Reseed(r.Salt) })
	}
	return func() bool { return done }
}

// Expect is what recording saw.
type Expect struct {
	Verdict    string     // of Verdicts
	Properties []Property // those worth naming
	Hash       string     // trace hash, 16 hex digits; "": not recorded, or not of this plan
	Build      string     // of the program that recorded; hashes compare only between equal builds
	Sealed     bool       // a file of the plan has a fingerprint of it, which shows later edits
	Edited     bool       // there was such an edit, so Hash is left out
	Near       Near       // how plans beside this one ended
	Futures    Futures    // how other futures of this run ended; zero: not counted

	// Seeds is how often runs that seeds generate had the failure; nil: not counted.
	Seeds *Seeds `json:",omitempty"`

	// Tested lists what the test could have found when Near and Seeds were counted, such as "races". A change that
	// loses one of these is not confirmed as a fix. nil: it was not recorded.
	Tested []string `json:",omitempty"`

	// Idle lists the parts of the plan that had no effect even then, such as "fault 12". A change that leaves others
	// without effect may only keep the plan from reaching the bug. nil: there were none, or they were not recorded.
	Idle []string `json:",omitempty"`

	// Draws are the kinds of random values that the nodes of a failing Go test drew. A value follows from the name of its
	// kind, so the plan loses its run if one is renamed. nil: they were not recorded.
	Draws []string `json:",omitempty"`

	// Original is the file of the plan that this one was shrunk from, relative to this one's directory and
	// with forward slashes; "": none is known.
	Original string

	// Unpinned has the failure of a minimized plan without its pinned schedule, which few changes of the code leave intact.
	// Near and Futures then count its variations. It has no Expect, and a file gives it this plan's scenario. nil: there is none.
	Unpinned *Plan `json:",omitempty"`

	// Files are the libraries, mounted files and images that guests have read: a digest for each path. They
	// complete Build, which is the same for all seeds.
	Files map[string]string

	// Causes are the names of the run's unexpected violations, as a list of known causes has them. Reports tell the first.
	Causes []string
}

// Near counts the plans right beside one, and those of them that violated the same.
type Near struct {
	Broken int `json:"broken"`
	Of     int `json:"of"`

	// Distinct says that each run had its own seed and trace. Counts without it, which earlier versions
	// wrote, may include one run many times and are no evidence.
	Distinct bool `json:"distinct,omitempty"`
}

// Futures counts runs that begin as a plan's does and are drawn anew after a record, and those of them that
// violated the same.
type Futures struct {
	After uint64 // the record; 0: they are runs under other seeds
	Hash  string // trace hash up to that record, 16 hex digits; "" if After is 0
	Near
}

// Seeds counts the first seeds of a test or a scenario, and those of them that violated the same.
type Seeds struct {
	Params []Param  // of their runs; nil: those that the seeds choose
	Failed []uint64 // some that did, also beyond the first
	Near

	// With guests, only the seeds with the recipe of Failed[0] may be counted. They follow it at a distance of Every.
	Recipe string `json:",omitempty"`
	Every  uint64 `json:",omitempty"`
}

// Property is a named verdict.
type Property struct{ Name, Verdict string }

// maxNear is how many plans beside one may be counted.
const maxNear = 1_000_000

// Verdicts lists what a run or a property may come to.
func Verdicts() []string { return []string{"holds", "violated", "unknown", "stalled"} }

// Clone is a copy that shares nothing that either may change.
func (p Plan) Clone() Plan {
	p.Params, p.Faults, p.Overrides = slices.Clone(p.Params), slices.Clone(p.Faults), slices.Clone(p.Overrides)
	p.Quotas, p.Comments = slices.Clone(p.Quotas), maps.Clone(p.Comments)
	if p.Workload != nil {
		p.Workload = p.Workload.clone()
	}
	if p.Reseed != nil {
		reseed := *p.Reseed
		p.Reseed = &reseed
	}
	if p.Expect != nil {
		expect := *p.Expect
		expect.Properties, expect.Files = slices.Clone(expect.Properties), maps.Clone(expect.Files)
		expect.Causes, expect.Tested = slices.Clone(expect.Causes), slices.Clone(expect.Tested)
		expect.Idle = slices.Clone(expect.Idle)
		expect.Draws = slices.Clone(expect.Draws)
		if s := expect.Seeds; s != nil {
			expect.Seeds = &Seeds{slices.Clone(s.Params), slices.Clone(s.Failed), s.Near, s.Recipe, s.Every}
		}
		if expect.Unpinned != nil {
			expect.Unpinned = new(expect.Unpinned.Clone())
		}
		p.Expect = &expect
	}
	return p
}

// Check says what is wrong with the plan by itself: before any scenario or
// world is known.
func (p *Plan) Check() error {
	if p.Version != Version {
		return fmt.Errorf("version is %d; this build reads version %d", p.Version, Version)
	}
	if p.Scenario == "" {
		return fmt.Errorf("scenario is missing")
	}
	if err := guests.CheckDate(p.Date); err != nil {
		return err
	}
	if _, err := guests.ParseFileSystem(p.FileSystem); err != nil {
		return within("file_system", fmt.Errorf("file_system: %w", err))
	}
	if p.Semantics != 0 && !semantics.Known(p.Semantics) {
		return fmt.Errorf("semantics is %d; this build has 1 to %d", p.Semantics, Semantics)
	}
	if min(time.Duration(p.Start), p.Settle) < 0 || max(time.Duration(p.Start), p.Settle) > MaxDuration {
		return fmt.Errorf("start is %v and settle %v, want 0s … %v", p.Start, p.Settle, maxDurationText())
	}
	if p.MinChaos < 0 || p.MinChaos > MaxDuration {
		return fmt.Errorf("min_chaos is %v, want 0s … %v", p.MinChaos, maxDurationText())
	}
	if p.MaxChaos < 0 || p.MaxChaos > MaxDuration {
		return fmt.Errorf("max_chaos is %v, want 0s … %v", p.MaxChaos, maxDurationText())
	}
	for i, x := range p.Params {
		if x.Name == "" || slices.ContainsFunc(p.Params[:i], func(y Param) bool { return y.Name == x.Name }) {
			return fmt.Errorf("parameter %q is empty or listed twice", x.Name)
		}
	}
	for i, e := range p.Faults {
		if err := e.Check(); err != nil {
			return entryError(i, e, err)
		}
	}
	return firstError(checkOverrides(p.Overrides), p.Workload.check(), p.checkQuotas(), p.Reseed.check(), p.Expect.Check())
}

func (w *Workload) clone() *Workload {
	calls := slices.Clone(w.Calls)
	for i, c := range calls {
		if c.Input != nil {
			calls[i].Input = ops.Clone(c.Input)
		}
	}
	return &Workload{calls}
}

// checkQuotas says what is wrong with the quotas by themselves.
func (p *Plan) checkQuotas() error {
	if len(p.Quotas) > 0 && p.Workload != nil {
		return fmt.Errorf("quotas apply only to a generated workload, and this one is a list; remove operations from the list instead")
	}
	for i, q := range p.Quotas {
		if q.Client < 1 || q.Ops < 0 || slices.ContainsFunc(p.Quotas[:i], func(x Quota) bool { return x.Client == q.Client }) {
			return fmt.Errorf("workload: c%d: the quota %d is invalid, or the client is listed twice; want each client once, with its number of operations", q.Client, q.Ops)
		}
	}
	return nil
}

func (w *Workload) check() error {
	if w == nil {
		return nil
	}
	seen := map[history.ID]bool{}
	for _, c := range w.Calls {
		if err := c.Check(); err != nil {
			return fmt.Errorf("operation %v: %w", c.ID, err)
		}
		if seen[c.ID] {
			return fmt.Errorf("operation %v is listed twice", c.ID)
		}
		seen[c.ID] = true
	}
	return nil
}

// Check says what is wrong with the call by itself.
func (c Call) Check() error {
	switch {
	case c.ID.Client < 1 || c.ID.N < 1:
		return fmt.Errorf("%v is not an operation id; clients and operations count from 1", c.ID)
	case c.Input != nil && c.Op != ops.Op{}:
		return fmt.Errorf("it has two operations: %v and %v", c.Op, c.Input)
	case c.Via.IsClient():
		return fmt.Errorf("via is %v, want a server", c.Via)
	case c.At < 0 || c.At > sim.Time(MaxDuration):
		return fmt.Errorf("at is %v, want 0s … %v", c.At, maxDurationText())
	}
	return c.Operation().Check()
}

func (r *Reseed) check() error {
	if r == nil {
		return nil
	}
	if r.After.Subject == 0 {
		return within("reseed", fmt.Errorf("reseed: after is missing"))
	}
	if err := checkEvent(r.After); err != nil {
		return within("reseed after", fmt.Errorf("reseed: %w", err))
	}
	return nil
}

// Check says what is wrong with the expectation by itself, or nil.
func (e *Expect) Check() error {
	if e == nil {
		return nil
	}
	if e.Verdict != "" && !slices.Contains(Verdicts(), e.Verdict) {
		return fmt.Errorf("expect: verdict is %q, want one of %v", e.Verdict, Verdicts())
	}
	for _, p := range e.Properties {
		if p.Name == "" || !slices.Contains(Verdicts(), p.Verdict) {
			return fmt.Errorf("expect: property %q is %q, want one of %v", p.Name, p.Verdict, Verdicts())
		}
	}
	if n := e.Near; n.Broken < 0 || n.Broken > n.Of || n.Of > maxNear {
		return fmt.Errorf("expect: near is %d of %d; want a total of at most %d, and broken no larger than the total", n.Broken, n.Of, maxNear)
	}
	if n := e.Futures; n.Broken < 0 || n.Broken > n.Of || n.Of > maxNear {
		return fmt.Errorf("expect: futures is %d of %d; want a total of at most %d, and broken no larger than the total", n.Broken, n.Of, maxNear)
	}
	if n := e.Seeds; n != nil && (n.Recipe != "" || n.Every > 0) && (n.Recipe == "" || n.Every == 0 || len(n.Failed) == 0) {
		return errors.New("expect: seeds needs recipe, every and failed together; delete the first two to count all seeds")
	}
	if n := e.Seeds; n != nil && (n.Broken < 0 || n.Broken > n.Of || n.Of > maxNear) {
		return fmt.Errorf("expect: seeds is %d of %d; want a total of at most %d, and broken no larger than the total", n.Broken, n.Of, maxNear)
	}
	for _, hash := range []string{e.Hash, e.Futures.Hash} {
		if hash != "" && (len(hash) != 16 || strings.Trim(hash, "0123456789abcdef") != "") {
			return fmt.Errorf("expect: hash is %q, want 16 hex digits in lower case", hash)
		}
	}
	if e.Unpinned == nil {
		return nil
	}
	unpinned := *e.Unpinned
	unpinned.Scenario = "any"
	if err := unpinned.Check(); err != nil {
		return fmt.Errorf("unpinned: %v", err)
	}
	return nil
}
