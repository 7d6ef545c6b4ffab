package faults

import (
	"cmp"
	"slices"
	"time"

	"distsim/internal/plan/settings"
	"distsim/sim"
	"distsim/sim/history"
)

// The scenes planner divides a run into short situations, such as "the leader is cut off", and ends
// each after a number of server steps. Steps are frequent when the protocol is busy, so the situation
// changes just then, whatever its timeouts are. The idea is close to Twins (Bano et al. 2021), which
// chooses a partition for each round.
//
// The faults are chosen while the run is under way and recorded as ordinary entries. A replay queues
// those at the start, which would order them differently among simultaneous events. So a scene acts
// only at an instant at which the world has no other event, and with as many events as a replay has.

// Generate chooses the faults of a run from the world's seed, within the model, and installs them. With Model.Scenes,
// the seed also chooses the planner, which is the strategy that generates the faults. Some planners choose faults
// during the run, so you must then run the fault phase with [Installed.RunWhile].
func Generate(m Model, w *sim.World, chaos time.Duration) (*Installed, error) {
	return generate(m, w, chaos, nil)
}

func generate(m Model, w *sim.World, chaos time.Duration, x *Excerpt) (*Installed, error) {
	m = m.in(w)
	seed := w.Seed()
	if x != nil {
		seed = x.Seed
	}
	st, ok := drawStyle(m, w, seed)
	if len(m.Kinds) > 0 {
		settings.Of(w).RecipeName = st.theme
	}
	chaos = m.window(seed, chaos)
	var timed []Entry
	switch {
	case ok:
		timed = m.withAddedKind(st.background(m, w, chaos), w, chaos)
	case m.hasOnlyUnthemed(): // no seed has scenes
		timed = m.withAddedKind(Draw(m, w, chaos), w, chaos)
	default:
		timed = Draw(m, w, chaos)
	}
	if st.ownSkew {
		timed = slices.DeleteFunc(timed, func(e Entry) bool { return isSkew(e.Fault.Kind()) })
	} else {
		timed = m.withExtremeSkew(timed, w, seed)
	}
	in, err := Install(w, timed)
	if err != nil {
		return nil, err
	}
	in.admission = &admission{maxDown: m.MaxDown, spaces: st.spacesCrashes}
	if ok {
		st.restartDuring(in.entries, m)
		in.scenes = newScenes(in, m, st, x)
		in.scenes.spending.chaos = chaos
	}
	return in, nil
}

// tick separates the actions of a scene: the model counts the last instant of a fault as part of it.
const tick = sim.Time(time.Microsecond)

// scenes is the planner at work on one run.
type scenes struct {
	style
	in    *Installed
	w     *sim.World
	facts *settings.Facts
	model Model
	steps *stepCounter

	todo []action // what is left to do to begin the next scene
	at   sim.Time // the earliest instant of todo[0]
	open []openFault

	spending spending
	healed   map[*pattern]sim.Time // when a pattern may be repeated

	cued       []cued                // the faults of the next scene of dense patterns
	played     []int                 // by dense pattern: how often
	outageEnds sim.Time              // the latest long one
	holdEnds   sim.Time              // the latest of a connection
	resumes    sim.PerNode[sim.Time] // after the latest pause or freeze of a dense pattern

	script *script // nil: the style has no stages

	arrivals []arrival // that the run has shown, if a server lags

	round    roundState
	midScene bool // todo begins no scene
	spent    bool // a short run has had its last scene

	excerpt *Excerpt   // nil: all scenes are played
	begun   []sim.Time // when each scene did
}

// action begins or ends one fault.
type action struct {
	begin Fault // nil: it ends one
	lasts int   // for so many scenes; 0: until the next action
	end   int   // index of the entry

	lingers sim.Time // the fault ends so long after the one that began before it

	timed *Entry   // in place of the above, a fault of a pattern
	wait  sim.Time // after the previous action
	free  bool     // it is outside the budget for restarts
}

// openFault is a fault of a scene that has not ended.
type openFault struct {
	index int // of its entry
	force *inForce
	until int // the scene with which it ends

	lingers sim.Time // see action
}

// ages reports whether the model limits the length of the fault.
func (o openFault) ages() bool { return o.until < forGood }

func newScenes(in *Installed, m Model, st style, x *Excerpt) *scenes {
	s := &scenes{style: st, excerpt: x, in: in, w: in.stage.world, facts: settings.Of(in.stage.world), model: m, healed: map[*pattern]sim.Time{}}
	s.steps = newStepCounter(s.w, &s.style)
	if !s.w.Internals().State().Holding {
		s.start()
	}
	return s
}

// start begins to count steps towards the first scene.
func (s *scenes) start() {
	s.at = s.w.Now()
	s.spending.began = s.at
	if s.events > 0 && s.facts.WarmUp > 0 { // the events so far have had no faults
		s.events += s.w.Events()
	}
	s.w.AddInvariant(sim.Observe(s.steps.observe))
	if s.dense != nil {
		s.played = make([]int, len(s.dense))
		watchOccasions(s.w, s.offer)
	}
	if s.rounds != nil {
		s.watchRounds()
	}
	if s.lag > 0 {
		s.w.AddInvariant(sim.Observe(s.noteArrival))
	}
	if s.sequence != nil {
		s.watchSequence()
	}
	if s.stages != nil {
		s.startScript()
	}
	if s.backends {
		watchBackends(s)
	}
}

// RunWhile runs the fault phase. It is like [sim.World.RunWhile], but also injects the faults that [Generate] leaves to
// be chosen during the run. If goOn is nil, RunWhile runs until the given time.
func (in *Installed) RunWhile(until sim.Time, goOn func() bool) bool {
	switch {
	case in.scenes != nil && !in.over && goOn == nil:
		return in.scenes.runWhile(until, func() bool { return true })
	case in.scenes != nil && !in.over:
		return in.scenes.runWhile(until, goOn)
	case goOn == nil:
		return in.stage.world.RunUntil(until)
	}
	return in.stage.world.RunWhile(until, goOn)
}

func (s *scenes) runWhile(until sim.Time, goOn func() bool) bool {
	sceneLasts := func() bool { return s.steps.left > 0 && len(s.round.due) == 0 && goOn() }
	for ok := true; ok; {
		switch {
		case !goOn(), len(s.todo) > 0 && s.at > until, len(s.todo) == 0 && s.playedAll():
			return s.w.RunWhile(until, goOn)
		case len(s.todo) > 0:
			ok = s.act(goOn)
		case len(s.round.due) > 0:
			s.interject()
		case s.steps.left <= 0 || len(s.cued) > 0 || s.w.Now() >= s.deadline():
			s.next()
		default:
			stop := min(until, s.deadline())
			if ok = s.w.RunWhile(stop, sceneLasts); ok && stop == until && s.steps.left > 0 && len(s.round.due) == 0 {
				return true
			}
		}
	}
	return false
}

// playedAll reports whether an excerpt or a short run is over, the healing of its last scene included.
func (s *scenes) playedAll() bool {
	return s.spent || s.excerpt != nil && len(s.begun) > len(s.excerpt.Scenes)
}

// deadline is when the scene ends at the latest: in time for no fault to outlast the model's limit.
func (s *scenes) deadline() sim.Time {
	since := s.at
	if i := slices.IndexFunc(s.open, openFault.ages); i >= 0 {
		since = s.in.entries[s.open[i].index].At
	}
	if s.sequence != nil {
		return min(since+s.longest(), s.stageBegan()+stagePatience*sim.Time(s.timeout()))
	}
	if s.script != nil {
		return min(since+s.longest(), s.script.began()+sim.Time(s.script.patience))
	}
	return since + s.longest()
}

// longest is the age at which a fault must end. The rest of the model's limit is left for ending it.
func (s *scenes) longest() sim.Time {
	_, most := s.model.lengths()
	if s.isStaged() {
		most = max(most, s.model.Long)
	}
	return sim.Time(most - most/4)
}

// act runs to the instant of the next action, and takes it unless the world has an event there.
func (s *scenes) act(goOn func() bool) bool {
	w, at := s.w, s.at
	if ok := w.RunWhile(at-1, goOn); !ok || !goOn() {
		return ok
	}
	events := w.Events()
	s.at += tick
	if ok := w.RunWhile(at, goOn); !ok || w.Events() != events {
		return ok
	}
	a := s.todo[0]
	s.todo = s.todo[1:]
	switch {
	case a.timed != nil:
		s.beginTimed(*a.timed, a.free)
	case a.begin != nil:
		s.begin(a)
	default:
		s.end(a.end, at)
	}
	switch {
	case len(s.todo) > 0:
		s.at = max(s.at, at+s.todo[0].wait)
	case s.midScene:
		s.midScene = false
	default:
		s.steps.newScene()
	}
	return w.RunWhile(at, goOn)
}

// begin injects a fault now, as an event.
func (s *scenes) begin(a action) {
	in := s.in
	if in.suspended() || s.sparesFirst() || a.begin.blocked(&in.stage) != nil || s.exceedsMaxDown(a.begin) || !s.affords(a.begin) {
		return
	}
	if !in.admits(a.begin) {
		return
	}
	i := in.add(Entry{Fault: a.begin, At: s.w.Now()})
	if a.lasts == 0 {
		s.todo = slices.Insert(s.todo, 0, action{end: i})
	}
	s.w.At(s.w.Now(), func(*sim.World) {
		in.stage.name = in.entries[i].name()
		in.begin(i, a.begin)
		s.open = append(s.open, openFault{i, in.force[len(in.force)-1], len(s.begun) + a.lasts, a.lingers})
	})
}

// sparesFirst reports whether it is too early for a fault: clients with few operations would have no success at all.
func (s *scenes) sparesFirst() bool {
	succeeded := func(op history.Op) bool { return op.Outcome == history.OK && !op.Setup }
	return s.facts.SparesFirst && !slices.ContainsFunc(s.w.PeekHistory(), succeeded)
}

// exceedsMaxDown reports whether f would stop more servers than the model allows at once.
func (s *scenes) exceedsMaxDown(f Fault) bool {
	x, stops := f.(stopper)
	if !stops {
		return false
	}
	down := slices.Clone(x.stops().Known())
	for _, o := range s.open {
		if x, stops := s.in.entries[o.index].Fault.(stopper); stops {
			down = append(down, x.stops().Known()...)
		}
	}
	return servers(down) > s.model.MaxDown
}

// end heals the fault of an entry at an instant, as an event, and records how long it lasted.
func (s *scenes) end(index int, at sim.Time) {
	k := slices.IndexFunc(s.open, func(o openFault) bool { return o.index == index })
	o, e := s.open[k], &s.in.entries[index]
	s.open = slices.Delete(s.open, k, k+1)
	e.For = time.Duration(at - e.At)
	s.w.Remark(o.force.begun, func() string { return " for " + e.For.String() })
	s.w.At(at, func(*sim.World) { s.in.end(o.force) })
}

// finish gives the open faults a length that reaches just past the fault phase, which ends now. Those without a
// limit need none.
func (s *scenes) finish() {
	s.open = slices.DeleteFunc(s.open, func(o openFault) bool { return !o.ages() })
	for len(s.open) > 0 {
		s.end(s.open[0].index, s.w.Now()+tick)
	}
}

// resolved completes a copy of the entries, also those of a run that ended in the middle of a scene.
func (s *scenes) resolved(entries []Entry) {
	for _, o := range s.open {
		if e := &entries[o.index]; o.ages() {
			e.For = time.Duration(s.w.Now() + tick - e.At)
		}
	}
	slices.SortStableFunc(entries, func(a, b Entry) int { return cmp.Compare(a.At, b.At) })
}
