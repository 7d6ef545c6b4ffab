package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// commandGroups orders the commands in the help by what a user wants to do.
var commandGroups = []struct {
	title string
	names []string
}{
	{"Find bugs", []string{"test", "merge", "list", "run", "hunt", "stress", "try", "maelstrom", "weaken", "check"}},
	{"Debug a failure", []string{"replay", "shrink", "explain", "diff", "fixed", "export"}},
	{"Learn", []string{"lesson", "exercise", "serve", "site", "zoo"}},
}

const exitStatuses = `Exit status: 0 expected result, 1 unexpected result, 2 usage error,
3 inconclusive, 130 interrupted.`

// groupedUsage prints the commands of the program in groups, and leaves subcommands to standard.
func groupedUsage(standard func(*cobra.Command) error) func(*cobra.Command) error {
	return func(c *cobra.Command) error {
		if c.HasParent() {
			return standard(c)
		}
		text := commandList(c) + "\nExamples:\n" + c.Example + "\n\n"
		if !strings.Contains(c.Long, "\nExit ") { // a program that extends simctl may list its own
			text += exitStatuses + "\n\n"
		}
		_, err := fmt.Fprintf(c.OutOrStderr(), "%sRun '%s help COMMAND' for the flags of a command.\n", text, c.Name())
		return err
	}
}

// commandList has a line for each command that the program offers. Those of no group come last.
func commandList(root *cobra.Command) string {
	rest := slices.DeleteFunc(slices.Clone(root.Commands()), func(c *cobra.Command) bool { return c.Hidden })
	width := 0
	for _, c := range rest {
		width = max(width, len(c.Name()))
	}
	var b strings.Builder
	section := func(title string, commands []*cobra.Command) {
		for i, c := range commands {
			if i == 0 {
				b.WriteString(title + "\n")
			}
			fmt.Fprintf(&b, "  %-*s  %s\n", width, c.Name(), c.Short)
		}
	}
	for _, group := range commandGroups {
		var members []*cobra.Command
		for _, name := range group.names {
			if i := slices.IndexFunc(rest, func(c *cobra.Command) bool { return c.Name() == name }); i >= 0 {
				members = append(members, rest[i])
				rest = slices.Delete(rest, i, i+1)
			}
		}
		section(group.title, members)
	}
	section("Other", rest)
	return b.String()
}
