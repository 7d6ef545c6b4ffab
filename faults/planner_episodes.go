package faults

import (
	"cmp"
	"slices"
	"time"

	"distsim/internal/plan/faultkind"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/schedule"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// A run with episodes has a few faults, waits until the service has recovered, and then has the next few. The runner asks
// for each episode in turn, and only then are its entries scheduled. So a seed and its plan have the same events.

// episodes is how far such a run has got.
type episodes struct {
	waiting []int    // the entries that are not scheduled yet, by their instants
	playing []int    // the entries of the latest episode
	planner *planner // nil: the faults are listed
}

// InstallEpisodes is like [Install], for a run that injects a few faults at a time, and waits for the system to recover
// from them. Each such group of faults is an episode. If listed is nil, it generates the faults within the model. It is
// not part of the API.
func InstallEpisodes(c *recovery.Checks, w *sim.World, listed []Entry, m Model, silent recovery.Silence) (*Installed, error) {
	x := &episodes{}
	for i := range listed {
		x.waiting = append(x.waiting, i)
	}
	slices.SortStableFunc(x.waiting, func(a, b int) int { return cmp.Compare(listed[a].At, listed[b].At) })
	if listed == nil {
		x.planner = newPlanner(c, m.in(w), w, silent)
	}
	return install(w, listed, x)
}

// NextEpisode schedules the faults of the next one. If its load is overdue, all later faults move. It first calls before with
// the nodes that the episode restarts; that may run the world on, and reports whether the episode is still wanted.
// A seed that has cost more work than its budget goes on with its last episode, or with none if it is far beyond.
func (in internals) NextEpisode(c *recovery.Checks, work uint64, before func(restarted []sim.NodeID) bool) (e recovery.Episode, ok bool) {
	x, w := in.episodes, in.stage.world
	lead := sim.Time(settings.Of(w).Lead)
	var next []Entry
	if x.planner != nil {
		next = x.planner.next(c.Budget, work)
	}
	var end sim.Time
	for _, i := range x.waiting {
		if entry := in.entries[i]; next == nil || entry.At <= end+lead && !areApart(next[0], entry) {
			next, end = append(next, entry), max(end, entry.At+sim.Time(entry.For))
		} else {
			break
		}
	}
	if len(next) == 0 || !before(restartedBy(next)) {
		return e, false
	}
	earliest := w.Now() + lead
	e.Request = requestOfEntry(next[0])
	if e.Request != nil && (x.planner == nil || x.planner.atOnce) {
		earliest = w.Now()
	}
	if x.planner != nil {
		for _, entry := range next {
			entry.At += (earliest/sim.Time(grain) + 1) * sim.Time(grain)
			x.waiting = append(x.waiting, in.add(entry))
		}
	}
	delay := max(earliest-in.entries[x.waiting[0]].At, 0)
	for _, i := range x.waiting {
		if entry := &in.entries[i]; entry.After.Subject == 0 {
			entry.At += delay
		}
	}
	e.From, x.playing = max(in.entries[x.waiting[0]].At, earliest), nil
	for e.To = e.From; len(x.waiting) > 0 && in.entries[x.waiting[0]].At <= e.To+lead; x.waiting = x.waiting[1:] {
		entry := in.entries[x.waiting[0]]
		if len(x.playing) > 0 && areApart(next[0], entry) {
			break
		}
		e.Begins = append(e.Begins, max(entry.At, e.From))
		e.To = max(e.To, entry.At+sim.Time(entry.For))
		x.playing = append(x.playing, x.waiting[0])
		in.arrange(x.waiting[0])
	}
	return e, true
}

// areApart reports whether two faults belong to different episodes although they are close: one that names a request is alone.
func areApart(a, b Entry) bool { return requestOfEntry(a) != nil || requestOfEntry(b) != nil }

// FollowsAtOnce reports whether the next episode is due now and waits for a request. The run does not check recovery
// before such an episode. It is not part of the API.
func (in *Installed) FollowsAtOnce() bool {
	x := in.episodes
	if x.planner != nil {
		return len(x.planner.planned) > 0 && x.planner.atOnce
	}
	if len(x.waiting) == 0 {
		return false
	}
	next := in.entries[x.waiting[0]]
	return requestOfEntry(next) != nil && next.At <= in.stage.world.Now()+sim.Time(grain)
}

// restartedBy lists the nodes that some entries name for a restart.
func restartedBy(entries []Entry) (nodes []sim.NodeID) {
	for _, e := range entries {
		if isOf(e.Fault, faultkind.RestartsInEpisode) {
			e.Fault.visit(aims(func(t *Target) { nodes = append(nodes, t.Nodes...) }))
		}
	}
	return nodes
}

// EndEpisode heals the faults that have no length of their own, and fills in the kinds.
func (in internals) EndEpisode(e *recovery.Episode) {
	in.suspend(0)
	in.NoteKinds(e)
}

// NoteKinds fills in those of the faults of the latest episode that have had an effect.
func (in internals) NoteKinds(e *recovery.Episode) {
	for _, i := range in.episodes.playing {
		if kind := string(in.entries[i].Fault.Kind()); in.hadEffect(i) && !slices.Contains(e.Kinds, kind) {
			e.Kinds = append(e.Kinds, kind)
		}
	}
}

func (in *Installed) hadEffect(i int) bool { return in.touched(i) && in.effects[i].occurred() }

// Progress says how far an episode with one fault is.
func (in internals) Progress() recovery.Progress {
	x := in.episodes
	return recovery.Progress{InForce: len(in.force) > 0, Struck: len(x.playing) > 0 && in.struck[x.playing[0]] && in.effects[x.playing[0]].hit}
}

// A planner generates the episodes of one seed.
type planner struct {
	model      Model
	w          *sim.World
	rand       stream
	longest    time.Duration
	affordable time.Duration     // the length of a long outage
	turn       schedule.Rotation // goes up with each episode of each seed

	timeouts []time.Duration
	aims     []*recovery.Request // the requests at which faults are aimed
	openings []*recovery.Request // those that begin connections

	baseline *recovery.Baseline
	todo     []treatment

	// Of a cell of the fault matrix, which takes the place of the next treatment.
	planned []Entry
	atOnce  bool

	// Of the episode that is being planned.
	entries []Entry
	at      sim.Time
}

func newPlanner(c *recovery.Checks, m Model, w *sim.World, silent recovery.Silence) *planner {
	m.ClientKinds, m.Long = nil, c.Longest
	p := &planner{model: m, w: w, rand: stream{seed: w.Seed()}, longest: c.Longest, timeouts: c.Baseline.Timeouts, baseline: c.Baseline}
	p.affordable = cmp.Or(c.Baseline.Outage, c.Longest)
	p.chooseAims(c.Baseline)
	recipe := recipeOf(w, w.Seed())
	settings.Of(w).RecipeName = recipe.Name
	p.todo = treatmentsOf(recipe, p.outages())
	if limited := p.limitedCallers(); len(limited) > 0 && recipe.OutlastsRestarts {
		d := limited[recipe.Limited.Of(len(limited))]
		p.todo = slices.Insert(p.todo, 0, func(p *planner, _ *recovery.Request) { p.outlastRestarts(d) })
	}
	p.turn = recipe.Aim * episodesPerRun
	if silent != recovery.NoSilence {
		p.aims = slices.DeleteFunc(p.aims, func(r *recovery.Request) bool { return (r.Period > 0) != (silent == recovery.AtPeriodic) })
		p.turn = recipe.SilentAim * silentEpisodes
		p.model.Kinds = []Kind{"drop_connection"}
		p.todo = slices.Repeat([]treatment{(*planner).silence}, min(len(p.aims), silentEpisodes))
	}
	return p
}

// episodesPerRun is about their number. It is a prime, so that each treatment meets each aim.
const episodesPerRun = 7

// outages is how many short ones a run has: one for each aim, as far as the boots of its back end are cheap.
func (p *planner) outages() int {
	const most = 4
	n := min(len(p.aims), most)
	for _, r := range p.aims {
		if restarts := budgetOf(p.w)[uint32(r.To[0])]; restarts > 0 {
			n = min(n, restarts/2)
		}
	}
	return max(n, 1)
}

// silentEpisodes is the most that a run has if it has no others.
const silentEpisodes = 6

// chooseAims takes the requests of servers. Those of clients count if they go to the same servers, or if there are no others.
// The most frequent come first. Of those that a fault cannot tell apart, only one counts.
func (p *planner) chooseAims(b *recovery.Baseline) {
	backends := b.Backends()
	betweenServers := slices.ContainsFunc(b.Requests, (*recovery.Request).ByServer)
	for _, r := range b.Requests {
		if !r.ByServer() && betweenServers && !slices.Contains(backends, r.To[0]) {
			continue
		}
		if r.Opening {
			p.openings = append(p.openings, r)
		} else if r.Gap > 0 || r.Period > 0 && r.Period <= longestWindow {
			p.aims = append(p.aims, r)
		}
	}
	if len(p.aims) == 0 { // each request has a connection of its own
		p.aims = slices.DeleteFunc(slices.Clone(p.openings), func(r *recovery.Request) bool { return r.Gap == 0 && r.Period == 0 })
	}
	slices.SortStableFunc(p.aims, func(a, b *recovery.Request) int { return cmp.Compare(window(a), window(b)) })
	var distinct []*recovery.Request
	for _, r := range p.aims {
		alike := func(x *recovery.Request) bool {
			return x.Type == r.Type && x.Contains == r.Contains && slices.Equal(x.From, r.From) && (x.Period > 0) == (r.Period > 0)
		}
		if !slices.ContainsFunc(distinct, alike) {
			distinct = append(distinct, r)
		}
	}
	p.aims = distinct
}

// next plans the next episode of which the model allows any fault, as if it began at 0. It returns nil if there is none.
func (p *planner) next(budget, work uint64) []Entry {
	switch planned := p.planned; {
	case planned != nil:
		p.planned = nil
		return planned
	case work > 3*budget:
		p.todo = nil
	case work > budget:
		p.todo = p.todo[max(len(p.todo)-1, 0):]
	}
	for p.entries = nil; len(p.entries) == 0 && len(p.todo) > 0 && len(p.aims) > 0; p.todo = p.todo[1:] {
		p.at = 0
		p.rand.seek(len(p.todo), "episode")
		p.todo[0](p, p.aims[p.turn.Of(len(p.aims))])
		p.turn++
	}
	return p.finish()
}

// finish returns the faults of the episode that is being planned, in order.
func (p *planner) finish() []Entry {
	slices.SortStableFunc(p.entries, func(a, b Entry) int { return cmp.Compare(a.At, b.At) })
	closeGaps(p.entries)
	return p.entries
}

// closeGaps moves the faults that follow one which the model has refused, so that all are one episode.
func closeGaps(entries []Entry) {
	var moved, end sim.Time
	for i := range entries {
		e := &entries[i]
		moved = max(moved, e.At-end)
		e.At -= moved
		end = max(end, e.At+sim.Time(e.For)+sim.Time(grain))
	}
}

// add plans a fault at the planner's instant, and reports whether the model allows it.
func (p *planner) add(f Fault, length time.Duration) bool {
	if p.baseline.Spins && len(restartedBy([]Entry{{Fault: f}})) > 0 {
		length = min(length, max(p.baseline.Outage, p.model.MinDowntime))
	}
	e := Entry{Fault: f, At: p.at, For: max(min(length, p.longest).Truncate(grain), grain)}
	if e.Check() != nil || p.model.within(append(slices.Clip(p.entries), e), e) != nil {
		return false
	}
	p.entries = append(p.entries, e)
	return true
}

// wait moves the planner's instant on.
func (p *planner) wait(d time.Duration) { p.at += sim.Time(min(d, p.longest).Truncate(grain)) }
