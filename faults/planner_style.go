package faults

import (
	"math/bits"
	"slices"
	"time"

	"distsim/internal/plan/faultkind"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// style is what the scenes of one run have in common. It differs from seed to seed (swarm testing):
// frequent restarts expose a vote that was not persisted, and hide a bug that needs a stable leader.
// Chances are in percent.
type style struct {
	rand  stream
	theme string // its name; "": the world has no themes

	steps      int   // in a scene, at most
	cues       int   // that the first step of a kind ends a scene
	leader     int   // that the leader is the victim
	calm       int   // that a scene has no victim
	keep       int   // that its fault lasts into the next scenes
	restart    int   // for each server, that it restarts at the start of a scene
	late       int   // that a scene begins a little after the step that ended the one before
	stragglers int   // that a scene holds back single messages
	clients    int   // that a partition divides the clients too
	skew       int   // that the clocks of the two sides drift apart
	weather    int   // 1: timed faults accompany the scenes
	weights    []int // of the situations
	recovery   int   // crashes end when their victims have had so many bytes on disk; 0: never

	patterns    []*pattern // that the run repeats in place of situations; nil: none
	overlap     int        // that the next repetition need not wait for this one to heal
	long        int        // that a fault which is to outlast timers lasts for up to Model.Long
	slowRestart int        // that a crashed server stays down for long enough to be missed
	blackout    int        // that all servers crash together
	timings     []timing   // of which each restart takes one
	mixed       bool       // some messages are lost or late meanwhile
	backends    bool       // they also crash right after an acknowledgement

	dense []densePattern // in place of situations and other patterns; nil: none
	pace  int            // scales their counts, in percent

	singly bool // holds of different steps do not overlap, so that the other connections overtake at full speed

	sequence *sequence // in place of situations and patterns; nil: none
	stages   []stage   // of a script, likewise
	delays   bool      // its cuts hold messages back, which then arrive late, instead of losing them
	once     bool      // its stages are played once, and no timed faults accompany them
	ownSkew  bool      // it has the only faults of clocks

	rounds *roundStyle // nil: its scenes are no rounds
	lag    int         // for how many scenes one server lags; 0: none does
	events uint64      // faults end after so many; 0: the run is a long one

	spacesCrashes bool // only one minority crashes until the service has worked again; it also applies to the timed planner
}

// isStaged reports whether scenes wait for the guests' progress, and not for a number of steps.
func (st *style) isStaged() bool { return st.sequence != nil || st.stages != nil }

// The shares below are those of models that follow no table of package schedule. Their seeds must keep their runs.

// scenesShare is the percentage of seeds that use scenes. The others use the timed planner, which has
// more kinds of faults.
const scenesShare = 70

// scenesShareBesidePatterns takes its place among the seeds that do not use patterns, if the model has them.
const scenesShareBesidePatterns = 80

// The percentages of seeds that use patterns.
const (
	patternShare      = 25
	guestPatternShare = 75 // services have fewer bugs of consensus, and more of durability and retries
	lonePatternShare  = 85 // of a single server, which scenes cannot cut off from others
)

// drawStyle is false if the seed chooses the timed planner, or the model allows no scenes.
func drawStyle(m Model, w *sim.World, seed uint64) (st style, ok bool) {
	st.rand = stream{seed: seed, name: "style"}
	r := &st.rand
	st.drawLength(m, seed)
	if settings.Of(w).Handovers && m.Scenes && m.Servers > 0 {
		st.useHandovers(m, w)
		return st, true
	}
	if settings.Of(w).Short && m.Scenes && m.Servers > 0 {
		st.useShortRun(m)
		return st, true
	}
	if row := m.Rounds.Table.Row(seed); row.Planner != "" && m.Servers > 0 && w.Internals().Takes().Orders {
		ok = st.follow(row, m, w)
		return st, ok
	}
	if m.Scenes && !m.OnlyPatterns && m.Servers > 1 && m.Rounds.Has(seed) && w.Internals().Takes().Orders {
		st.useRounds(m, w)
		return st, true
	}
	if m.Scenes && m.Patterns && m.Servers > 0 && st.usePatterns(m, w, seed) {
		return st, true
	}
	share := scenesShare
	if m.Patterns {
		share = scenesShareBesidePatterns
	}
	if !m.Scenes || m.Servers == 0 || !r.chance(share) {
		return st, false
	}
	ok = st.useScenes(m, w)
	return st, ok
}

// useScenes draws a style of plain scenes, and reports whether the model allows any.
func (st *style) useScenes(m Model, w *sim.World) bool {
	r := &st.rand
	st.steps = oneOf(r, 30, 30, 60, 60, 150)
	st.cues = oneOf(r, 0, 0, 3, 10)
	st.leader = oneOf(r, 0, 50, 90, 90)
	st.calm = oneOf(r, 5, 30)
	st.keep = oneOf(r, 0, 0, 25)
	st.late = oneOf(r, 0, 0, 40)
	st.clients = oneOf(r, 0, 0, 50)
	st.weather = oneOf(r, 0, 0, 0, 1)
	if m.Allows("crash") && m.MaxDown > 0 && m.MinDowntime == 0 {
		st.restart = oneOf(r, 0, 0, 10, 10, 40)
	}
	if m.Allows("straggler") && !w.Net().FIFO {
		st.stragglers = oneOf(r, 0, 0, 0, 30, 30, 80)
	}
	if m.drifts() {
		st.skew = oneOf(r, 0, 0, 90)
	}
	return st.drawWeights(m)
}

// drawWeights weighs the situations, and reports whether the model allows any.
func (st *style) drawWeights(m Model) (ok bool) {
	st.weights = make([]int, len(situations))
	for i, s := range situations {
		if s.possible(m) {
			st.weights[i], ok = oneOf(&st.rand, s.weights...), true
		}
	}
	return ok
}

// Retries and growing logs make the end of a long run expensive, and few bugs need it. So the faults of most seeds end
// after some events, and the clients then finish undisturbed. The other seeds are for snapshots and long leases.
const (
	longShare   = 12   // percent of the seeds without rounds
	shortEvents = 5000 // at least; a larger workload gets twice as many as it has without faults
)

// drawLength makes a run short, if the model has such runs.
func (st *style) drawLength(m Model, seed uint64) {
	r := &stream{seed: seed, name: "length"}
	if m.Rounds.Events > 0 && (m.Rounds.Has(seed) || !r.chance(longShare)) {
		st.events = uint64(max(shortEvents, 2*m.Rounds.Events))
	}
}

// usePatterns draws what Model.Patterns adds to a style, and reports whether the seed repeats patterns. Every seed gets
// a budget of bytes for the restarts of its scenes and patterns, as a real boot reads the whole log; see affords.
func (st *style) usePatterns(m Model, w *sim.World, seed uint64) bool {
	r, share := &stream{seed: seed, name: "patterns"}, patternShare
	switch {
	case m.OnlyPatterns:
		share = 100
	case m.Servers == 1:
		share = lonePatternShare
	case w.Internals().Cost().Costly:
		share = guestPatternShare
	}
	st.drawRecovery(r)
	if !m.hasThemes(w) || !st.dealTheme(m, w, seed, r) {
		st.drawTheme(m, w, r, share)
	}
	if st.patterns == nil && st.dense == nil && !st.isStaged() {
		return false
	}
	st.drawRepetition(r)
	return true
}

// drawRepetition draws how a style repeats its patterns.
func (st *style) drawRepetition(r *stream) {
	st.steps = oneOf(r, 4, 8, 8, 8, 24)
	st.leader = oneOf(r, 0, 90)
	st.clients = oneOf(r, 0, 50)
	st.overlap = oneOf(r, 0, 0, 50)
	st.long = oneOf(r, 0, 50)
	st.slowRestart = oneOf(r, 0, 0, 50)
	st.blackout = oneOf(r, 0, 0, 0, 30)
	if drawn := oneOf(r, allTimings, allTimings, aroundSyncs, afterStalls); st.timings == nil {
		st.timings = drawn
	}
	st.weather = oneOf(r, 0, 0, 0, 0, 0, 1)
	st.pace = oneOf(r, 50, 100, 100, 200)
	st.singly = r.chance(30)
}

// drawRecovery sets the budget of bytes for restarts. A short run gets a part of it.
func (st *style) drawRecovery(r *stream) {
	st.recovery = oneOf(r, 1, 2, 2, 4, 4, 4, 8, 8, 8, 32) << 18
	if st.events > 0 {
		st.recovery /= 8
	}
}

// window is the time over which a seed's timed faults are spread: mostly that in which the clients are busy.
func (m Model) window(seed uint64, chaos time.Duration) time.Duration {
	if r := (stream{seed: seed, name: "window"}); m.Busy > 0 && r.chance(75) {
		return min(chaos, m.Busy)
	}
	return chaos
}

// background is the timed faults that accompany the scenes in some runs: those that disturb without
// putting a server out of reach.
func (st *style) background(m Model, w *sim.World, chaos time.Duration) []Entry {
	if st.mixed {
		return st.unreliableNetwork(m, w, chaos)
	}
	plan := []Entry{}
	if st.once {
		return plan
	}
	if st.weather > 0 && st.stages == nil {
		m.Kinds = slices.DeleteFunc(slices.Clone(m.Kinds), func(k Kind) bool { return !faultkind.Is(k, faultkind.Background) })
		m.Moments, m.ClientMoments = nil, nil
		return Draw(m, w, chaos)
	}
	if len(m.stallable(w)) > 0 {
		stalls := m
		stalls.Kinds, stalls.Moments, stalls.ClientMoments = []Kind{"stall"}, nil, nil
		plan = Draw(stalls, w, chaos)
	}
	if st.dense != nil {
		plan = st.skewClocks(m, w, plan)
	}
	if st.stragglers > 0 && m.Allows("duplicate") && m.DuplicatePPM > 0 && st.rand.chance(50) {
		plan = slices.Insert(plan, 0, Entry{Fault: Duplicate{PPM: min(m.DuplicatePPM, million)}}) // so that some stragglers are copies
	}
	return plan
}

// stream is the random numbers of the scenes planner.
type stream struct {
	seed uint64
	name string
	k    uint64
}

// seek goes to the numbers for one choice of a scene, which are the same whatever came before.
func (r *stream) seek(scene int, choice string) { r.name, r.k = choice, uint64(scene)<<32 }

// below draws one of 0 … n−1.
func (r *stream) below(n int) int { return int(r.below64(int64(n))) }

func (r *stream) below64(n int64) int64 {
	r.k++
	hi, _ := bits.Mul64(sim.Draw(r.seed, sim.Identity{Subject: sim.OfPlanner, Name: r.name, K: r.k}), uint64(n))
	return int64(hi)
}

func (r *stream) chance(percent int) bool { return percent > 0 && r.below(100) < percent }

// spread draws from least to most, with each octave about as likely as any other.
func (r *stream) spread(least, most int64) int64 {
	octaves := bits.Len64(uint64(most / least))
	from := least << r.below(octaves)
	return min(from+r.below64(from), most)
}

func oneOf[T any](r *stream, values ...T) T { return values[r.below(len(values))] }

// take removes a random node from a list.
func (r *stream) take(ids *[]sim.NodeID) sim.NodeID {
	i := r.below(len(*ids))
	id := (*ids)[i]
	*ids = slices.Delete(*ids, i, i+1)
	return id
}
