// Package stacks shortens the stacks of guests for a counterexample.
package stacks

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/text/phrase"
)

// Rest ends the note on a cut.
const Rest = "; a replay prints all"

const (
	mostFrames   = 12 // of all stacks together
	mostStacks   = 3
	leastFrames  = 3 // of each
	nativeFrames = 5 // of a stack without source lines
	longestName  = 80
)

// A stack is that of a goroutine or a thread.
type stack struct {
	header []string
	frames []frame // the innermost first
}

type frame struct{ function, place string }

// Within puts a dump into at most n lines, with one for each frame. It returns nil if that is too few.
func Within(dump []string, n int) []string {
	all := parse(dump)
	for frames := mostFrames; frames >= leastFrames; frames-- {
		if lines := brief(all, min(mostStacks, frames/leastFrames), frames); len(lines) <= n {
			return lines
		}
	}
	return nil
}

// brief shows the first few stacks, which share a number of frames.
func brief(all []stack, most, frames int) (lines []string) {
	shown := all[:min(len(all), most)]
	for _, s := range shown {
		lines = append(lines, s.lines(frames/len(shown))...)
	}
	if left := len(all) - most; left > 0 {
		lines = append(lines, fmt.Sprintf("… and %d more%s", left, Rest))
	}
	return lines
}

// lines has … before each frame that follows a gap.
func (s stack) lines(room int) []string {
	lines, kept := slices.Clone(s.header), s.telling(room)
	if len(kept) < len(s.frames) {
		note := fmt.Sprintf("(%d of %d frames%s)", len(kept), len(s.frames), Rest)
		if last := len(lines) - 1; last >= 0 {
			lines[last] += " " + note
		} else {
			lines = append(lines, note)
		}
	}
	for _, i := range kept {
		margin := "  "
		if i > 0 && !slices.Contains(kept, i-1) {
			margin += "… "
		}
		lines = append(lines, margin+s.frames[i].String())
	}
	return lines
}

// telling picks frames: the innermost, each call from one library into another, and then the callers of those.
// A defect is more often where a library is used than deep within it.
func (s stack) telling(room int) (kept []int) {
	if len(s.frames) > 0 && !s.frames[0].ofGo() {
		room = min(room, nativeFrames)
	}
	distance := make([]int, len(s.frames)) // from the latest change of library
	for i := range s.frames {
		if i > 0 && s.frames[i].library() == s.frames[i-1].library() {
			distance[i] = distance[i-1] + 1
		}
		if s.frames[i].waits() {
			distance[i] = len(s.frames)
		}
		kept = append(kept, i)
	}
	slices.SortStableFunc(kept, func(a, b int) int { return distance[a] - distance[b] })
	kept = kept[:min(len(kept), room)]
	slices.Sort(kept)
	return kept
}

// parse reads a dump, in which a frame is a function and, on an indented line, its place.
func parse(dump []string) (all []stack) {
	for i := 0; i < len(dump); i++ {
		isFrame := i+1 < len(dump) && strings.HasPrefix(dump[i+1], "\t")
		if dump[i] == "" {
			continue
		}
		if len(all) == 0 || !isFrame && len(all[len(all)-1].frames) > 0 {
			all = append(all, stack{})
		}
		s := &all[len(all)-1]
		if isFrame {
			s.frames = append(s.frames, frame{dump[i], strings.TrimSpace(dump[i+1])})
			i++
		} else {
			s.header = append(s.header, dump[i])
		}
	}
	return all
}

func (f frame) ofGo() bool { return strings.Contains(f.place, ".go:") }

// waits reports whether a frame only repeats the state in the header.
func (f frame) waits() bool {
	return strings.HasPrefix(f.place, "runtime/") || strings.HasPrefix(f.place, "sync/")
}

// library is the module of a dependency, the package of any other line of Go, or the file of native code.
func (f frame) library() string {
	if !f.ofGo() {
		file, _, _ := strings.Cut(f.place, "+0x")
		return file
	}
	first, _, _ := strings.Cut(guests.ShortLine(f.place), "/")
	return first
}

// String leaves out the folders of a Go function's package.
func (f frame) String() string {
	if !f.ofGo() {
		return phrase.Cut(f.function, longestName) + " at " + f.place
	}
	name, _, _ := strings.Cut(f.function, "(...)")
	name, created := strings.CutPrefix(strings.TrimSuffix(name, "()"), "created by ")
	name = name[strings.LastIndexByte(name, '/')+1:]
	if created {
		name = "created by " + name
	}
	return name + " at " + guests.ShortLine(f.place)
}
