package cli

import (
	"flag"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/subject"
	"distsim/scenarios"
)

// The reference pages are generated from the commands and the scenarios.
func TestReferencePages(t *testing.T) {
	head, err := os.ReadFile("testdata/reference.md") // the part of docs/reference/simctl.md that is not generated
	if err != nil {
		t.Fatal(err)
	}
	pages := map[string]string{"docs/reference/simctl.md": commandsPage(string(head)), "docs/reference/scenarios.md": scenariosPage(), "docs/reference/runs.md": pageWithSettings(t)}
	for name, text := range pages {
		path := "../../../" + name
		if flag.Lookup("update").Value.String() == "true" {
			if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if old, err := os.ReadFile(path); err != nil || string(old) != text {
			t.Errorf("%s is missing or out of date: run go test ./cmd/simctl/cli -run ReferencePages -update", name)
		}
	}
}

// In the heads of the pages, a tilde stands for a backquote.
const (
	generatedNote = "\nThis page is generated from the code by ~go test ./cmd/simctl/cli -run ReferencePages -update~.\n"

	scenariosHead = `# Scenarios

Every built-in scenario with its parameters. Run one with ~simctl run NAME --set PARAMETER=VALUE~.

The expected results are those with the default parameters. Every property that is not named must hold. Unless ~--set~ fixes a
parameter, a hunt picks one of its *hunt values* for each seed; if it has none, the hunt uses the default.
` + generatedNote
)

func commandsPage(head string) string {
	a := &app{env: subject.Env{Program: "simctl", Invoked: "simctl", Known: scenarios.All()}, out: newResults(io.Discard, nil), err: io.Discard}
	root := a.root()
	var index, sections strings.Builder
	for _, c := range visibleCommands(root) {
		c.InitDefaultHelpFlag()
		fmt.Fprintf(&index, "| [%s](#%s) | %s |\n", strings.TrimPrefix(c.CommandPath(), "simctl "), strings.ReplaceAll(c.CommandPath(), " ", "-"), tableCell(c.Short))
		fmt.Fprintf(&sections, "\n## %s\n\n%s", c.CommandPath(), helpBlock(c))
	}
	return head + strings.ReplaceAll(generatedNote, "~", "`") + "\n| command | purpose |\n|---|---|\n" + index.String() + "\n## simctl\n\n" + helpBlock(root) + sections.String()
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
		if !strings.HasPrefix(helpBlock(c), "````text\nExamples:\n  simctl ") {
			t.Errorf("the help of %s does not begin with examples", c.CommandPath())
		}
		if out := c.Flags().Lookup("out"); out != nil && out.Shorthand != "o" {
			t.Errorf("%s has --out, but no -o", c.CommandPath())
		}
	}
}

func helpBlock(c *cobra.Command) string {
	var help strings.Builder
	c.SetOut(&help)
	c.HelpFunc()(c, nil)
	return "````text\n" + help.String() + "````\n"
}

func scenariosPage() string {
	var index, sections strings.Builder
	for _, s := range scenarios.All() {
		fmt.Fprintf(&index, "| [%s](#%[1]s) | %s | %s |\n", s.Name, expectedResult(s), tableCell(s.Shows))
		fmt.Fprintf(&sections, "\n## %s\n\nShows: %s.\n\n%s%s", s.Name, s.Shows, scenarioFacts(s), parameterTable(s))
	}
	return strings.ReplaceAll(scenariosHead, "~", "`") + "\n| scenario | expected result | shows |\n|---|---|---|\n" + index.String() + sections.String()
}

func expectedResult(s *scenarios.Scenario) string {
	return map[kind]string{faulty: "always fails", sometimes: "fails on some seeds", sound: "passes", comparison: "a table of measurements"}[kindOf(s)]
}

// scenarioFacts is a Markdown list of what a scenario declares.
func scenarioFacts(s *scenarios.Scenario) string {
	var facts strings.Builder
	for _, promise := range []scenarios.Promise{scenarios.AlwaysFails, scenarios.SometimesFails, scenarios.Open} {
		var names []string
		for _, p := range declared(s) {
			if p.Promise == promise.String() {
				names = append(names, p.Property)
			}
		}
		if len(names) > 0 {
			fmt.Fprintf(&facts, "- Expected, %s: `%s`\n", expectation(promise.String()), strings.Join(names, "`, `"))
		}
	}
	if facts.Len() == 0 {
		facts.WriteString("- Expected: every property holds\n")
	}
	if s.Vary != nil {
		fmt.Fprintf(&facts, "- `simctl run` compares many runs for each value of `%s`\n", s.Vary.Param)
	}
	if s.Cases != nil {
		facts.WriteString("- `simctl run` explores every case within the scenario's bounds\n")
	}
	if s.Twin != "" {
		fmt.Fprintf(&facts, "- Compare with [%s](#%[1]s)\n", s.Twin)
	}
	return facts.String()
}

func parameterTable(s *scenarios.Scenario) string {
	if len(s.Params) == 0 {
		return ""
	}
	table := "\n| parameter | default | values | hunt values | meaning |\n|---|---|---|---|---|\n"
	for _, p := range s.Params {
		values := strings.NewReplacer("h0m0s", "h", "m0s", "m").Replace(listParam(p).values())
		hunted := strings.Join(slices.Compact(slices.Clone(p.Draw)), ", ")
		table += fmt.Sprintf("| `%s` | %s | %s | %s | %s |\n", p.Name, p.Default, values, hunted, tableCell(p.Help))
	}
	return table
}

func tableCell(text string) string { return strings.ReplaceAll(text, "|", `\|`) }
