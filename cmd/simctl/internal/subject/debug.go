package subject

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"

	"distsim/internal/child"
	"distsim/internal/delve"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/text/shell"
	"distsim/scenarios"
	"distsim/sim"
)

// DebugGuest stops a Go guest of the plan under Delve, at a record. It returns the run as it is without a debugger.
func (p *Plan) DebugGuest(ctx context.Context, record uint64) (*scenarios.Run, error) {
	if err := p.Lacks(GuestBreakpoints); err != nil {
		return nil, err
	}
	usual, err := p.Run(scenarios.Options{Records: true})
	if err != nil {
		return nil, err
	}
	r := usual.Result
	if err := p.Lacks(Breakpoints.If(r.Evidence().Memory)); err != nil {
		return nil, err
	}
	if test, ok := p.kind.(*goTest); ok {
		return usual, test.debugGuest(ctx, r, record)
	}
	return usual, delve.Guest(r, record, func(o sim.Observer) (*run.Result, error) {
		return p.Scenario.Subject().Run(r.Plan, run.Options{Records: true, Observer: o})
	}, p.Env.Notes)
}

// debugGuest runs the test binary itself, because go test would not pass the terminal on.
func (k *goTest) debugGuest(ctx context.Context, usual *run.Result, record uint64) error {
	if err := delve.CheckGuest(usual, record); err != nil {
		return err
	}
	temp, err := child.TempDir()
	if err != nil {
		return err
	}
	defer child.Remove(temp)
	binary, plan := filepath.Join(temp, "test"), filepath.Join(temp, "plan.yaml")
	if err := planfile.Write(plan, usual.Plan); err != nil {
		return err
	}
	if _, err := child.Go(ctx, k.from, nil, "test", "-c", "-vet=off", "-ldflags=-s", "-o", binary, k.pkg); err != nil {
		return err
	}
	signal.Reset(os.Interrupt)
	signal.Notify(make(chan os.Signal, 1), os.Interrupt) // Ctrl-C is for the test and Delve, which would inherit signal.Ignore
	test := child.Command(ctx, k.dir, binary, "-test.run", shell.RunPattern(k.test))
	test.Env = append(test.Environ(), "SIM_PLAN="+plan, fmt.Sprint("SIM_BREAK=", record))
	test.Stdin, test.Stdout, test.Stderr, test.Foreground = os.Stdin, os.Stdout, os.Stderr, true
	err = test.Run()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() == 1 && len(usual.Findings) > 0 { // its plan fails
		return nil
	}
	return err
}
