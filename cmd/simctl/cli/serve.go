//go:build !js

package cli

import (
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"os"
	"os/signal"
	"runtime"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/loopback"
	"distsim/cmd/simctl/internal/served"
	"distsim/cmd/simctl/internal/site"
	"distsim/cmd/simctl/internal/site/engine"
	"distsim/internal/child"
)

type serveFlags struct {
	pickFlags
	lessons      []string
	port         int
	open, worker bool
}

func (a *app) serve() *cobra.Command {
	f := &serveFlags{}
	cmd := &cobra.Command{
		Use:   "serve [FILE | SCENARIO | --test PACKAGE.TEST]",
		Short: "Open the lessons, a plan or your test in a browser",
		Long: `Serve the lessons and scenarios on localhost, until Ctrl-C. In the browser you can take
the lessons and change any run: drop a message, move a fault, set a parameter. The browser
keeps your progress for each port. The address has a random token, which keeps other
users of this machine out.

These simulations run in this program, so it needs neither sources nor the go command.
'simctl site' writes the same pages for a web server.

With a plan, a scenario or --test, serve only that system, and open the run that 'simctl
replay' would print. After you edit a go test's code, "Rebuild and compare" runs the same
plan, with your moves, on the new code beside the old.

Exit status: 2 usage error, 130 interrupted.`,
		Example: `  simctl serve
  simctl serve testdata/sim/TestRegister/seed-8-small.yaml
  simctl serve --test ./store.TestRegister --seed 8
  simctl serve --lesson mine.md --port 9000`,
		Args: f.checkArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if f.worker {
				a.answerServer(args)
				return nil
			}
			return a.serveSite(cmd, args, f)
		},
	}
	f.pickFlags.add(cmd, "open")
	cmd.Flags().StringArrayVar(&f.lessons, "lesson", nil, lessonFlag)
	cmd.Flags().IntVar(&f.port, "port", 8347, "listen on this `PORT`; 0: any free one")
	cmd.Flags().BoolVar(&f.open, "open", true, "start a browser, if this is a terminal")
	cmd.Flags().BoolVar(&f.worker, "worker", false, "be a child process of the server")
	cmd.Flags().Lookup("worker").Hidden = true
	return cmd
}

func (f *serveFlags) checkArgs(cmd *cobra.Command, args []string) error {
	if len(args) > 0 || cmd.Flags().Changed("test") {
		if len(f.lessons) > 0 {
			return errors.New("--lesson cannot be combined with a plan, a scenario or --test")
		}
		return subjectArgs("plan file or scenario", &f.test)(cmd, args)
	}
	for _, name := range []string{"seed", "set", "shape"} {
		if cmd.Flags().Changed(name) {
			return fmt.Errorf("--%s needs a scenario or --test", name)
		}
	}
	return nil
}

// An offer is what the server has.
type offer struct {
	title      string
	files      map[string][]byte
	workerArgs []string
}

func (a *app) serveSite(cmd *cobra.Command, args []string, f *serveFlags) error {
	ctx := cmd.Context()
	listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", f.port))
	if err != nil {
		return fmt.Errorf("%w; choose another with --port", err)
	}
	defer listener.Close()
	var o *offer
	if len(args) > 0 || f.test != "" {
		o, err = a.offerRun(cmd, args, &f.pickFlags)
	} else {
		o, err = a.offerLessons(f.lessons)
	}
	if err != nil {
		return err
	}
	self, err := os.Executable()
	if err != nil {
		return fmt.Errorf("cannot find this program's executable, which runs the simulations: %w", err)
	}
	workers := loopback.NewWorkers(func() *child.Cmd {
		cmd := child.Command(ctx, "", self, append([]string{"serve", "--worker"}, o.workerArgs...)...)
		cmd.OwnTemp = len(o.workerArgs) > 0
		cmd.Stderr = os.Stderr
		return cmd
	})
	defer workers.Close()
	for _, s := range a.env.Known {
		workers.NoteHangLimit(s.Hang)
	}
	token := rand.Text()
	address := fmt.Sprintf("http://%v/%s/", listener.Addr(), token)
	if _, err := fmt.Fprintf(prompt{a.out, a.out}, "%s has %s; Ctrl-C stops it\n", address, o.title); err != nil {
		return err
	}
	if f.open && a.term.width > 0 {
		go openBrowser(address)
	}
	return loopback.Serve(ctx, listener, token, o.files, workers)
}

func (a *app) offerLessons(own []string) (*offer, error) {
	lessons, err := siteLessons(a.env.Known, own)
	if err != nil {
		return nil, err
	}
	files, err := servedFiles(site.Content{Lessons: lessons, Sections: siteSections(a.env.Known)})
	return &offer{title: "the lessons and scenarios", files: files}, err
}

// offerRun builds the system that the command line names, and leaves it in a folder for the workers.
func (a *app) offerRun(cmd *cobra.Command, args []string, f *pickFlags) (*offer, error) {
	dir, err := child.TempDir()
	if err != nil {
		return nil, err
	}
	folder := served.Folder(dir)
	f.kept = folder.Build(1)
	plan, err := a.picked(cmd, args, f)
	if err != nil {
		return nil, err
	}
	defer a.env.Close()
	files, err := servedFiles(site.Content{})
	if err != nil {
		return nil, err
	}
	files["site.json"], err = folder.Prepare(plan)
	return &offer{title: plan.Name, files: files, workerArgs: []string{dir}}, err
}

// servedFiles are the files of a site, by name, without a compiled simulator.
func servedFiles(content site.Content) (map[string][]byte, error) {
	files, err := site.Files(content, nil)
	byName := map[string][]byte{}
	for _, f := range files {
		byName[f.Name] = f.Data
	}
	return byName, err
}

// answerServer runs the engine for the parent process, until that ends. An argument is the folder of offerRun.
func (a *app) answerServer(args []string) {
	signal.Ignore(os.Interrupt) // on Windows, Ctrl-C reaches the parent too, which reports it
	answers := os.Stdout
	os.Stdout = os.Stderr // keeps a scenario's debug output out of the answers
	loopback.Work(os.Stdin, answers, func(progress func(done, of int)) func([]byte) []byte {
		if len(args) > 0 {
			return served.NewWorker(a.ctx, &a.env, served.Folder(args[0])).Answer
		}
		return (&engine.Engine{Scenarios: a.env.Known, Progress: progress}).Answer
	})
}

// openBrowser may fail in silence: the address has been printed.
func openBrowser(address string) {
	switch runtime.GOOS {
	case "darwin":
		_ = child.Detached("open", address)
	case "windows":
		_ = child.Detached("rundll32", "url.dll,FileProtocolHandler", address)
	default:
		_ = child.Detached("xdg-open", address)
	}
}
