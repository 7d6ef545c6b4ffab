package served

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"strings"

	"distsim/cmd/simctl/internal/site/engine"
	"distsim/cmd/simctl/internal/subject"
	"distsim/cmd/simctl/internal/whatif"
	"distsim/faults"
	"distsim/scenarios"
)

// Worker answers the page's requests, one at a time. It adds the request "rebuild" to those of the
// engine, and the change "build 2", which runs the plan so far on another build.
type Worker struct {
	selection
	builds
	engine  engine.Engine // it has no scenarios, so a lesson or a challenge finds none
	problem error         // of reading the selection
}

// NewWorker takes a folder that has been prepared.
func NewWorker(ctx context.Context, env *subject.Env, folder Folder) *Worker {
	w := &Worker{}
	w.problem = folder.read(&w.selection)
	w.builds = builds{ctx: ctx, env: env, folder: folder, ref: w.Ref}
	w.engine.Follow = w.follow
	return w
}

// Answer is as [engine.Engine.Answer].
func (w *Worker) Answer(message []byte) []byte {
	defer w.closeHung()
	var request struct{ Op string }
	_ = json.Unmarshal(message, &request) // the engine reports errors
	switch {
	case w.problem != nil:
		return reply(0, w.problem)
	case request.Op == "rebuild" && w.Rebuilds:
		return reply(w.rebuild())
	}
	return w.engine.Answer(message)
}

func reply(value int, err error) []byte {
	fields := map[string]any{"value": value}
	if err != nil {
		fields = map[string]any{"error": err.Error()}
	}
	data, _ := json.Marshal(fields) // numbers and strings always encode
	return data
}

func (w *Worker) follow(p whatif.Path, parent *whatif.Branch) (*whatif.Branch, error) {
	if parent == nil {
		return w.begin(p)
	}
	change := strings.Join(strings.Fields(p.Changes[len(p.Changes)-1]), " ")
	switch verb, rest, _ := strings.Cut(change, " "); verb {
	case "set", "turn", "scenario", "against":
		return nil, w.refusal()
	case "build":
		return w.repeat(p, parent, rest)
	}
	return parent.With(change)
}

func (w *Worker) refusal() error {
	return fmt.Errorf("this server runs only %s, as its command line says; start 'simctl serve' again for another plan, system or parameter", w.Start.Scenario)
}

// begin runs the plan of the command line. Without a file, the page may choose another seed.
func (w *Worker) begin(p whatif.Path) (*whatif.Branch, error) {
	if p.Scenario != w.Start.Scenario || len(p.Set) > 0 || w.File && p.Seed != w.Start.Seed {
		return nil, w.refusal()
	}
	first, err := w.open(1)
	if err != nil {
		return nil, err
	}
	plan := first.Plan
	if !w.File {
		plan, err = w.seeded(first.Subject, p.Seed)
	}
	if err != nil {
		return nil, err
	}
	return w.branch(p, 1, plan)
}

func (w *Worker) seeded(s *subject.Subject, seed uint64) (faults.Plan, error) {
	plan, err := s.Seeded(seed, w.Ref.Set, w.Ref.Drawn)
	if err != nil || !w.Ref.Drawn || !s.Scenario.Randomizes(seed) {
		return plan, err
	}
	drawn, err := s.Scenario.Run(plan, scenarios.Options{Drawn: true})
	if err != nil {
		return plan, err
	}
	return drawn.Plan, nil
}

// repeat runs the plan of a branch on another build.
func (w *Worker) repeat(p whatif.Path, parent *whatif.Branch, number string) (*whatif.Branch, error) {
	n, _ := strconv.Atoi(number) // there is no build 0
	if _, err := os.Stat(w.folder.identityFile(n)); err != nil {
		return nil, fmt.Errorf("there is no build %q, since builds last only until 'simctl serve' ends; open %s above", number, w.Title)
	}
	old, err := parent.Run()
	if err != nil {
		return nil, err
	}
	return w.branch(p, n, old.Plan.Clone())
}

func (w *Worker) branch(p whatif.Path, build int, plan faults.Plan) (*whatif.Branch, error) {
	s, err := w.scenario(build)
	if err != nil {
		return nil, err
	}
	b, err := whatif.StartPlan(s, plan)
	if err != nil {
		return nil, err
	}
	b.Path = p
	return b, nil
}
