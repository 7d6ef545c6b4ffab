package faults

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"distsim/internal/guests"
	"distsim/internal/text/english"
	"distsim/sim"
)

// Stall delays goroutines of a guest just before they lock a mutex, or use a channel, a file or a socket. The guest's
// other goroutines, timers and connections continue. Without this fault, computing takes no time, so no message, timer
// or crash ever falls between two statements.
//
// Lines lists the source lines, as `example.com/kvd/store.go:41` or with a shorter path, such as `store.go:41`.
// The line of an operation is the innermost one on the stack outside the standard library and distsim, so a call of
// `log.Print` counts, because it locks. Goroutines that run only the standard library are never delayed.
//
// OneIn lets the seed choose a sample of all lines instead. A recorded plan replaces the sample with the lines at which
// a goroutine was delayed, and replays the same run. The plan names each line relative to its function, so that edits
// elsewhere do not affect it. For example, `kvd.(*Store).Put+5 at example.com/kvd/store.go:41` is the fifth line after
// the start of that function, and the text from "at" on is only a comment. `kvd.(*Store).Put+*` means all lines of a
// function and its closures, and `store.go:*` all lines of a file.
//
// The suffix `@atomic`, as in `store.go:41@atomic` or `kvd.(*Store).Put+*@atomic`, selects a line's calls of
// sync/atomic, `sync.Map`, `WaitGroup`, `Cond` and `Context.Err` instead. The suffix `@go` selects its go statements,
// and delays either the parent or the start of the child. A sample includes both sorts if its plan file says `atomics:
// true`. In Go it includes them unless `SkipAtomics` is set.
//
// For those stalls, Go guests are compiled a second time. That build is slower, and a closure can have another name in
// it. A plan that was recorded from such a sample therefore keeps `atomics: true`, which then only selects that build.
//
// On a native node the fault delays threads just before system calls. A line is then a program and a call, such as
// `postgres:fsync`, and `postgres:*` is all calls of that program.
//
// A goroutine that reaches a selected line is delayed about half of the time, for a random duration of at most By. With
// Always, it is delayed every time, for exactly By. If By is left out, the goroutine only waits until all others are
// blocked, which takes no time.
//
// The fault lasts across restarts, and delays the boot too. If faults overlap, the longest delay counts. After
// healing, the delays that have begun run to their end. Nodes that are not guests are left alone.
type Stall struct {
	Target Target
	Lines  []string
	OneIn  int64
	By     time.Duration
	Always bool

	SkipAtomics bool // leaves atomic operations and go statements out of the sample of OneIn

	fromAtomics bool // its lines are named as in the build for those
}

const maxLines, maxLineName = 1000, 500

func (Stall) Kind() Kind       { return "stall" }
func (f Stall) String() string { return spell(f) }

func (f Stall) tells() string { return f.tellsOf(false) }

// tellsIn is tells for a world, which knows whether the targets are native programs.
func (f Stall) tellsIn(w *sim.World) string {
	targets := guestsAmong(w, f.Target.Known())
	inGo := func(id sim.NodeID) bool { return !w.Internals().Guest(uint32(id)).Native() }
	return f.tellsOf(len(targets) > 0 && !slices.ContainsFunc(targets, inGo))
}

func (f Stall) tellsOf(native bool) string {
	who := either(native || allCalls(f.Lines), "threads of ", "goroutines of ") + people(f.Target.Known()) + " begin to stall"
	if len(f.Lines) == 0 {
		return who + " at random " + either(native, "system calls", "lines")
	}
	return who + " at " + someLines(slices.Compact(mapped(f.Lines, guests.ShortLine)))
}

// allCalls reports whether there are lines, and all are system calls of native programs.
func allCalls(lines []string) bool {
	return len(lines) > 0 && !slices.ContainsFunc(lines, func(line string) bool { return !guests.IsCall(line) })
}

// someLines names the first few.
func someLines(lines []string) string {
	const most = 3
	if n := len(lines); n > most {
		lines = append(lines[:most-1:most-1], fmt.Sprintf("%d more %s", n-most+1, either(allCalls(lines), "calls", "lines")))
	}
	return english.And(lines)
}

func (f Stall) visit(v fieldVisitor) Fault {
	atomics := f.hasAtomics()
	v.Target(&f.Target)
	visitNames(v, "lines", &f.Lines)
	v.Int("one_in", &f.OneIn)
	v.Duration("by", &f.By)
	v.Flag("always", &f.Always)
	v.Flag("atomics", &atomics)
	f.SkipAtomics, f.fromAtomics = f.OneIn > 0 && !atomics, f.OneIn == 0 && atomics
	return f
}

// hasAtomics is the key of that name.
func (f Stall) hasAtomics() bool {
	return f.OneIn > 0 && !f.SkipAtomics || f.OneIn == 0 && f.fromAtomics
}

// selectBuilds must precede the boots. It ignores the target, which shrinking changes.
func (f Stall) selectBuilds(w *sim.World) {
	for _, m := range w.Internals().Guests() {
		m.Atomics = m.Atomics || f.delaysAtomics()
	}
}

func (f Stall) delaysAtomics() bool {
	return f.hasAtomics() || slices.ContainsFunc(f.Lines, guests.HasSuffix)
}

func (f Stall) otherwise(field string) string {
	return map[string]string{"one_in": "no sample", "by": "until the other goroutines are blocked"}[field]
}

func (f Stall) validate() error {
	switch {
	case f.OneIn < 0 || f.OneIn > million:
		return outside("one_in", f.OneIn, "1 … %d", million)
	case f.By < 0 || f.By > MaxDuration:
		return outside("by", f.By, "0s … %v", maxDurationText())
	case len(f.Lines) == 0 && f.OneIn == 0:
		return missing("lines", "a list such as [store.go:41], unless one_in is set")
	case len(f.Lines) > 0 && f.OneIn != 0:
		return wrong("one_in", "lines and one_in are both set; keep one")
	}
	return firstError(f.Target.required(), checkLines(f.Lines))
}

var sourceLine = regexp.MustCompile(`^([^/\x00][^\x00]*:([1-9][0-9]*|\*)|[^/\x00 ]+\+([0-9]+|\*))(@atomic|@go)?$`)

func checkLines(lines []string) error {
	if len(lines) > maxLines {
		return wrong("lines", "lines has %d entries; want at most %d, or one_in: 1 for all", len(lines), maxLines)
	}
	for _, line := range lines {
		if !sourceLine.MatchString(line) && !guests.IsCall(line) {
			return wrong("lines", "lines has %q; write a file and a line number, such as store.go:41 or example.com/kvd/store.go:41, "+
				"or a native program and a system call, such as postgres:fsync", line)
		}
		if len(line) > maxLineName || !utf8.ValidString(line) {
			return wrong("lines", "lines has %q; want at most %d bytes of UTF-8", line, maxLineName)
		}
	}
	return nil
}

func (f Stall) blocked(s *arena) error {
	if nodes := f.Target.Known(); len(guestsAmong(s.world, nodes)) == 0 {
		return reason{text: nodesText(nodes) + verb(f.Target, " is not a guest", " are not guests") + ", and only the goroutines of a guest can stall"}
	}
	return nil
}

func (f Stall) apply(s *arena) func() {
	plain := f
	plain.SkipAtomics = true // the other lines of a sample do not depend on it
	sample := sim.Draw(s.world.Seed(), sim.Identity{Subject: sim.OfPlanner, Name: s.name + " " + plain.String(), K: 1})
	rule := &guests.Stall{Lines: f.Lines, OneIn: f.OneIn, Sample: sample, By: f.By, Always: f.Always, Atomics: f.delaysAtomics(), Delayed: f.recorder(s)}
	return onEach(guestsAmong(s.world, f.Target.Known()), func(id sim.NodeID) func() {
		m := s.world.Internals().Guest(uint32(id))
		m.Stalls = append(slices.Clip(m.Stalls), rule)
		return func() {
			m.Stalls = slices.DeleteFunc(slices.Clone(m.Stalls), func(x *guests.Stall) bool { return x == rule })
		}
	})
}

// recorder returns the function that notes each line at which the fault delays a goroutine, for the recorded
// plan and for the words in the trace.
func (f Stall) recorder(s *arena) func(line string) {
	if s.hit() == nil {
		return func(string) {}
	}
	effect, trace := s.effect, s.world.Trace()
	struck := len(trace.Struck) - 1
	return func(line string) {
		i, known := slices.BinarySearch(effect.lines, line)
		if known {
			return
		}
		effect.hit, effect.lines = true, slices.Insert(effect.lines, i, line)
		if struck >= 0 && f.OneIn > 0 {
			trace.Struck[struck].Words = Stall{Target: f.Target, Lines: effect.lines}.tellsIn(s.world)
		}
	}
}

// recorded replaces a sample with the lines at which it has delayed a goroutine, if a plan can list them.
func (f Stall) recorded(delayed []string) Stall {
	if f.OneIn > 0 && len(delayed) > 0 && checkLines(delayed) == nil {
		f.Lines, f.OneIn, f.SkipAtomics, f.fromAtomics = slices.Clone(delayed), 0, false, !f.SkipAtomics
	}
	return f
}

// unused says at which of the listed lines no goroutine was delayed, or "".
func (f Stall) unused(delayed []string) string {
	lines := slices.DeleteFunc(slices.Clone(f.Lines), func(line string) bool {
		if _, exact := slices.BinarySearch(delayed, line); exact {
			return true
		}
		site := guests.SiteOf(line)
		return slices.ContainsFunc(delayed, func(full string) bool { return selects(site, full) })
	})
	if len(lines) == 0 {
		return ""
	}
	advice := " while the fault lasts" + either(f.Always, "", ", and only always: true delays every visit")
	if allCalls(lines) {
		return "no thread was delayed at " + someLines(lines) + "; a program of that name must make the system call" + advice
	}
	return "no goroutine was delayed at " + someLines(lines) + "; a line must lock a mutex, or use a channel, a file or a socket," + advice +
		"; for an atomic operation or a go statement, add @atomic or @go"
}

// selects reports whether a site of a plan covers a line at which a goroutine was delayed.
func selects(site, delayed string) bool {
	own := guests.SiteOf(delayed)
	place := strings.TrimPrefix(delayed, own+" at ")
	site, wanted := guests.CutSuffix(site)
	own, suffix := guests.CutSuffix(own)
	if suffix != wanted {
		return false
	}
	if function, ok := strings.CutSuffix(site, "+*"); ok {
		rest, ok := strings.CutPrefix(own, function)
		return ok && strings.IndexAny(rest, "+.-") == 0
	}
	if file, ok := strings.CutSuffix(site, "*"); ok {
		site, place = file, place[:strings.LastIndexByte(place, ':')+1]
	}
	return site == own || strings.HasSuffix("/"+place, "/"+site)
}

func (f Stall) within(m Model) error { return atMost("by", f.By, m.Stall) }

// weaker proposes fewer lines, then a single node, then shorter delays.
func (f Stall) weaker() []Fault {
	out := f.fewerLines()
	if nodes := f.Target.Nodes; len(nodes) > 1 {
		for _, id := range nodes {
			g := f
			g.Target = On(id)
			out = append(out, g)
		}
	}
	if f.By == 0 {
		return out
	}
	for _, by := range append([]time.Duration{0}, halves(f.By)...) {
		if g := f; by == 0 || by >= grain {
			g.By = by.Truncate(grain)
			out = append(out, g)
		}
	}
	return out
}

// fewerLines proposes each of a few lines alone, and then the list without a half, a quarter, and so on.
func (f Stall) fewerLines() (out []Fault) {
	const few = 8
	n := len(f.Lines)
	with := func(lines []string, always bool) {
		g := f
		g.Lines, g.Always = lines, always
		out = append(out, g)
	}
	for i := 0; 1 < n && n <= few && i < n; i++ {
		with(f.Lines[i:i+1:i+1], f.Always)
	}
	for size := n; size > 1 && n > 2; {
		size = (size + 1) / 2
		for from := 0; from < n; from += size {
			with(slices.Concat(f.Lines[:from], f.Lines[min(from+size, n):]), f.Always)
		}
	}
	// Removing a line shifts the visits of the others, so the one that mattered may no longer be delayed.
	for i := 0; 1 < n && n <= few && i < n && !f.Always; i++ {
		with(f.Lines[i:i+1:i+1], true)
	}
	return out
}
