//go:build !js

package cli

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/signal"
	"runtime"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/loopback"
	"distsim/cmd/simctl/site"
	"distsim/cmd/simctl/site/engine"
	"distsim/internal/child"
)

func (a *app) serve() *cobra.Command {
	var own []string
	var port uint16
	var open, worker bool
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Open the lessons and scenarios in a browser",
		Long: `Serve the lessons and scenarios on localhost, until Ctrl-C. In the browser you can take
the lessons and change any run: drop a message, move a fault, set a parameter. The browser
keeps your progress for each port.

The simulations run in this program, so it needs neither sources nor the go command.
'simctl site' writes the same pages for a web server.

Exit status: 2 usage error, 130 interrupted.`,
		Example: `  simctl serve
  simctl serve --lesson mine.md --port 9000`,
		Args: maximumArgs(0),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if worker {
				a.answerServer()
				return nil
			}
			return a.serveSite(cmd.Context(), own, port, open && a.term.width > 0)
		},
	}
	cmd.Flags().StringArrayVar(&own, "lesson", nil, lessonFlag)
	cmd.Flags().Uint16Var(&port, "port", 8347, "listen on this `PORT`; 0: any free one")
	cmd.Flags().BoolVar(&open, "open", true, "start a browser, if this is a terminal")
	cmd.Flags().BoolVar(&worker, "worker", false, "be a child process of the server")
	cmd.Flags().Lookup("worker").Hidden = true
	return cmd
}

func (a *app) serveSite(ctx context.Context, own []string, port uint16, open bool) error {
	listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port))
	if err != nil {
		return fmt.Errorf("%w; choose another with --port", err)
	}
	defer listener.Close()
	files, err := a.servedFiles(own)
	if err != nil {
		return err
	}
	self, err := os.Executable()
	if err != nil {
		return fmt.Errorf("cannot find this program's executable, which runs the simulations: %w", err)
	}
	workers := loopback.NewWorkers(func() *child.Cmd {
		cmd := child.Command(ctx, "", self, "serve", "--worker")
		cmd.Stderr = os.Stderr
		return cmd
	})
	defer workers.Close()
	for _, s := range a.env.Known {
		workers.NoteHangLimit(s.Hang)
	}
	address := fmt.Sprintf("http://%v/", listener.Addr())
	if _, err := fmt.Fprintf(prompt{a.out, a.out}, "%s has the lessons and scenarios; Ctrl-C stops it\n", address); err != nil {
		return err
	}
	if open {
		go openBrowser(address)
	}
	return loopback.Serve(ctx, listener, files, workers)
}

// servedFiles are the files of the site, by name, without a compiled simulator.
func (a *app) servedFiles(own []string) (map[string][]byte, error) {
	lessons, err := siteLessons(a.env.Known, own)
	if err != nil {
		return nil, err
	}
	files, err := site.Files(site.Content{Lessons: lessons, Sections: siteSections(a.env.Known)}, nil)
	byName := map[string][]byte{}
	for _, f := range files {
		byName[f.Name] = f.Data
	}
	return byName, err
}

// answerServer runs the engine for the parent process, until that ends.
func (a *app) answerServer() {
	signal.Ignore(os.Interrupt) // on Windows, Ctrl-C reaches the parent too, which reports it
	answers := os.Stdout
	os.Stdout = os.Stderr // keeps a scenario's debug output out of the answers
	loopback.Work(os.Stdin, answers, func(progress func(done, of int)) func([]byte) []byte {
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
