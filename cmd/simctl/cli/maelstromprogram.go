//go:build !js

package cli

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/maelstrom"
	"distsim/cmd/simctl/internal/maelstrom/program"
	"distsim/faults"
	"distsim/scenarios"
)

// binEnv names the program that a plan of simctl maelstrom is to run, in place of its own.
const binEnv = "SIM_BIN"

// openProgram opens what --bin names, with all that this process would pass on to it unrecorded: the settings of a
// wrapper and of GOFLAGS, and the variables that its code names.
func openProgram(spec program.Spec, args []string) (*program.Program, []string, error) {
	spec, args, err := program.Unwrap(spec, args)
	if err != nil {
		return nil, nil, err
	}
	if info, err := os.Stat(spec.Path); err == nil && info.IsDir() || strings.HasSuffix(spec.Path, ".go") {
		spec.Build = program.DefaultSettings()
	}
	p, err := program.Open(spec)
	if err != nil {
		return nil, nil, err
	}
	if named := p.NamedVariables(); len(named) > 0 {
		spec = p.Spec
		spec.Env = slices.Concat(spec.Env, named)
		p, err = program.Open(spec)
	}
	return p, args, err
}

// nameNodesOf spells nodes as a plan of simctl maelstrom does, and reports whether it is one. The plan may be incomplete.
func (a *app) nameNodesOf(plan *faults.Plan) bool {
	_, ok := a.maelstromScenario(plan.Scenario)
	if ok {
		nodes, _ := plan.Param("nodes")
		maelstrom.NameNodes(nodes)
	}
	return ok
}

// adoptProgram opens the program of a plan, says if it has changed, and brings the plan's record of it up to date.
// A plan may come from anybody, so by itself it can run only code below the working directory.
func (a *app) adoptProgram(plan *faults.Plan) error {
	var values scenarios.Values
	for _, p := range plan.Params {
		values = append(values, scenarios.Value{Name: p.Name, Text: p.Value})
	}
	spec, err := maelstrom.SpecOf(values)
	if err != nil {
		return err
	}
	trusted := cmp.Or(a.bin, os.Getenv(binEnv))
	spec.Path = cmp.Or(trusted, spec.Path)
	guard := func(s program.Spec) error {
		if how := s.Outside(); how != "" && trusted == "" {
			return fmt.Errorf("the plan %s; if you trust it, put %s=%s before the command", how, binEnv, quoted(spec.Path))
		}
		return nil
	}
	if err := guard(spec); err != nil {
		return err
	}
	p, err := program.Open(spec)
	if err != nil {
		return fmt.Errorf("the program %s: %w; run simctl where the plan was made, or name the program in %s", spec.Path, err, binEnv)
	}
	if err := guard(p.Spec); err != nil { // the sources of a Go executable are elsewhere
		return err
	}
	a.noteChanges(plan, p)
	record := maelstrom.Record(p)
	if isFirstVersion(plan) {
		record = append(record, scenarios.Value{Name: "clients-version", Text: "1"})
	}
	for _, v := range record {
		if i := slices.IndexFunc(plan.Params, func(p faults.Param) bool { return p.Name == v.Name }); i >= 0 {
			plan.Params[i].Value = v.Text
		} else if v.Text != "" {
			plan.Params = append(plan.Params, faults.Param{Name: v.Name, Value: v.Text})
		}
	}
	return nil
}

// isFirstVersion reports whether simctl wrote a plan before it recorded the version of the clients.
func isFirstVersion(plan *faults.Plan) bool {
	_, recorded := plan.Param("hash")
	_, versioned := plan.Param("clients-version")
	return recorded && !versioned
}

// noteChanges says why a program may behave otherwise than when its plan was recorded.
func (a *app) noteChanges(plan *faults.Plan, p *program.Program) {
	if hash, _ := plan.Param("hash"); hash != "" && hash != p.Digest {
		runtime, _ := plan.Param("runtime")
		what := printable(p.Path)
		if isFirstVersion(plan) { // its hash covers a part of simctl
			what += " or simctl"
		}
		fmt.Fprintf(a.err, "note: %s has changed since the plan was recorded (then %s, now %s)\n", what, printable(cmp.Or(runtime, "unknown")+" "+hash[:min(len(hash), 8)]), printable(p.Runtime+" "+p.Digest[:8]))
	}
	if p.Simulated {
		return
	}
	for _, entry := range p.NamedVariables() {
		fmt.Fprintf(a.err, "note: %s inherits %s, which the plan does not have\n", printable(p.Path), printable(entry))
	}
}

// mismatchHint names what a plan of simctl maelstrom does not determine, or returns "".
func (a *app) mismatchHint(r *scenarios.Report) string {
	if _, ok := a.maelstromScenario(r.Scenario); !ok || strings.HasPrefix(r.Params.Text("runtime"), "Go ") {
		return ""
	}
	return "The program also sees your files, and the variables that the plan does not have. If one of those selects its behaviour,\n" +
		"set it again; 'maelstrom test --env NAME' records it.\n"
}
