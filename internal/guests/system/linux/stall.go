//go:build linux && (amd64 || arm64)

package linux

import (
	"math/bits"
	"slices"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// stalls delays goroutines before lock, channel and atomic operations, before calls of files and sockets, and at
// go statements.
//
// Whether and for how long depends only on the seed, the line's site and the number of the visit. So a stall that lists
// the lines at which a sample has delayed a goroutine gives the same run as the sample.
type stalls struct {
	seed    uint64
	inForce []*stall
	atomics bool         // one of them has that flag
	epoch   int          // changes with inForce
	pcs     [128]uintptr // scratch

	pages  []sitePage
	byText []*stalledLine // see selectByText
}

// A stall is one fault.
type stall wire.StallOptions

// A stalledLine is a line that a stall has selected.
type stalledLine struct {
	*stall
	name     string // for the simulator
	hash     uint64 // seeds the delays
	byNumber bool   // the stall names it as file:line
	visits   uint64
	reported bool
}

func (s *system) initStalls() {
	s.source = source{byPC: map[uintptr]*line{}, byName: map[string]*line{}}
}

func (s *system) stallEvent(m *wire.Message) {
	st := &s.stalls
	st.epoch++
	defer s.beforeSync()
	if m.Kind == wire.Stalls {
		st.seed = uint64(m.N)
		st.inForce = nil
		st.atomics = false
		return
	}
	x := stall(m.StallOptions())
	st.inForce = append(st.inForce, &x)
	st.atomics = st.atomics || x.Atomics
}

// stall precedes each lock or channel operation.
func (s *system) stall() { s.stallAt(false) }

// stallAt delays the running goroutine if a stall selects its line.
func (s *system) stallAt(call bool) {
	if l := s.runningLine(); l != nil {
		l.syncs = l.syncs || !call
		s.visit(l, call, 0)
	}
}

// runningLine returns the innermost line of the program on the stack, or nil.
func (s *system) runningLine() *line {
	const near = 9 // frames, among which the line usually is
	pcs := s.stalls.pcs[:]
	if l := s.source.first(pcs[:hooks.Runtime.Callers(pcs[:near])]); l != nil {
		return l
	}
	return s.source.first(pcs[:hooks.Runtime.Callers(pcs)])
}

// match finds the stalls that select a line. Those that did before keep their counts.
func (s *system) match(l *line) {
	st := &s.stalls
	old := l.stalls
	l.epoch, l.stalls = st.epoch, nil
	for _, x := range st.inForce {
		if i := slices.IndexFunc(old, func(o *stalledLine) bool { return o.ID == x.ID }); i >= 0 {
			l.stalls = append(l.stalls, old[i])
		} else if selected := s.selectLine(x, l); selected != nil {
			l.stalls = append(l.stalls, selected)
		}
	}
}

// selectLine returns nil unless a stall lists or samples a line.
func (s *system) selectLine(x *stall, l *line) *stalledLine {
	if s.alone.prints.free {
		return s.selectByText(x, l)
	}
	if x.lists(l.suffix, l.hasNumber) {
		return &stalledLine{stall: x, name: l.fullName(), hash: hashOf(l.name + l.suffix), byNumber: true}
	}
	hash := hashOf(l.site + l.suffix)
	if x.lists(l.suffix, l.isAt) || x.samples(l.suffix, hash) {
		return &stalledLine{stall: x, name: l.fullName(), hash: hash}
	}
	return nil
}

func (x *stall) samples(suffix string, hash uint64) bool {
	return (x.Atomics || suffix == "") && x.OneIn > 0 && scramble(x.Sample, hash)%x.OneIn == 0
}

// lists reports whether one of a stall's lines has a suffix, and matches without it.
func (x *stall) lists(suffix string, matches func(place string) bool) bool {
	return slices.ContainsFunc(x.Lines, func(place string) bool {
		return endsWith(place, suffix) && matches(place[:len(place)-len(suffix)])
	})
}

func (l *line) hasNumber(place string) bool { return endsWithPath(l.name, place) }

// isAt reports whether a line is the site "f+5", or is among "f+*" or "store.go:*".
// The former has the closures of f too.
func (l *line) isAt(place string) bool {
	switch n := len(place) - len("+*"); {
	case endsWith(place, "+*"):
		return len(l.site) > n && l.site[:n] == place[:n] && (l.site[n] == '+' || l.site[n] == '.' || l.site[n] == '-')
	case endsWith(place, ":*"):
		return endsWithPath(l.file, place[:n])
	}
	return place == l.site
}

// endsWithPath is endsWith for whole elements of a path.
func endsWithPath(path, suffix string) bool {
	return endsWith(path, suffix) && (len(suffix) == len(path) || path[len(path)-len(suffix)-1] == '/')
}

// visit delays the running goroutine for as long as the longest of a line's stalls asks.
// One that names the line by its number leaves its calls alone if it also locks, as log.Print does.
// At a go statement it delays either that goroutine or its child.
func (s *system) visit(l *line, call bool, child uint64) {
	if l.epoch != s.stalls.epoch {
		s.match(l)
	}
	if len(l.stalls) == 0 {
		return
	}
	_, goroutine := hooks.Runtime.Current()
	holds := child != 0 && scramble(s.stalls.seed, child)&1 == 1
	if holds {
		goroutine = child
	}
	longest := int64(-1)
	for _, x := range l.stalls {
		if call && x.byNumber && l.syncs {
			continue
		}
		x.visits++
		random := scramble(scramble(s.stalls.seed, x.hash), x.visits)
		if delay, ok := x.delay(random); ok && (delay == 0 && l.suffix == "" || !s.alone.spares(x.visits, random)) {
			s.reportStall(x, goroutine, delay)
			longest = max(longest, delay)
		}
	}
	s.schedule.stalledUntil = max(s.schedule.stalledUntil, hooks.Mono+longest)
	switch {
	case longest < 0:
	case holds:
		s.point(hooks.OpHold, l, goroutine, longest)
		hooks.Runtime.Hold(hooks.Mono + longest)
	default:
		s.point(hooks.OpStall, l, goroutine, longest)
		hooks.Runtime.Park(hooks.Mono + longest) // a timer that is already due fires when all other goroutines wait
	}
}

// delay turns a random number into the length of one delay, or into none.
func (x *stall) delay(random uint64) (delay int64, ok bool) {
	if x.Always {
		return x.By, true
	}
	fraction, _ := bits.Mul64(random, uint64(x.By))
	return x.By - int64(fraction)/1e3*1e3, random&1 == 1 // whole microseconds are easier to read
}

// reportStall tells the simulator of a delay; of those that take no time, only of the first at each line. It waits
// until that first one is recorded, because the effects of a step that hangs are dropped.
func (s *system) reportStall(x *stalledLine, goroutine uint64, delay int64) {
	if x.reported && delay == 0 {
		return
	}
	s.emit(&wire.Message{Kind: wire.Stalled, ID: x.ID, Name: x.name, Time: delay, N: int64(goroutine)})
	if !x.reported {
		x.reported = true
		s.ask()
	}
}
