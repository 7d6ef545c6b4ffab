package cli

import (
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"distsim/internal/describe/compare"
	"distsim/internal/describe/story"
)

func (a *app) diff() *cobra.Command {
	asJSON := false
	cmd := &cobra.Command{
		Use:   "diff A B",
		Short: "Show where two runs diverge",
		Long: `Compare two runs. Each is a plan, which is run, or a file from 'simctl export --format
jsonl', possibly written by another build. The report shows:

  - how the plans differ, if they do
  - the first record that differs, and the first step of a node with a different outcome
    (ignoring the times of steps)
  - the verdicts, responses, views and lost messages that differ at the end

Exit status: 0 the runs are equal, 1 they diverge, 2 usage error, 130 interrupted.`,
		Example: `  simctl diff failures/raft-57.yaml edited.yaml
  simctl export failures/raft-57.yaml --format jsonl -o before.jsonl
  simctl diff before.jsonl failures/raft-57.yaml      the same plan after a code change`,
		Args: func(cmd *cobra.Command, args []string) error {
			switch {
			case len(args) < 2:
				return fmt.Errorf("%s needs two files, plans or exported runs; see '%s --help'", cmd.CommandPath(), cmd.CommandPath())
			case len(args) > 2:
				return tooMany(cmd, args[2])
			}
			return nil
		},
		RunE: func(_ *cobra.Command, args []string) error {
			x, err := a.side(args[0])
			if err != nil {
				return err
			}
			y, err := a.side(args[1])
			if err != nil {
				return err
			}
			return a.compare(x, y, asJSON)
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print one JSON document")
	a.addBudget(cmd)
	return cmd
}

// compared is what `diff --json` prints.
type compared struct {
	Headline string       `json:"headline"`
	A        comparedSide `json:"a"`
	B        comparedSide `json:"b"`
	*compare.Report
}

type comparedSide struct {
	File     string `json:"file"`
	Scenario string `json:"scenario"`
	Seed     uint64 `json:"seed"`
	Verdict  string `json:"verdict"`
	Records  int    `json:"records"`
	Build    string `json:"build"`
}

// compare says how two runs differ.
func (a *app) compare(x, y *side, asJSON bool) error {
	r := compare.Runs(x.Run, y.Run)
	if x.plan != nil && y.plan != nil {
		r.Asked = slices.DeleteFunc(r.Asked, func(c compare.Change) bool { return c.What == "fault" })
		r.Asked = append(r.Asked, planChanges(x, y)...)
	}
	doc := &compared{headline(r, x, y), x.summary(), y.summary(), r}
	if asJSON {
		if err := a.out.json(doc); err != nil {
			return err
		}
	} else if err := a.showCompared(doc); err != nil {
		return err
	}
	if !r.Equal {
		return exitStatus(1)
	}
	return nil
}

func (a *app) showCompared(d *compared) error {
	a.out.printf("%s\n\n", oneLine(d.Headline))
	for _, s := range []struct {
		name string
		comparedSide
	}{{"A", d.A}, {"B", d.B}} {
		a.out.printf("%s %s: %s, seed %d, %s, %d trace records\n", s.name, oneLine(s.File), oneLine(s.Scenario), s.Seed, oneLine(s.Verdict), s.Records)
	}
	return d.WriteText(a.out, a.term.width)
}

// headline says in a sentence where two runs part.
func headline(r *compare.Report, x, y *side) string {
	switch p := r.Step; {
	case r.Equal:
		return "The runs are identical"
	case p == nil && r.Record == nil:
		return "The runs differ only in disk contents or in values that the trace does not show"
	case p == nil && len(r.Later.Operations) > 0:
		return "One run ends before the other; until then every node takes the same steps"
	case p == nil:
		return "The runs differ only in timing and random choices: every node takes the same steps"
	case p.Only == "B":
		return only("B", p.B, y.words(p.B), x.words(p.A))
	default:
		return only("A", p.A, x.words(p.A), y.words(p.B))
	}
}

// only says what happened in one run, in the words of its story if those differ from the other's.
func only(name string, e *compare.Event, words, other string) string {
	if words == "" || words == other {
		words = e.Text
		if e.Then != "" {
			words += " → " + e.Then
		}
	}
	return fmt.Sprintf("At %d.%03ds, only in %s: %s", e.At/1e9, e.At/1e6%1000, name, words)
}

// words tells an event as a story does; "": the trace is not at hand.
func (s *side) words(e *compare.Event) string {
	if s.result == nil || e == nil {
		return ""
	}
	text, _ := story.New(s.result.Trace, s.result.Servers, s.result.Clients).Event(e.Record, "")
	return text
}
