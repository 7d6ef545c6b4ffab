package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"distsim/faults"
	"distsim/faults/planfile"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/history/ops"
	"distsim/sim/input/limited"
)

// maxPlan bounds a plan file.
const maxPlan = limited.Plan

// planFile is a plan and where it came from.
type planFile struct {
	path     string
	data     []byte
	plan     faults.Plan
	scenario *scenarios.Scenario
	stop     *sim.Breakpoint // of replay --break; nil: none
}

// loadPlan reads a plan for one of the scenarios.
func (a *app) loadPlan(path string) (*planFile, error) {
	data, err := readBounded(path, maxPlan)
	if errors.Is(err, fs.ErrNotExist) && testName.MatchString(path) {
		return nil, fmt.Errorf("there is no file %s; to run that go test, use --test %s", path, path)
	}
	if err != nil {
		return nil, err
	}
	return a.readPlan(path, data)
}

// readPlan is loadPlan for a file that was read.
func (a *app) readPlan(path string, data []byte) (*planFile, error) {
	plan, err := planfile.DecodeFor(path, data, a.operationsOf)
	if a.nameNodesOf(&plan) { // its parameters say how it spells nodes
		plan, err = planfile.DecodeFor(path, data, a.operationsOf)
	}
	if err != nil {
		return nil, err
	}
	file := &planFile{path: path, data: data, plan: plan}
	if strings.HasPrefix(plan.Scenario, goTestPrefix) {
		file.scenario, err = a.budgeted(a.goTest(plan.Scenario, path))
	} else {
		file.scenario, err = a.find(plan.Scenario)
	}
	if err != nil {
		return nil, file.blame(unknownScenario{err})
	}
	if _, ok := a.maelstromScenario(plan.Scenario); ok {
		if err := a.adoptProgram(&file.plan); err != nil {
			return nil, in(path, err)
		}
	}
	return file, nil
}

// operationsOf are those that plans of a scenario may list.
func (a *app) operationsOf(scenario string) ops.Vocabulary {
	if strings.HasPrefix(scenario, goTestPrefix) {
		return planfile.Verbatim(scenario)
	}
	if s, ok := scenarios.Find(a.scenarios, scenario); ok {
		return s.Operations
	}
	if s, ok := a.maelstromScenario(scenario); ok {
		return s.Operations
	}
	return nil
}

// unknownScenario is an error about a plan's scenario.
type unknownScenario struct{ error }

func (unknownScenario) PlanKeys() []string { return []string{"scenario"} }

// run runs the plan. An error that lies in a fault or a parameter names the line.
func (p *planFile) run(opt scenarios.Options) (*scenarios.Run, error) {
	run, err := p.scenario.Run(p.plan, opt)
	return run, p.blame(err)
}

// blame says where in the file an error of running the plan lies.
func (p *planFile) blame(err error) error {
	if err == nil {
		return nil
	}
	blamed := planfile.Blame(p.path, p.data, err)
	if errors.As(blamed, new(*planfile.Error)) || p.path == "" {
		return blamed
	}
	return in(p.path, err)
}

// readBounded reads a file that a person named, and says what is wrong with it.
func readBounded(path string, limit int64) ([]byte, error) {
	data, err := limited.ReadFile(path, limit)
	if err != nil {
		return nil, readError(path, err)
	}
	return data, nil
}

// readError explains why a file could not be read.
func readError(path string, err error) error {
	if limit, ok := errors.AsType[limited.TooLarge](err); ok {
		return fmt.Errorf("%s is larger than %d MiB; name another file", path, limit>>20)
	}
	if info, statErr := os.Stat(path); statErr == nil && info.IsDir() {
		return fmt.Errorf("%s is a directory; name a file in it", path)
	}
	return cannot("read", path, err)
}

// cannot says what could not be done to a path, without repeating the path.
func cannot(do, path string, err error) error {
	var e *fs.PathError
	if errors.As(err, &e) {
		err = e.Err
	}
	return fmt.Errorf("cannot %s %s: %w", do, path, err)
}

// in says in which file an error lies.
func in(file string, err error) error {
	return fmt.Errorf("%s: %w", file, err)
}

// asPath is a file as an argument that nothing takes for a flag or a scenario.
func asPath(file string) string {
	if strings.HasPrefix(file, "-") || !strings.ContainsAny(file, "/.") {
		return "./" + file
	}
	return file
}
