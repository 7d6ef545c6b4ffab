package simtest

import (
	"path"
	"slices"
	"strings"

	"distsim/internal/guests/stacks"
	"distsim/internal/lazyregexp"
	"distsim/internal/self"
)

// handlerStackLines is how many lines a failure shows of a panic, unless it is replayed.
const handlerStackLines = 24

// stack shows that of a panic, or those of guests. Those take at most so many lines, or one.
func (m *message) stack(stack string, room int) {
	if stack == "" {
		return
	}
	lines, most := trimStack(stack), handlerStackLines
	if m.o.screen > 0 {
		lines, most = oneLineEach(lines), min(most, room-2)
	}
	switch {
	case m.whole:
	case m.o.Result.Evidence().Stacks:
		lines = stacks.Within(lines, room-1)
		if lines == nil {
			m.line(1, "stack: no room%s", stacks.Rest)
			return
		}
	case len(lines) > most:
		lines = append(lines[:most:most], "… "+count(len(lines)-most, "more line")+stacks.Rest)
	}
	m.line(1, "stack:")
	for _, l := range lines {
		m.line(2, "%s", l)
	}
}

// oneLineEach joins the two lines of each frame, and leaves out its arguments and its folder. A screen then also has room
// for the user's frames below those of a library.
func oneLineEach(lines []string) (frames []string) {
	for _, line := range lines {
		place, isPlace := strings.CutPrefix(line, "\t")
		if !isPlace || len(frames) == 0 {
			frames = append(frames, line)
			continue
		}
		place, _, _ = strings.Cut(place, " +0x")
		frame := &frames[len(frames)-1]
		*frame = frameArguments.ReplaceAllString(*frame, "") + " (" + path.Base(place) + ")"
	}
	return frames
}

var frameArguments = lazyregexp.New(`\([^()]*\)$`)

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
	return []string{self.Prefix + "sim.(*World).step(", self.Prefix + "sim.(*World).watchedStep(", self.Prefix + "sim.(*machine).struckStep(",
		self.Prefix + "sim.(*Proc).body(", self.Prefix + "sim/simtest.Config.askCheck(", self.Prefix + "sim/simtest.Config.build.", self.Prefix + "internal/run.(*Trial)."}
}
