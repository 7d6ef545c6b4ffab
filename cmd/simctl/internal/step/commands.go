package step

import (
	"fmt"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/moves"
	"distsim/internal/hunt/engine"
)

// command is one that a line can begin with.
type command struct {
	names   []string // the first is the full one
	usage   string   // what follows the name
	help    string
	changes bool // not repeated by an empty line
	do      func(s *Session, args []string) error
}

// commands is a function, as help is one of them.
func commands() []command {
	return []command{
		{names: []string{"next", "n", "step"}, usage: "[N]", help: "go forward one step, or N", do: (*Session).next},
		{names: []string{"back", "b"}, usage: "[N | WHAT]", help: "go back one step, N steps, or to the previous WHAT", do: (*Session).back},
		{names: []string{"to", "t", "goto"}, usage: "TIME | #RECORD | start | end", help: "go to a time (1.2s), a record (#412), the start or the end", do: (*Session).to},
		{names: []string{"until", "u"}, usage: "WHAT", help: "go forward to the next WHAT (see below)", do: (*Session).until},
		{names: []string{"break", "br"}, usage: "[WHAT | off]", help: "set a breakpoint, list the breakpoints, or clear them", do: (*Session).pause},
		{names: []string{"continue", "c"}, help: "go to the next breakpoint or violation, or to the end", do: (*Session).proceed},
		{},
		{names: []string{"show", "s"}, usage: "[NODE]", help: "show all nodes and their connectivity, or the fields of NODE", do: (*Session).show},
		{names: []string{"messages", "m"}, help: "list the messages in flight", do: (*Session).messages},
		{names: []string{"operations", "o", "ops"}, help: "list the pending client operations", do: (*Session).operations},
		{names: []string{"why", "w"}, usage: "[NODE.FIELD] [all]", help: "show what led to this step, or to the value of a field", do: (*Session).why},
		{names: []string{"story"}, help: "summarize the run", do: (*Session).story},
		{},
		{names: []string{"drop", "d", "lose"}, usage: "[MESSAGE]", help: "rerun with the message dropped", changes: true, do: (*Session).drop},
		{names: []string{"delay"}, usage: "TIME [MESSAGE]", help: "rerun with the message delayed by TIME", changes: true, do: (*Session).delay},
		{names: []string{"deliver"}, usage: "[MESSAGE]", help: "rerun with a lost message delivered, or a late one arriving now", changes: true, do: (*Session).deliver},
		{names: []string{"duplicate", "dup"}, usage: "[MESSAGE]", help: "rerun with the message delivered twice", changes: true, do: (*Session).duplicate},
		{names: []string{"fault"}, usage: "KIND: {…}, for: TIME", help: "rerun with a fault injected here, written as in a plan", changes: true, do: (*Session).fault},
		{names: []string{"reseed", "r"}, usage: "[SALT]", help: "rerun, reseeded from here", changes: true, do: (*Session).reseed},
		{names: []string{"undo"}, help: "undo the last change", changes: true, do: (*Session).undo},
		{names: []string{"compare", "diff"}, help: "compare this run with the one before the last change", do: (*Session).compare},
		{},
		{names: []string{"save"}, usage: "FILE", help: "write the plan of this run", changes: true, do: (*Session).save},
		{names: []string{"help", "?", "h"}, help: "show this list", do: (*Session).help},
		{names: []string{"quit", "q", "exit"}, help: "exit", changes: true, do: func(s *Session, _ []string) error { s.done = true; return nil }},
	}
}

// find is the command of a name, or of the beginning of one.
func find(typed string) (command, error) {
	var near []command
	var known []string
	for _, c := range commands() {
		if slices.Contains(c.names, strings.ToLower(typed)) {
			return c, nil
		}
		if len(c.names) == 0 {
			continue
		}
		if known = append(known, c.names[0]); strings.HasPrefix(c.names[0], strings.ToLower(typed)) {
			near = append(near, c)
		}
	}
	switch len(near) {
	case 0:
		return command{}, fmt.Errorf("unknown command %q%s; ? lists the commands", typed, engine.Suggest(typed, append(known, moves.Verbs()...)))
	case 1:
		return near[0], nil
	}
	names := make([]string, len(near))
	for i, c := range near {
		names[i] = c.names[0]
	}
	return command{}, fmt.Errorf("%q is ambiguous: %s", typed, strings.Join(names, " or "))
}

func (s *Session) help([]string) error {
	const column = 36
	for _, c := range commands() {
		if len(c.names) == 0 {
			fmt.Fprintln(s.out)
			continue
		}
		left := "   " + strings.TrimSpace(c.names[0]+" "+c.usage)
		if len(c.names) > 1 && len(c.names[1]) < 3 {
			left = fmt.Sprintf("%-2s %s", c.names[1], strings.TrimSpace(left))
		}
		s.say(fmt.Sprintf("%-*s", column, left), "%s", c.help)
	}
	fmt.Fprintln(s.out)
	s.say("Moves    ", "crash n1, restart n1, pause n1, resume n1, split n1,c1, heal, fire n1, skew n1 rate 0.5, skew n1 step 1s, request c1 to n2 put: {key: x}. "+
		"Each follows this step, or ends in a time: at 2s. The other what-if commands work too, such as quiet and without fault 1")
	s.say("WHAT     ", "n1: an event on n1. n1.role, role: that field changes. n1.role=leader: it changes to that value. Append: a message or timer of that type. "+
		"n1>n2: a message from n1 to n2. violation, fault, lost: such an event. ask, answer: an operation is invoked, or completes. Combine them to require all: n2 Append lost")
	s.say("MESSAGE  ", "3: that entry of 'messages'. #412: the one sent in that record. n2: the one that this step sends to n2. all: all that it sends. "+
		"Default: the message of this step")
	s.say("", "An empty line repeats the last command, unless it changed the run.")
	return nil
}

// none complains about words that a command has no use for.
func none(args []string) error {
	if len(args) > 0 {
		return fmt.Errorf("this command takes no arguments, got %q", strings.Join(args, " "))
	}
	return nil
}
