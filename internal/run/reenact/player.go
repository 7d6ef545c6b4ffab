package reenact

import (
	"slices"

	"distsim/faults"
	"distsim/internal/kernel"
	"distsim/sim"
	"distsim/sim/history"
)

// A Manner says how the player reads a candidate.
type Manner struct {
	Exact  bool // a delivery whose message is gone is skipped; otherwise the newest of its link and type will do
	Wild   bool // or any that its source has sent on the link
	Drive  bool // a missing request comes from any client, or its client runs until it sends one
	Novel  bool // messages that a step did not send before are delivered
	Hasty  bool // the times of steps are ignored
	Usual  bool // no message or sync is faster than usual
	Redraw bool // draws that are not listed are random, and not the seed's
	Lucky  bool // the run may have any streaks
	Lossy  bool // chance loses each message that is not listed, and not only those that it has lost before
	Quit   bool // clients quit once none of their messages is listed any more, and not where the list says so
	Tail   int  // healthy steps at the end

	walk *walk // chooses further steps at random; may be nil

	StrictFrom, StrictTo int    // the stretch of the list in which all obligations are met
	StrictTimers         uint64 // the bits of the timers that never stay overdue

	Limit int // of the cost, at which the run ends
}

// A player runs schedules. It keeps its memory from one run to the next.
type player struct {
	*limits
	Manner
	timing
	Random        Random
	luck          luck
	evenly        bool      // its walks lack the rule PlausibleSchedules
	SkipsMessages bool      // a message that cannot be lost may be left out for a debt
	LosesRest     bool      // the messages that are in flight after the last step are lost, if they may be
	FaultPrice    int       // of each loss, long delay, and pause that ends
	compiler      *compiler // nil: no plan is wanted

	stage  Stage
	World  *sim.World
	kernel kernel.Director

	list   []Step
	pos    int
	used   []bool  // by position
	next   []int32 // by position: that of the node's next step
	became []int32 // by id in the list: the id in out

	out        []Step
	Facts      []StepFacts // by id in out
	byRecord   []int32     // ids in out
	Cost, Debt int
	Owed       uint64         // the bits of the timers that have caused debts
	overtook   int32          // for the step that begins
	Overtaken  []uint64       // the types of the timers that steps have overtaken
	Harm       map[uint64]int // what each adds to that debt; it outlasts a run
	Boots      int            // the first ones, with which out begins
	Blamed     []history.Op   // by the violation
	firing     *kernel.Timer  // whose step begins

	all      []node
	ByPlace  []*node
	messages []message // the first is unused, so that 0 means none
	unjudged int       // the first message that is not overdue yet
	oldest   int       // no message before it has a deadline any more
	midStep  bool      // a node has crashed within a step
	fixed    []kernel.Event
	taken    []kernel.Event
	event    kernel.Event // the fixed one that is being handled
	injected []injection
	stopped  int            // how many servers count as down
	freed    sim.Time       // when that last fell below the limit; the model counts the instant at which a fault ends
	entries  []faults.Entry // the faults that have ended

	draws   []draw  // memory for those of out
	origins Origins // of those
	wanted  []draw  // of the running step
	drawn   uint64  // a set of those that it has had
}

// StepFacts are what is known about a step only in the run that has just ended.
type StepFacts struct {
	Record     uint64
	sentBefore uint64 // Step.Sent in the list
	lostBefore uint64 // Step.lost in the list
	last       int32  // of its messages
}

type node struct {
	nodeLimits
	listed    int32    // the position of its next step
	lastHeard int      // the position of the last delivery from it
	latest    int32    // the id of its latest step
	busyUntil sim.Time // when the syncs of that step ended
	lastAt    sim.Time

	timers []kernel.Timer
	first  int // the timer that is due first
	due    sim.Time
	own    []int32 // messages to itself
	newest []int32 // messages to it, by the sender's place
	syncs  []pendingSync
	freeAt sim.Time // when its latest sync ended

	hold, awake bool // as in its latest step
	defers      bool // its own messages wait
	paused      bool
	allowed     bool // the model allows that pause
	crashed     bool
	overdue     bool // the deadline of its pause or downtime has been missed
	since       sim.Time
	period      sim.Time     // of the timer that the pause delays
	crash       faults.Entry // while it is crashed
}

type pendingSync struct {
	kernel.Event
	issued  sim.Time
	overdue bool
}

func (p *player) now() sim.Time { return p.World.Now() }

// Node is nil for one that the world does not have.
func (p *player) Node(id sim.NodeID) *node {
	if i := Place(id); i < len(p.ByPlace) {
		return p.ByPlace[i]
	}
	return nil
}

func (p *player) over() bool   { return p.Cost > p.Limit || p.kernel.Stopped() }
func (p *player) strict() bool { return p.StrictFrom <= p.pos && p.pos < p.StrictTo }

// strictAt reports whether the first timer of a node must fire if the model demands that.
func (p *player) strictAt(n *node) bool {
	return p.strict() || p.StrictTimers != 0 && n.due != sim.Never && p.StrictTimers&Bit(n.timers[n.first].Type, n.ID) != 0
}

// play runs the list.
func (p *player) play(s Stage) {
	p.reset(s)
	p.collect()
	p.refreshAll()
	for len(p.fixed) > 0 && sim.Time(p.fixed[0].At) <= p.now() && !p.over() {
		p.handleFixed()
	}
	p.Boots = len(p.out)
	for fresh := 1; p.pos < len(p.list) && !p.over(); p.pos++ {
		if !p.used[p.pos] {
			p.run(&p.list[p.pos])
			p.used[p.pos] = true
		}
		if p.Novel {
			fresh = p.deliverNovel(fresh)
		}
	}
	if p.walk != nil {
		p.walk.play()
	}
	p.runHealthy(p.Tail)
	p.flushAll()
}

func (p *player) reset(s Stage) {
	p.stage, p.World = s, s.World
	p.kernel = s.World.Internals().Direct(p.compiler == nil && s.Plan.Calm)
	p.out, p.Facts, p.byRecord, p.became, p.draws = p.out[:0], p.Facts[:0], p.byRecord[:0], p.became[:0], p.draws[:0]
	p.messages, p.fixed, p.injected = append(p.messages[:0], message{}), p.fixed[:0], p.injected[:0]
	p.pos, p.Cost, p.Debt, p.stopped, p.oldest, p.unjudged = 0, 0, 0, 0, 1, 1
	p.freed, p.entries, p.midStep = None, p.entries[:0], false
	p.Causes, p.Deadlines, p.Waits = p.Causes[:0], p.Deadlines[:0], p.Waits[:0]
	p.Overtaken, p.overtook, p.Owed = p.Overtaken[:0], None, 0
	p.luck.reset()
	clear(p.origins)
	if p.all == nil {
		p.origins = Origins{}
		p.all = make([]node, len(p.Nodes))
		p.ByPlace = make([]*node, 2*len(p.Nodes)+2)
	}
	for i, limits := range p.Nodes {
		n := &p.all[i]
		*n = node{nodeLimits: limits, listed: None, lastHeard: None, latest: None, lastAt: p.now(),
			timers: n.timers[:0], own: n.own[:0], syncs: n.syncs[:0], newest: zeros(n.newest, len(p.ByPlace))}
		p.ByPlace[Place(n.ID)] = n
	}
	p.used, p.next = zeros(p.used, len(p.list)), zeros(p.next, len(p.list))
	for i := len(p.list) - 1; i >= 0; i-- {
		if n := p.Node(p.list[i].Node); n != nil {
			p.next[i], n.listed = n.listed, int32(i)
		}
		if n := p.Node(p.list[i].From); n != nil {
			n.lastHeard = max(n.lastHeard, i)
		}
	}
}

// zeros returns n zero values in the memory of a slice.
func zeros[T any](memory []T, n int) []T { return append(memory[:0], make([]T, n)...) }

// set enters an id into a table whose other entries are none.
func set(table []int32, at int, id int32) []int32 {
	for len(table) <= at {
		table = append(table, None)
	}
	table[at] = id
	return table
}

func get(table []int32, at int) int32 {
	if at < 0 || at >= len(table) {
		return None
	}
	return table[at]
}

// upcoming is the next step that the list has for a node, or nil.
func (p *player) upcoming(n *node) *Step {
	for n.listed != None && p.used[n.listed] {
		n.listed = p.next[n.listed]
	}
	if n.listed == None {
		return nil
	}
	return &p.list[n.listed]
}

// claim returns a step that must happen now. If the list has it soon, it is taken from there, with its draws.
func (p *player) claim(n *node, k kind, from sim.NodeID, typ uint64) Step {
	const lookahead = 3
	p.upcoming(n)
	for i, seen := n.listed, 0; i != None && seen < lookahead; i = p.next[i] {
		s := &p.list[i]
		if p.used[i] {
			continue
		}
		if s.Kind == k && s.From == from && s.Type == typ {
			p.used[i] = true
			return *s
		}
		seen++
	}
	return Step{Kind: k, Node: n.ID, From: from, Type: typ, ID: None, Hold: n.hold && len(n.syncs) > 0, Awake: n.awake}
}

// enter appends a step to out. Its record must be the next.
func (p *player) enter(s *Step, source int32, cost int) *Step {
	id, record := int32(len(p.out)), p.World.Trace().Len+1
	p.byRecord = set(p.byRecord, int(record), id)
	if s.ID != None {
		p.became = set(p.became, int(s.ID), id)
	}
	p.wanted, p.drawn = s.Draws, 0
	p.Cost += cost
	p.out, p.Facts = append(p.out, *s), append(p.Facts, StepFacts{Record: record, sentBefore: s.Sent, lostBefore: s.lost})
	o := &p.out[id]
	o.Debt, o.Overtook, p.overtook = int32(p.Debt), p.overtook, None
	o.ID, o.Source, o.At, o.Draws, o.Sent, o.lost = id, source, p.now(), nil, 0, 0
	return o
}

// begin is enter for a step of a node.
func (p *player) begin(n *node, s *Step, source int32, cost int) *Step {
	o := p.enter(s, source, cost)
	o.Node = n.ID
	p.noteStep(n, o)
	p.noteLosses()
	o.Ahead = n.defers
	if o.Ahead {
		p.Debt++
	}
	if p.Quit {
		o.Quits = p.pos > n.lastHeard
	}
	o.Quits = o.Quits && p.mayQuit(n)
	if o.Quits {
		p.World.AskMost(n.ID, p.kernel.Operation(uint32(n.ID)))
	}
	n.latest, n.lastAt, n.hold, n.awake, n.defers = o.ID, p.now(), o.Hold, o.Awake, false
	if o.Kind != Crash && o.Kind != SyncEnd {
		p.prepareCrash(n, s)
	}
	return o
}

// mayQuit reports whether a client may end after its latest operation.
func (p *player) mayQuit(n *node) bool {
	return n.quotas && (!p.allOrNone || p.kernel.Operation(uint32(n.ID)) == 0)
}

// end takes note of what a step has left behind.
func (p *player) end(n *node) {
	p.collect()
	p.refresh(n)
	n.hold = n.hold && len(n.syncs) > 0
	p.out[n.latest].Hold = n.hold
	if n.hold {
		p.Cost += holdCost
	}
}

// collect sorts the events that the world has queued.
func (p *player) collect() {
	p.taken = p.kernel.Take(p.taken[:0])
	for i := range p.taken {
		e := &p.taken[i]
		switch n, source := p.Node(sim.NodeID(e.To)), get(p.byRecord, int(e.Step)); {
		case e.Kind == kernel.Message && source != None && n != nil:
			p.post(e, n, source)
		case e.Kind == kernel.SyncEnd && len(p.out) > 0 && n != nil:
			n.syncs = append(n.syncs, pendingSync{Event: *e, issued: p.now()})
		default:
			at := len(p.fixed)
			for at > 0 && p.fixed[at-1].At > e.At {
				at--
			}
			p.fixed = slices.Insert(p.fixed, at, *e)
		}
	}
}

// refresh reads a node's timers, and forgets what a crash has taken.
func (p *player) refresh(n *node) {
	n.timers, n.due = p.kernel.Timers(uint32(n.ID), n.timers[:0]), sim.Never
	for i := range n.timers {
		t := &n.timers[i]
		if due := sim.Time(t.Due); due < n.due || due == n.due && t.Step < n.timers[n.first].Step {
			n.due, n.first = due, i
		}
	}
	if p.World.Up(n.ID) {
		return
	}
	p.endPause(n)
	p.compiler.unfinished(n, p.now())
	n.own, n.syncs, n.freeAt = n.own[:0], n.syncs[:0], p.now()
}

func (p *player) refreshAll() {
	for i := range p.all {
		p.refresh(&p.all[i])
	}
}

// Kept is a copy of the steps that have run.
func (p *player) Kept() []Step {
	p.draws = make([]draw, 0, len(p.draws)+8)
	return slices.Clone(p.out)
}
