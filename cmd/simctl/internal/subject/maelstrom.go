//go:build !js

package subject

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/maelstrom"
	"distsim/cmd/simctl/internal/maelstrom/program"
	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/internal/text/escape"
	"distsim/internal/text/shell"
	"distsim/scenarios"
)

// BinEnv names the program that a plan of simctl maelstrom is to run, in place of its own.
const BinEnv = "SIM_BIN"

// maelstromProgram is a program under a workload. One scenario runs them all, and has both as parameters.
type maelstromProgram struct {
	scenario
	params map[string]string
}

var maelstromLacks = map[Feature]string{
	Baseline: "--against is for go tests; for a Maelstrom program, run 'simctl shrink' on the plan while the program has the bug",
	Fleet:    "other machines cannot run a Maelstrom program; use 'simctl maelstrom test'",
}

// isMaelstrom reports whether a name is that of simctl maelstrom's scenario, and none of the program's own has it.
func (e *Env) isMaelstrom(name string) bool {
	_, taken := scenarios.Find(e.Known, name)
	return !taken && name == maelstrom.Name
}

// Maelstrom is the program and the workload that some parameters name.
func (e *Env) Maelstrom(params scenarios.Values) *Subject {
	s, v := e.Of(maelstrom.Scenario()), map[string]string{}
	for _, p := range s.Scenario.Params {
		v[p.Name] = p.Default
	}
	for _, p := range params {
		v[p.Name] = p.Text
	}
	full, _ := filepath.Abs(v["bin"]) // to name "."
	file := filepath.Base(full)
	s.kind, s.lacks, s.ListsMessages = maelstromProgram{scenario{s}, v}, maelstromLacks, true
	s.Label, s.Title, s.Name = v["workload"], v["workload"]+", "+file, v["workload"]+"-"+strings.TrimSuffix(file, filepath.Ext(file))
	if !strings.HasPrefix(v["runtime"], "Go ") && v["native"] != "true" {
		s.Unrecorded = "The program also sees your files, and the variables that the plan does not have. If one of those selects its behaviour,\n" +
			"set it again; 'maelstrom test --env NAME=VALUE' records it.\n"
	}
	return s
}

func (k maelstromProgram) Owns(p faults.Plan) bool {
	for _, name := range []string{"bin", "args", "env", "build"} {
		if value, _ := p.Param(name); value != k.params[name] {
			return false
		}
	}
	return k.scenario.Owns(p)
}

func (maelstromProgram) start(context.Context) error { return nil }

func (maelstromProgram) At(context.Context, string) (*Version, error) {
	return nil, errors.New("--against cannot build a Maelstrom program; export the plan with --format jsonl and " + BinEnv + "=OTHER-PROGRAM, and give that file and the plan to 'simctl diff'")
}

// readMaelstrom decodes a plan again, as its parameters say how it spells nodes, and opens its program.
func (e *Env) readMaelstrom(p *Plan) (err error) {
	nodes, _ := p.Plan.Param("nodes")
	maelstrom.NameNodes(nodes)
	if p.Plan, err = planfile.DecodeFor(p.Path, p.data, e.operationsOf); err != nil {
		return err
	}
	return p.Blame(e.adoptProgram(&p.Plan, p.Params(nil)))
}

// adoptProgram opens the program of a plan, says if it has changed, and brings the plan's record of it up to date.
// A plan may come from anybody, so by itself it can run only code below the working directory.
func (e *Env) adoptProgram(plan *faults.Plan, values scenarios.Values) error {
	spec, err := maelstrom.SpecOf(values)
	if err != nil {
		return err
	}
	trusted := os.Getenv(BinEnv)
	spec.Path = cmp.Or(trusted, spec.Path)
	guard := func(s program.Spec) error {
		if how := s.Outside(); how != "" && trusted == "" {
			return fmt.Errorf("the plan %s; if you trust it, put %s=%s before the command", how, BinEnv, shell.Word(spec.Path))
		}
		return nil
	}
	if err := guard(spec); err != nil {
		return err
	}
	p, err := program.Open(spec)
	if err != nil {
		return fmt.Errorf("the program %s: %w; run simctl where the plan was made, or name the program in %s", spec.Path, err, BinEnv)
	}
	if err := guard(p.Spec); err != nil { // the sources of a Go executable are elsewhere
		return err
	}
	e.noteChanges(plan, p)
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
func (e *Env) noteChanges(plan *faults.Plan, p *program.Program) {
	if hash, _ := plan.Param("hash"); hash != "" && hash != p.Digest {
		runtime, _ := plan.Param("runtime")
		what := escape.Line(p.Path)
		if p.Beside != "" {
			what += " or " + p.Beside
		}
		if runtime != p.Runtime {
			what += " or its runtime"
		}
		if isFirstVersion(plan) { // its hash covers a part of simctl
			what += " or simctl"
		}
		fmt.Fprintf(e.Notes, "note: %s has changed since the plan was recorded (then %s, now %s)\n", what, escape.Line(cmp.Or(runtime, "unknown")+" "+hash[:min(len(hash), 8)]), escape.Line(p.Runtime+" "+p.Digest[:8]))
	}
	recorded, _ := plan.Param("secrets")
	for _, now := range p.SecretDigests() {
		name, _, _ := strings.Cut(now, "=")
		if strings.Contains(" "+recorded, " "+name+"=") && !slices.Contains(strings.Fields(recorded), now) {
			e.Notef("note: your value of %s differs from the recorded one; yours counts, so the run may differ", name)
		}
	}
	if p.Simulated {
		return
	}
	for _, name := range p.NamedVariables() {
		fmt.Fprintf(e.Notes, "note: %s inherits %s, which the plan does not have\n", escape.Line(p.Path), name)
	}
}
