package cli

import (
	"context"
	"errors"
	"math"
	"slices"

	"github.com/spf13/cobra"

	"distsim/cmd/internal/projects"
	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/scenarios"
)

// Extend is Main for a program of another name that changes simctl's commands first, as simfleet does.
func Extend(program string, change func(root *cobra.Command, k Kit), all ...*scenarios.Scenario) int {
	return start(program, change, all)
}

// Kit is what the commands of such a program share with those of simctl.
type Kit struct{ a *app }

// Projects opens the Compose projects of stored hunts. It is for simfleet, and not part of the API.
func (k Kit) Projects() projects.Opener {
	return func(params scenarios.Values) (*scenarios.Scenario, error) {
		s, err := k.a.env.OpenStored(params)
		if err != nil {
			return nil, err
		}
		return s.Scenario, nil
	}
}

// GoTest builds and starts the go test PACKAGE.TEST of the working directory, for so many parallel runs.
// It is for simfleet, and not part of the API.
func (k Kit) GoTest(ctx context.Context, name string, parallel int) (projects.Test, error) {
	s, digest, err := k.a.env.FleetTest(ctx, name, parallel)
	return projects.Test{Scenario: s, Digest: digest}, err
}

// Hunt is simctl's hunt command. prepare gives each hunt a Crew, which must keep its own journal.
func (k Kit) Hunt(prepare func(context.Context, *engine.Hunt) error) *cobra.Command {
	cmd := k.a.huntCommand(subject.Fleet, func(ctx context.Context, s *subject.Subject, h *engine.Hunt, f *huntFlags) error {
		if f.resume {
			return errors.New("--resume: use '" + k.a.env.Program + " resume ID'; '" + k.a.env.Program + " status' lists the hunts")
		}
		if f.cpu.Time > 0 {
			return errors.New("--cpu-time: a fleet does not measure the CPU time of its workers; use --for")
		}
		if f.shard.IsValid() {
			return errors.New("--shard: a fleet divides the seeds among its workers; omit it")
		}
		if f.seeds.gaps != nil {
			return errors.New("--seeds: a fleet divides a range among its workers; name a count or one range, or give the list to 'simctl hunt'")
		}
		if f.knownFile != "" && !f.keep {
			return errors.New("--known needs --keep-going here, because workers do not read the file; add that flag")
		}
		return k.chase(ctx, f.finds(s, h), f, prepare)
	})
	for _, name := range []string{"resume", "cpu-time", "shard"} {
		cmd.Flags().Lookup(name).Hidden = true
	}
	return cmd
}

// Report makes a command run the hunt that open finds for its argument, and print it as hunt does.
func (k Kit) Report(cmd *cobra.Command, open func(ctx context.Context, id string) (*engine.Hunt, error)) *cobra.Command {
	f := &huntFlags{workers: defaultWorkers()}
	f.addOutput(cmd)
	cmd.Args = exactArgs("hunt's ID")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := errors.Join(f.check(k.a, cmd), f.checkDirs()); err != nil {
			return err
		}
		h, err := open(cmd.Context(), args[0])
		if err != nil {
			return err
		}
		f.seeds = seedRange{from: h.From, to: h.To, open: h.To == math.MaxUint64 && h.For > 0}
		f.set, f.keep, k.a.env.Budget = h.Params, h.Keep, h.Scenario.Budget
		s, err := k.a.env.OfHunt(h)
		if err != nil {
			return err
		}
		return k.chase(cmd.Context(), f.finds(s, h), f, nil)
	}
	return cmd
}

// chase runs a hunt whose crew keeps its own journal. prepare may be nil, and is not called if a saved plan ends the hunt.
func (k Kit) chase(ctx context.Context, plans *failure.Finds, f *huntFlags, prepare func(context.Context, *engine.Hunt) error) error {
	h := plans.Hunt
	err := k.a.tryPlans(ctx, plans, f)
	if err == nil && prepare != nil && (h.Keep || !slices.ContainsFunc(h.Simctl.Plans, hunt.SavedPlan.Fails)) {
		err = prepare(ctx, h)
	}
	if err != nil {
		return err
	}
	rep, err := k.a.sweep(ctx, plans.Subject, h, f)
	if err != nil {
		return err
	}
	return k.a.reportHunt(ctx, plans, rep, f, func(bool) {})
}

// Graceful makes the first Ctrl-C end the command's context, not the process.
func (k Kit) Graceful() { k.a.signals.graceful.Store(true) }

// Interrupted is the error of a command that has ended well after Ctrl-C.
func (Kit) Interrupted() error { return status(exitInterrupted) }

// Command is a command line of this program, to be copied.
func (k Kit) Command(words ...string) string { return k.a.env.Command(words...) }

// Note writes a line of diagnostics, without characters that would steer a terminal.
func (k Kit) Note(text string) { k.a.env.Notef("%s", text) }

// JSON prints a result as one document.
func (k Kit) JSON(v any) error { return k.a.out.json(v) }

// Table prints a result in columns, the first row as their heads.
func (k Kit) Table(rows [][]any) {
	t := k.a.sheet(rows[0]...)
	for _, row := range rows[1:] {
		for i, cell := range row {
			if text, ok := cell.(string); ok {
				row[i] = printable(text)
			}
		}
		t.row(row...)
	}
	k.a.out.printf("%s", t)
}
