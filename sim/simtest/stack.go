package simtest

import (
	"slices"
	"strings"

	"distsim/internal/guests"
)

// How many lines of stacks a failure shows, unless it is replayed.
const handlerStackLines, guestStackLines = 24, 12

const restOfStack = "; a replay prints all"

// stack shows that of a panic, or those of guests. Those take at most so many lines, or one.
func (m *message) stack(stack string, room int) {
	if stack == "" {
		return
	}
	lines := trimStack(stack)
	switch {
	case m.whole:
	case m.o.Result.Guests.Any():
		if lines = stacksWithin(lines, room-1); lines == nil {
			m.line(1, "stack: no room%s", restOfStack)
			return
		}
	case len(lines) > handlerStackLines:
		lines = append(lines[:handlerStackLines:handlerStackLines], "… "+count(len(lines)-handlerStackLines, "more line")+restOfStack)
	}
	m.line(1, "stack:")
	for _, l := range lines {
		m.line(2, "%s", l)
	}
}

// A threadStack is the stack of a goroutine or a thread, with a line for each frame.
type threadStack struct {
	header []string
	frames []string
}

// stacksWithin is the longest of briefStacks that has at most n lines, or nil.
func stacksWithin(lines []string, n int) []string {
	const mostStacks, leastFrames = 3, 3 // of each
	all := threadStacks(lines)
	for frames := guestStackLines; frames >= leastFrames; frames-- {
		if brief := briefStacks(all, min(mostStacks, frames/leastFrames), frames); len(brief) <= n {
			return brief
		}
	}
	return nil
}

// briefStacks shows the first few stacks, with so many lines for all their frames. Of a long one it keeps both ends,
// since the outer frames say which work it does.
func briefStacks(all []threadStack, most, frameLines int) (brief []string) {
	shown := all[:min(len(all), most)]
	for _, s := range shown {
		frames, room := s.frames, frameLines/len(shown)
		if left := len(frames) - room + 1; left > 1 {
			inner := room - 1 - room/3
			frames = slices.Concat(frames[:inner], []string{"  … " + count(left, "frame") + restOfStack}, frames[inner+left:])
		}
		brief = slices.Concat(brief, s.header, frames)
	}
	if len(all) > most {
		brief = append(brief, "… "+count(len(all)-most, "more stack")+restOfStack)
	}
	return brief
}

// threadStacks reads a dump, in which a frame is a function and, on an indented line, its place.
func threadStacks(lines []string) (all []threadStack) {
	for i := 0; i < len(lines); i++ {
		isFrame := i+1 < len(lines) && strings.HasPrefix(lines[i+1], "\t")
		if lines[i] == "" {
			continue
		}
		if len(all) == 0 || !isFrame && len(all[len(all)-1].frames) > 0 {
			all = append(all, threadStack{})
		}
		s := &all[len(all)-1]
		if isFrame {
			s.frames = append(s.frames, "  "+frameLine(lines[i], lines[i+1]))
			i++
		} else {
			s.header = append(s.header, lines[i])
		}
	}
	return all
}

// frameLine leaves out the folders of a Go function's package.
func frameLine(function, place string) string {
	place = strings.TrimSpace(place)
	if !strings.Contains(place, ".go:") {
		return function + " at " + place
	}
	name, _, _ := strings.Cut(function, "(...)")
	name, created := strings.CutPrefix(name, "created by ")
	name = name[strings.LastIndexByte(name, '/')+1:]
	if created {
		name = "created by " + name
	}
	return name + " at " + guests.ShortLine(place)
}

// trimStack keeps the frames between the panic and who called the code under test:
// the scheduler, a Proc, or what asks Check and Judge.
func trimStack(stack string) []string {
	lines := strings.Split(strings.TrimSpace(stack), "\n")
	for i := len(lines) - 1; i >= 0; i-- {
		if strings.HasPrefix(lines[i], "panic(") {
			lines = lines[min(i+2, len(lines)):]
			break
		}
	}
	for i, l := range lines {
		if slices.ContainsFunc(callers(), func(caller string) bool { return strings.HasPrefix(l, caller) }) {
			lines = lines[:i]
			break
		}
	}
	return lines
}

func callers() []string {
	return []string{"distsim/sim.(*World).step(", "distsim/sim.(*World).watchedStep(", "distsim/sim.(*machine).struckStep(",
		"distsim/sim.(*Proc).body(", "distsim/sim/simtest.Config.askCheck(", "distsim/sim/simtest.Config.build.", "distsim/sim/run.(*Trial)."}
}
