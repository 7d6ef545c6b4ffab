package cli

import (
	"flag"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/subject"
	"distsim/scenarios"
)

// The indexes of commands and scenarios, and the table of settings, are generated between two comments in their pages.
func TestReferencePages(t *testing.T) {
	for _, part := range []struct{ page, name, table string }{
		{"docs/reference/simctl.md", "commands", commandsTable()},
		{"docs/reference/scenarios.md", "scenarios", scenariosTable()},
		{"docs/reference/runs.md", "settings", settingsTable()},
	} {
		path := "../../../" + part.page
		begin, end := "<!-- begin generated: "+part.name+" -->\n\n", "\n<!-- end generated: "+part.name+" -->\n"
		before, rest, _ := strings.Cut(sourcesOf(t, path), begin)
		old, after, found := strings.Cut(rest, end)
		switch {
		case !found:
			t.Errorf("%s lacks the lines %q and %q", part.page, begin, end)
		case old == part.table:
		case flag.Lookup("update").Value.String() == "true":
			if err := os.WriteFile(path, []byte(before+begin+part.table+end+after), 0o644); err != nil {
				t.Fatal(err)
			}
		default:
			t.Errorf("%s is out of date: run go test ./cmd/simctl/cli -run ReferencePages -update", part.page)
		}
	}
}

func commandsTable() string {
	a := &app{env: subject.Env{Program: "simctl"}, out: newResults(io.Discard, nil), err: io.Discard}
	table := "| command | purpose |\n|---|---|\n"
	for _, c := range visibleCommands(a.root()) {
		table += fmt.Sprintf("| `%s` | %s |\n", strings.TrimPrefix(c.CommandPath(), "simctl "), tableCell(c.Short))
	}
	return table
}

// visibleCommands lists the commands below parent, depth first.
func visibleCommands(parent *cobra.Command) (all []*cobra.Command) {
	for _, c := range parent.Commands() {
		if c.IsAvailableCommand() {
			all = append(append(all, c), visibleCommands(c)...)
		}
	}
	return all
}

// Every example names a command, and has flags that it takes. The commands stress and maelstrom read further flags themselves.
func TestExamplesParse(t *testing.T) {
	root := func() *cobra.Command {
		a := &app{env: subject.Env{Program: "simctl"}, out: newResults(io.Discard, nil), err: io.Discard}
		return a.root()
	}
	example := regexp.MustCompile(`(?m)^ *simctl (\S+(?: [^\s|<>]+)*)`)
	parsed := 0
	for _, c := range visibleCommands(root()) {
		for _, line := range example.FindAllStringSubmatch(c.Example, -1) {
			cmd, args, err := root().Find(strings.Fields(line[1]))
			if err == nil {
				err = cmd.ParseFlags(args)
			}
			if err != nil || !cmd.HasParent() {
				t.Errorf("%s: read as the command %s, with the error %v", line[0], cmd.Name(), err)
			}
			parsed++
		}
	}
	if parsed == 0 {
		t.Error("no example was found")
	}
}

func TestEveryCommandKeepsTheConventions(t *testing.T) {
	a := &app{env: subject.Env{Program: "simctl"}, out: newResults(io.Discard, nil), err: io.Discard}
	root := a.root()
	for _, c := range append(visibleCommands(root), root) {
		if !strings.HasPrefix(helpText(c), "Examples:\n  simctl ") {
			t.Errorf("the help of %s does not begin with examples", c.CommandPath())
		}
		if out := c.Flags().Lookup("out"); out != nil && out.Shorthand != "o" {
			t.Errorf("%s has --out, but no -o", c.CommandPath())
		}
	}
}

func helpText(c *cobra.Command) string {
	var help strings.Builder
	c.SetOut(&help)
	c.HelpFunc()(c, nil)
	return help.String()
}

func scenariosTable() string {
	results := map[kind]string{faulty: "always fails", sometimes: "sometimes fails", sound: "passes", comparison: "measures"}
	table := "| scenario | result | shows |\n|---|---|---|\n"
	for _, s := range scenarios.All() {
		table += fmt.Sprintf("| `%s` | %s | %s |\n", s.Name, results[kindOf(s)], tableCell(s.Shows))
	}
	return table
}

func tableCell(text string) string { return strings.ReplaceAll(text, "|", `\|`) }
