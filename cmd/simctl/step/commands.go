package step

import (
	"fmt"
	"slices"
	"strings"

	"distsim/scenarios"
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
		{names: []string{"next", "n", "step"}, usage: "[N]", help: "go on by a step, or by N", do: (*Session).next},
		{names: []string{"back", "b"}, usage: "[N | WHAT]", help: "go back by a step, by N, or to WHAT", do: (*Session).back},
		{names: []string{"to", "t", "goto"}, usage: "TIME | #RECORD | start | end", help: "go to 1.2s, to record #412, to the start or the end", do: (*Session).to},
		{names: []string{"until", "u"}, usage: "WHAT", help: "go on to the next WHAT (below)", do: (*Session).until},
		{names: []string{"break", "br"}, usage: "[WHAT | off]", help: "have continue stop at WHAT; list them; forget them", do: (*Session).pause},
		{names: []string{"continue", "c"}, help: "go on to the next break, violation or the end", do: (*Session).proceed},
		{},
		{names: []string{"show", "s"}, usage: "[NODE]", help: "all nodes, and whom they reach; all that NODE shows", do: (*Session).show},
		{names: []string{"messages", "m"}, help: "the messages in flight, numbered", do: (*Session).messages},
		{names: []string{"operations", "o", "ops"}, help: "what clients are waiting for", do: (*Session).operations},
		{names: []string{"why", "w"}, usage: "[NODE.FIELD] [all]", help: "what led to this step, or to the value of a field", do: (*Session).why},
		{names: []string{"story"}, help: "the run in a few steps", do: (*Session).story},
		{},
		{names: []string{"drop", "d", "lose"}, usage: "[MESSAGE]", help: "run again, and lose the message", changes: true, do: (*Session).drop},
		{names: []string{"delay"}, usage: "TIME [MESSAGE]", help: "run again, and have it arrive so much later", changes: true, do: (*Session).delay},
		{names: []string{"deliver"}, usage: "[MESSAGE]", help: "run again, and let a lost one through, or a late one arrive now", changes: true, do: (*Session).deliver},
		{names: []string{"duplicate", "dup"}, usage: "[MESSAGE]", help: "run again, and have it arrive twice", changes: true, do: (*Session).duplicate},
		{names: []string{"fault"}, usage: "KIND: {…}, for: TIME", help: "run again, and inject a fault here, written as in a plan", changes: true, do: (*Session).fault},
		{names: []string{"reseed", "r"}, usage: "[SALT]", help: "run again, reseeded from here", changes: true, do: (*Session).reseed},
		{names: []string{"undo"}, help: "back to the run before the last change", changes: true, do: (*Session).undo},
		{names: []string{"compare", "diff"}, help: "what happens now, and what happened before the last change", do: (*Session).compare},
		{},
		{names: []string{"save"}, usage: "FILE", help: "write the plan of this run", changes: true, do: (*Session).save},
		{names: []string{"help", "?", "h"}, help: "this list", do: (*Session).help},
		{names: []string{"quit", "q", "exit"}, help: "leave", changes: true, do: func(s *Session, _ []string) error { s.done = true; return nil }},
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
		return command{}, fmt.Errorf("there is no command %q%s; ? explains them", typed, scenarios.Suggest(typed, known))
	case 1:
		return near[0], nil
	}
	names := make([]string, len(near))
	for i, c := range near {
		names[i] = c.names[0]
	}
	return command{}, fmt.Errorf("%q can be %s", typed, strings.Join(names, " or "))
}

func (s *Session) help([]string) error {
	const column = 34
	for _, c := range commands() {
		if len(c.names) == 0 {
			fmt.Fprintln(s.out)
			continue
		}
		left := "  " + strings.TrimSpace(c.names[0]+" "+c.usage)
		if len(c.names) > 1 && len(c.names[1]) < 3 {
			left = fmt.Sprintf("%s %s", c.names[1], left[1+len(c.names[1]):])
		}
		s.say(fmt.Sprintf("%-*s", column, left), "%s", c.help)
	}
	fmt.Fprintln(s.out)
	s.say("WHAT     ", "n1: an event on n1. n1.role, role: it changes. n1.role=leader: to that. Append: a message or timer of that type. "+
		"n1>n2: a message from n1 to n2. violation, fault, lost, ask, answer. Several must hold together: n2 Append lost")
	s.say("MESSAGE  ", "3: of the list of messages. #412: sent in that record. n2: the one that this step sends to n2. all: all that it sends. "+
		"Without one: the message of this step")
	s.say("", "An empty line repeats the last command, unless that has changed the run.")
	return nil
}

// none complains about words that a command has no use for.
func none(args []string) error {
	if len(args) > 0 {
		return fmt.Errorf("nothing is expected after it, and there is %q", strings.Join(args, " "))
	}
	return nil
}
