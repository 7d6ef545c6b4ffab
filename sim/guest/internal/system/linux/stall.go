//go:build linux && (amd64 || arm64)

package linux

import (
	"math/bits"
	"slices"

	"distsim/sim/guest/internal/system/hooks"
	"distsim/sim/guest/internal/system/wire"
)

// stalls delays goroutines before lock and channel operations, and before calls of files and sockets.
//
// Whether and for how long depends only on the seed, the line's site and the number of the visit. So a stall that lists
// the lines at which a sample has delayed a goroutine gives the same run as the sample.
type stalls struct {
	seed    uint64
	inForce []*stall
	epoch   int          // changes with inForce
	pcs     [128]uintptr // scratch
}

// A stall is one fault; see wire.Stall.
type stall struct {
	id     int64
	by     int64
	always bool
	lines  []string
	oneIn  uint64
	sample uint64
}

// A stalledLine is a line that a stall has selected.
type stalledLine struct {
	*stall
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
		st.seed, st.inForce = uint64(m.N), nil
		return
	}
	x := &stall{id: m.ID, by: m.Time, always: m.Local != 0, oneIn: uint64(m.N), sample: uint64(m.Peer)}
	for rest := m.Data; len(rest) > 0; {
		end := slices.Index(rest, 0)
		x.lines, rest = append(x.lines, string(rest[:end])), rest[end+1:]
	}
	st.inForce = append(st.inForce, x)
}

// stall precedes each lock or channel operation.
func (s *system) stall() { s.stallAt(false) }

// stallAt delays the running goroutine if a stall selects its line.
func (s *system) stallAt(call bool) {
	st := &s.stalls
	const near = 8 // frames, among which the line usually is
	l := s.source.first(st.pcs[:hooks.Runtime.Callers(st.pcs[:near])])
	if l == nil {
		if l = s.source.first(st.pcs[:hooks.Runtime.Callers(st.pcs[:])]); l == nil {
			return
		}
	}
	if l.epoch != st.epoch {
		st.match(l)
	}
	if l.syncs = l.syncs || !call; len(l.stalls) > 0 {
		s.visit(l, call)
	}
}

// match finds the stalls that select a line. Those that did before keep their counts.
func (st *stalls) match(l *line) {
	old := l.stalls
	l.epoch, l.stalls = st.epoch, nil
	for _, x := range st.inForce {
		if i := slices.IndexFunc(old, func(o *stalledLine) bool { return o.id == x.id }); i >= 0 {
			l.stalls = append(l.stalls, old[i])
		} else if slices.ContainsFunc(x.lines, l.hasNumber) {
			l.stalls = append(l.stalls, &stalledLine{stall: x, hash: hashOf(l.name), byNumber: true})
		} else if hash := hashOf(l.site); slices.ContainsFunc(x.lines, l.isAt) || x.oneIn > 0 && scramble(x.sample, hash)%x.oneIn == 0 {
			l.stalls = append(l.stalls, &stalledLine{stall: x, hash: hash})
		}
	}
}

func (l *line) hasNumber(place string) bool { return endsWithPath(l.name, place) }

// isAt reports whether a line is the site "f+5", or is among "f+*" or "store.go:*". The former has the closures of f too.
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
func (s *system) visit(l *line, call bool) {
	longest := int64(-1)
	for _, x := range l.stalls {
		if call && x.byNumber && l.syncs {
			continue
		}
		x.visits++
		random := scramble(scramble(s.stalls.seed, x.hash), x.visits)
		if delay, ok := x.delay(random); ok && (delay == 0 || !s.alone.spares(x.visits, random)) {
			s.reportStall(x, l, delay)
			longest = max(longest, delay)
		}
	}
	if longest >= 0 {
		hooks.Runtime.Park(hooks.Mono + longest) // a timer that is already due fires when all other goroutines wait
	}
}

// delay turns a random number into the length of one delay, or into none.
func (x *stall) delay(random uint64) (delay int64, ok bool) {
	if x.always {
		return x.by, true
	}
	fraction, _ := bits.Mul64(random, uint64(x.by))
	return x.by - int64(fraction)/1e3*1e3, random&1 == 1 // whole microseconds are easier to read
}

// reportStall tells the simulator of a delay; of those that take no time, only of the first at each line. It waits
// until that first one is recorded, because the effects of a step that hangs are dropped.
func (s *system) reportStall(x *stalledLine, l *line, delay int64) {
	if x.reported && delay == 0 {
		return
	}
	_, goroutine := hooks.Runtime.Current()
	s.emit(&wire.Message{Kind: wire.Stalled, ID: x.id, Name: l.fullName(), Time: delay, N: int64(goroutine)})
	if !x.reported {
		x.reported = true
		s.ask()
	}
}
