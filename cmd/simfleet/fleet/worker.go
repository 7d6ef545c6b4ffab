package fleet

import (
	"errors"
	"fmt"
	"os"
	"runtime"

	"github.com/spf13/cobra"

	"distsim/cmd/simfleet/internal/broker"
	"distsim/cmd/simfleet/internal/work"
)

const mostJobs = 1024

func (f *fleet) worker() *cobra.Command {
	cmd := f.served(withJobs(&cobra.Command{
		Use:     "worker --nats URL",
		Short:   "Run seeds for all hunts of this build",
		Example: "  simfleet worker --nats nats://hub",
		Long: `Run seeds for all hunts of this build, until Ctrl-C or SIGTERM; unfinished seeds
then go to another worker immediately. A worker stores nothing on disk.

With --test it builds that go test from the sources in this folder, once, and runs
only its hunts. Their sources must be equal, so restart it after a change.

Run it under a supervisor that restarts it: code under test can kill it, and it
exits with code 2 after three runs that hang, or after two minutes without a
server, including at startup.`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return f.work(cmd) },
	}))
	cmd.Flags().Lookup("store").Hidden = true
	return f.withTest(cmd, "run only the hunts of the go test `PACKAGE.TEST`, such as ./store.TestRegister")
}

func (f *fleet) work(cmd *cobra.Command) error {
	if f.server.URLs == "" {
		return errors.New("a worker needs a server: --nats nats://host:4222")
	}
	lanes, err := jobs(cmd)
	if err != nil {
		return err
	}
	if err := f.openTest(cmd.Context(), lanes); err != nil {
		return err
	}
	f.server.Wait = true // workers are often started together with their servers
	if err := f.connect(cmd.Context(), toLook); err != nil {
		return err
	}
	w := f.newWorker(lanes)
	w.Standing = true
	f.Graceful()
	f.Note(fmt.Sprintf("worker %s, build %s, -j %d", w.Name, w.Build, lanes))
	if err := w.Work(cmd.Context()); cmd.Context().Err() == nil {
		return err
	}
	return f.Interrupted()
}

func (f *fleet) newWorker(lanes int) *work.Worker {
	host, _ := os.Hostname() // only for people to read
	member := broker.Member{Name: fmt.Sprintf("%s:%d", host, os.Getpid()), Build: f.build, Lanes: lanes}
	return &work.Worker{Member: member, Broker: f.broker, Scenarios: f.scenarios, Projects: f.workerProjects(), Note: f.Note}
}

func withJobs(cmd *cobra.Command) *cobra.Command {
	cmd.Flags().IntP("jobs", "j", runtime.GOMAXPROCS(0), "how many seeds to run in parallel")
	cmd.Flags().Lookup("jobs").DefValue = "one per processor"
	return cmd
}

func jobs(cmd *cobra.Command) (int, error) {
	n, _ := cmd.Flags().GetInt("jobs")
	if n < 1 || n > mostJobs {
		return 0, fmt.Errorf("-j %d: want 1 to %d parallel runs", n, mostJobs)
	}
	return n, nil
}
