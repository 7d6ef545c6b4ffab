package cli

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"distsim/internal/hunt/engine"
	"distsim/scenarios"
)

func (a *app) list() *cobra.Command {
	var problem string
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "list [SCENARIO]",
		Short: "List the scenarios",
		Long: `List the scenarios with their expected results: Raft, two-phase commit and locks, and then the
others by the problem that they show. Those that fail are broken on purpose, and are listed
above their fixes.

With a name, show that scenario's parameters (for --set), the properties that it is expected
to violate, and the bugs that Protocol.Bug can plant in a Go test. --json includes them for
every scenario.

Exit status: 0 success, 2 usage error.`,
		Example: `  simctl list
  simctl list --problem split-brain     the scenarios about one problem
  simctl list raft                      its parameters
  simctl list --json | jq '.[].name'`,
		Args:              maximumArgs(1),
		ValidArgsFunction: a.completeScenario,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 {
				if cmd.Flags().Changed("problem") {
					return fmt.Errorf("%s is one scenario, but --problem selects several; leave one out", args[0])
				}
				return a.listOne(args[0], asJSON)
			}
			chosen := a.env.Known
			if cmd.Flags().Changed("problem") {
				var err error
				if chosen, err = a.about(problem); err != nil {
					return err
				}
			}
			if asJSON {
				return a.out.json(listings(chosen))
			}
			if len(chosen) == 0 && problem != "" {
				fmt.Fprintf(a.err, "simctl: no scenario is about %s yet; 'simctl list' shows them all\n", problem)
				return nil
			}
			a.out.printf("%s", catalog(chosen, problem, a.term.width))
			return nil
		},
	}
	cmd.Flags().StringVar(&problem, "problem", "", "only scenarios about this `PROBLEM`: "+orNone(engine.ShownBy(a.env.Known)))
	cmd.Flags().BoolVar(&asJSON, "json", false, "print a JSON array instead of a list")
	return cmd
}

func (a *app) listOne(name string, asJSON bool) error {
	s, ok := scenarios.Find(a.env.Known, name)
	switch {
	case !ok:
		return a.env.Unknown(name)
	case asJSON:
		return a.out.json(listings([]*scenarios.Scenario{s}))
	}
	a.showDetails(s)
	return nil
}

// about picks the scenarios that show a problem.
func (a *app) about(problem string) ([]*scenarios.Scenario, error) {
	known := engine.Problems()
	if !slices.Contains(known, problem) {
		return nil, fmt.Errorf("--problem: there is no problem %q%s", problem, engine.Suggest(problem, known))
	}
	return engine.About(a.env.Known, problem), nil
}

func orNone(words []string) string {
	if len(words) == 0 {
		return "(there is none)"
	}
	return strings.Join(words, ", ")
}

// listing is a scenario as `list --json` prints it.
type listing struct {
	Name     string          `json:"name"`
	Shows    string          `json:"shows"`
	Problems []string        `json:"problems"`
	Twin     string          `json:"twin,omitempty"`
	Varies   string          `json:"varies,omitempty"`   // the parameter of an experiment
	Explores bool            `json:"explores,omitempty"` // it goes through all cases
	Declares []listedPromise `json:"declares"`
	Params   []listedParam   `json:"params"`
	Bugs     []listedBug     `json:"bugs,omitempty"`
}

// listedBug is a value of Protocol.Bug.
type listedBug struct {
	Name  string `json:"name"`
	Shows string `json:"shows"`
	Needs string `json:"needs,omitempty"` // such as decisions=alone
}

type listedPromise struct {
	Property string `json:"property"`
	Promise  string `json:"promise"`
}

type listedParam struct {
	Name    string   `json:"name"`
	Kind    string   `json:"kind"`
	Default string   `json:"default"`
	Min     string   `json:"min,omitempty"`
	Max     string   `json:"max,omitempty"`
	Words   []string `json:"words,omitempty"`
	Draw    []string `json:"draw,omitempty"` // by hunts, evenly
	Help    string   `json:"help"`
}

func listings(chosen []*scenarios.Scenario) []listing {
	out := make([]listing, len(chosen))
	for i, s := range chosen {
		out[i] = listing{Name: s.Name, Shows: s.Shows, Twin: s.Twin, Problems: append([]string{}, s.Problems...),
			Explores: s.Cases != nil, Declares: declared(s), Params: []listedParam{}, Bugs: bugsOf(s)}
		if s.Vary != nil {
			out[i].Varies = s.Vary.Param
		}
		for _, p := range s.Params {
			out[i].Params = append(out[i].Params, listParam(p))
		}
	}
	return out
}

// declared is what a scenario promises about its default parameters.
func declared(s *scenarios.Scenario) []listedPromise {
	out := []listedPromise{}
	values, err := s.Resolve(nil)
	if err != nil {
		return out
	}
	for _, p := range s.Declare(values).Properties {
		out = append(out, listedPromise{p.Property, p.Promise.String()})
	}
	return out
}

// bugsOf are those that a scenario has with its default parameters, or with another word for one of them.
func bugsOf(s *scenarios.Scenario) (bugs []listedBug) {
	values, err := s.Resolve(nil)
	if err != nil || s.Weaker == nil {
		return nil
	}
	add := func(w scenarios.Weakening) {
		if !slices.ContainsFunc(bugs, func(b listedBug) bool { return b.Name == w.Name }) {
			bugs = append(bugs, listedBug{Name: w.Name, Shows: w.Shows})
		}
	}
	for _, w := range s.Weaker(values) {
		add(w)
	}
	for _, p := range s.Params {
		valid, wordsOf := 0, map[string][]string{}
		for _, word := range p.Words {
			values, err := s.Resolve([]scenarios.Value{{Name: p.Name, Text: word}})
			if err != nil {
				continue
			}
			valid++
			for _, w := range s.Weaker(values) {
				add(w)
				wordsOf[w.Name] = append(wordsOf[w.Name], word)
			}
		}
		for i, b := range bugs {
			if words := wordsOf[b.Name]; len(words) > 0 && len(words) < valid {
				bugs[i].Needs = p.Name + "=" + strings.Join(words, " or ")
			}
		}
	}
	return bugs
}

func listParam(p scenarios.Param) listedParam {
	out := listedParam{Name: p.Name, Default: p.Default, Draw: p.Draw, Help: p.Help}
	switch p.Kind {
	case scenarios.Bool:
		out.Kind = "bool"
	case scenarios.Text:
		out.Kind = "text"
	case scenarios.Choice:
		out.Kind, out.Words = "choice", p.Words
	case scenarios.Duration:
		out.Kind = "duration"
		out.Min, out.Max = time.Duration(p.Min).String(), time.Duration(p.Max).String()
	default:
		out.Kind = "int"
		out.Min, out.Max = fmt.Sprint(p.Min), fmt.Sprint(p.Max)
	}
	return out
}
