package host

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/guests/system/wire"
	"distsim/internal/lazyregexp"
)

// Running implements guests.Process.
func (n *node) Running() bool { return n.process != nil && !n.ended && !n.killed && !n.ops.retired }

// Listens implements guests.Process.
func (n *node) Listens() bool { return n.Running() && n.net != nil && n.net.Listens() }

// Connections implements guests.Connected.
func (n *node) Connections() []guests.Connection {
	if n.net == nil {
		return nil
	}
	return n.net.Connections()
}

// OpenOperations implements guests.Process.
func (n *node) OpenOperations() (numbers []int) {
	for _, op := range slices.Sorted(maps.Keys(n.ops.open)) {
		numbers = append(numbers, n.ops.open[op].number)
	}
	return numbers
}

// StackOf implements guests.Process.
func (n *node) StackOf(operation int) string {
	all := n.goroutines()
	for _, op := range n.ops.open {
		if i := slices.IndexFunc(all, func(g goroutine) bool { return g.id == op.goroutine }); op.number == operation && i >= 0 {
			return all[i].brief()
		}
	}
	return ""
}

// Stacks implements guests.Process. A server's newest goroutines are those of requests, and a shell's those of commands.
func (n *node) Stacks(blocked bool) (stacks []string) {
	all := slices.DeleteFunc(n.goroutines(), func(g goroutine) bool { return len(g.ownFrames()) == 0 || blocked && !g.blocked() })
	if n.shell != nil {
		all = slices.DeleteFunc(all, func(g goroutine) bool { return startsCommands(g.name) })
	}
	if blocked || n.shell != nil {
		slices.Reverse(all)
	}
	var places []string
	for _, g := range all {
		if place := g.ownFrames()[0]; !slices.Contains(places, place) {
			places, stacks = append(places, place), append(stacks, g.brief())
		}
	}
	return stacks
}

// goroutines asks the guest for its stacks. None of its goroutines runs, and the trace does not change.
func (n *node) goroutines() []goroutine {
	if !n.Running() || !n.waiting || n.spec.Console != nil {
		return nil
	}
	var m wire.Message
	reply := n.compute(wire.Append(nil, &wire.Message{Kind: wire.Stacks}))
	if _, ok := wire.Next(reply.Effects, &m); !ok || m.Kind != wire.Stacks || reply.End != nil {
		return nil
	}
	return parseStacks(string(m.Data))
}

// A goroutine is one stack of a dump. That of a native program is a thread.
type goroutine struct {
	id     int64
	name   string // goroutine 7, or thread 101 (postgres)
	state  string
	frames []string // two lines each: the function, and its file
}

var (
	goroutineHeader = lazyregexp.New(`^(\w+ (\d+)(?: \(.*\))?) \[([^\],]*)`)
	frameLines      = lazyregexp.New(`(?m)^.+\n\t.+$`)
	blockedState    = lazyregexp.New(`^(chan |sync\.|semacquire|select)`)
)

// parseStacks returns the goroutines of a dump, the oldest first.
func parseStacks(dump string) (all []goroutine) {
	for stack := range strings.SplitSeq(tidyStacks(dump), "\n\n") {
		if m := goroutineHeader.FindStringSubmatch(stack); m != nil {
			id, _ := strconv.ParseInt(m[2], 10, 64)
			frames := slices.DeleteFunc(frameLines.FindAllString(stack, -1), func(f string) bool { return strings.HasPrefix(f, "created by ") })
			all = append(all, goroutine{id, m[1], m[3], frames})
		}
	}
	slices.SortFunc(all, func(a, b goroutine) int { return cmp.Compare(a.id, b.id) })
	return all
}

func (g goroutine) native() bool { return strings.HasPrefix(g.name, "thread ") }

func (g goroutine) blocked() bool {
	if g.native() {
		return slices.Contains([]string{"futex", "flock", "fcntl", "semop", "semtimedop"}, g.state)
	}
	return blockedState.MatchString(g.state)
}

// ownFrames are those outside the standard library and distsim.
func (g goroutine) ownFrames() []string {
	return slices.DeleteFunc(slices.Clone(g.frames), func(frame string) bool {
		function, place, _ := strings.Cut(frame, "\n\t")
		if g.native() {
			return strings.Contains(place, "libc.so")
		}
		file, _, _ := strings.Cut(place, ":")
		return !wire.OfProgram(function, file)
	})
}

// brief is the stack with the program's frames only.
func (g goroutine) brief() string {
	return fmt.Sprintf("%s [%s]:\n%s", g.name, g.state, strings.Join(g.ownFrames(), "\n"))
}

// unfinished says what a client has left undone when it returned, or "". Goroutines of its libraries do not count,
// nor do those that sleep in the background while the main one makes the operations.
func (n *node) unfinished(dump string) string {
	if len(n.ops.open) > 0 {
		return "it had open operations"
	}
	if !strings.Contains(dump, "[runnable") && !strings.Contains(dump, "[sleep") { // as is usual, and parsing is slow
		return ""
	}
	for _, g := range parseStacks(dump) {
		const main = 1
		background := n.ops.invoked[main] > 1 && n.ops.invoked[g.id] == 0
		for _, frame := range g.frames {
			if (g.state == "runnable" || g.state == "sleep" && !background) && strings.HasPrefix(frame, n.spec.Package+".") {
				return "its goroutines could still run, such as one at " + frame[strings.LastIndexAny(frame, "/\t")+1:]
			}
		}
	}
	return ""
}
