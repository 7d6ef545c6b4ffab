package fleet

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"distsim/cmd/internal/projects"
	"distsim/cmd/simfleet/internal/broker"
	"distsim/cmd/simfleet/internal/work"
	"distsim/internal/hunt/engine"
	"distsim/internal/text/english"
	"distsim/internal/text/escape"
	"distsim/scenarios"
)

func (f *fleet) hunt() *cobra.Command {
	var cmd *cobra.Command
	cmd = f.Hunt(func(ctx context.Context, h *engine.Hunt) error {
		lanes, lease, err := f.crewFlags(cmd)
		if err == nil {
			f.test = testOf(h.Scenario.Name)
			err = f.openTest(ctx, lanes)
		}
		if err == nil {
			err = f.connect(ctx, toBegin)
		}
		if err == nil {
			f.watch(h, work.NewHunt(h, f.build), lanes, lease)
		}
		return err
	})
	cmd.Flags().Lookup("shape").Usage = "parameters not given by --set: drawn (randomized for each seed) or default; a plan file implies default"
	cmd.Use, cmd.Short = "hunt SCENARIO | hunt FILE | hunt --test PACKAGE.TEST", "Run many seeds on distributed workers until one fails"
	cmd.Long = `Hunt as 'simctl hunt' does, with the same report. Without --nats the server and
the worker are in this process. With it, workers of the same build run the
seeds; this process only distributes them, unless you also give -j.

For a go test, start each worker with the same --test, in a copy of the sources.

The server keeps all results: after Ctrl-C or a crash, use 'simfleet resume'.`
	cmd.Example = `  simfleet hunt raft --seeds 1-100000
  simfleet hunt --test ./store.TestRegister --for 1h --nats nats://hub
  simfleet hunt raft --for 8h --keep-going --nats nats://hub --creds me.creds`
	return f.served(leased(cmd))
}

func (f *fleet) resume() *cobra.Command {
	cmd := leased(withJobs(&cobra.Command{Use: "resume ID", Short: "Resume a stopped hunt, or take over a running one"}))
	cmd.Example = "  simfleet resume ID --nats nats://hub"
	cmd.Long = `Resume a stopped hunt, or take over a running one, and report the whole hunt.
Use the build and the --nats or --store that it started with;
'simfleet status' lists the IDs. Seeds that killed their workers are tried again.`
	f.withTest(cmd, "the go test `PACKAGE.TEST`, if the hunt is of one")
	return f.served(f.Report(cmd, func(ctx context.Context, id string) (*engine.Hunt, error) {
		lanes, lease, err := f.crewFlags(cmd)
		if err != nil {
			return nil, err
		}
		if err := f.openTest(ctx, lanes); err != nil {
			return nil, err
		}
		record, err := f.find(ctx, id, toResume)
		if err == nil {
			err = f.checkTest(record)
		}
		if err != nil {
			return nil, err
		}
		if record.Build != f.build {
			return nil, fmt.Errorf("hunt %s was started by build %s, but this is %s, whose runs may differ; resume it with the program and sources that started it, or see its results with: %s",
				record.ID, escape.Short(record.Build), f.build, f.again("results", record.ID))
		}
		h, err := record.Open(f.scenarios, f.Projects())
		if err == nil {
			f.watch(h, record, lanes, lease)
		}
		return h, err
	}))
}

func (f *fleet) results() *cobra.Command {
	cmd := &cobra.Command{Use: "results ID", Short: "Report what a hunt has found so far, and fetch its plans"}
	cmd.Example = "  simfleet results ID --shrink --nats nats://hub"
	cmd.Long = `Report what a hunt has found, and fetch its plans. An unfinished hunt is
reported as interrupted, with exit code 130.

This also opens hunts of other builds. --declared and --html then work for seeds
that still have the same trace, and --shrink for plans that still fail.`
	f.withTest(cmd, "the hunt's go test `PACKAGE.TEST`, which --declared, --html and --shrink have to run")
	return f.served(f.Report(cmd, func(ctx context.Context, id string) (*engine.Hunt, error) {
		if err := f.openTest(ctx, 1); err != nil {
			return nil, err
		}
		record, err := f.find(ctx, id, toLook)
		if err == nil && f.test != "" {
			err = f.checkTest(record)
		}
		if err != nil {
			return nil, err
		}
		w := &work.Watcher{Broker: f.broker, Hunt: record, Projects: f.Projects(), Note: f.Note}
		if f.checkTest(record) != nil {
			return f.stored(cmd, w, "is of a go test, and without --test its sources are not compared")
		}
		if record.Build != f.build {
			return f.stored(cmd, w, fmt.Sprintf("was run by build %s; this is %s", record.Build, f.build))
		}
		h, err := record.Open(f.scenarios, f.Projects())
		if errors.Is(err, work.ErrOtherGuests) {
			return f.stored(cmd, w, "was run with other guests")
		}
		if err == nil {
			h.Crew = w.Read
		}
		return h, err
	}))
}

// stored opens a hunt that this process may not repeat exactly, and says why.
func (f *fleet) stored(cmd *cobra.Command, w *work.Watcher, why string) (*engine.Hunt, error) {
	h := w.Stored(f.scenarios)
	if _, ok := scenarios.Find(f.scenarios, w.Hunt.Scenario); !ok && h.Scenario.Test == nil {
		lacking := fmt.Sprintf("scenario %q, which this program lacks", w.Hunt.Scenario)
		if w.Hunt.Scenario == projects.Scenario {
			lacking = "the Compose project, which cannot be opened in this folder"
		}
		if test := testOf(w.Hunt.Scenario); test != "" {
			lacking = "the go test, which needs --test " + escape.Line(test)
		}
		for _, name := range []string{"declared", "html", "shrink"} {
			if flag := cmd.Flags().Lookup(name); flag.Value.String() != flag.DefValue {
				return nil, fmt.Errorf("--%s has to run %s; leave it out to get the report and the plans", name, lacking)
			}
		}
	}
	f.Note(fmt.Sprintf("hunt %s %s, so a replay may differ from the report", w.Hunt.ID, why))
	return h, nil
}

// leased adds --lease to a command that watches a hunt, and says what its -j defaults to.
func leased(cmd *cobra.Command) *cobra.Command {
	cmd.Flags().Lookup("jobs").DefValue = "one per processor; with --nats none"
	cmd.Flags().Duration("lease", broker.DefaultLease, "reassign the seeds of an unresponsive worker after this time")
	return cmd
}

// crewFlags says how many lanes this process has, and how long a lease lasts.
func (f *fleet) crewFlags(cmd *cobra.Command) (lanes int, lease time.Duration, err error) {
	if lease, _ = cmd.Flags().GetDuration("lease"); lease < broker.MinLease {
		return 0, 0, fmt.Errorf("--lease %v: want at least %v, three heartbeats", lease, broker.MinLease)
	}
	if f.server.URLs == "" || cmd.Flags().Changed("jobs") {
		lanes, err = jobs(cmd)
	}
	return lanes, lease, err
}

// watch gives a hunt its crew: a watcher, beside a worker of so many lanes.
func (f *fleet) watch(hunt *engine.Hunt, h *work.Hunt, lanes int, lease time.Duration) {
	f.Note(fmt.Sprintf("hunt %s, build %s", h.ID, h.Build))
	w := &work.Watcher{Broker: f.broker, Hunt: h, Lease: lease, Note: f.Note}
	w.SaveRecheck(hunt)
	hunt.Crew = func(ctx context.Context, enter func(*engine.Batch) (bool, error)) error {
		ctx, fail := context.WithCancelCause(ctx)
		defer fail(nil)
		if lanes > 0 {
			defer f.workBeside(ctx, lanes, fail)()
		}
		err := w.Watch(ctx, enter)
		if err != nil && ctx.Err() != nil {
			err = context.Cause(ctx)
		}
		if h.State != work.Done {
			f.Note(fmt.Sprintf("the server has %s of this hunt; resume with: %s", english.Plural(h.Ran, "seed"), f.resumeCommand(h)))
		}
		return err
	}
}

// workBeside starts a worker in this process. stop waits for it to hand back its items, but not for a
// run that takes long.
func (f *fleet) workBeside(ctx context.Context, lanes int, fail func(error)) (stop func()) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	working, ended := context.WithCancel(context.Background())
	go func() {
		defer ended()
		if err := f.newWorker(lanes).Work(ctx); ctx.Err() == nil {
			fail(err)
		}
	}()
	return func() {
		cancel()
		broker.Sleep(working, 2*broker.MinLease)
	}
}
