//go:build !js

package cli

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/try"
	"distsim/internal/doubt"
	"distsim/internal/files"
	"distsim/internal/resources/hanglimit"
)

const tryHelp = `Run a Linux program as the only node of a world, twice, to see whether it works in the
simulator. Print its log, how it ended, the system calls that are not simulated, and whether
the second run was the same. It passes if it repeats, and is still running or has exited with
status 0.

The node is that of guest.Native: its clock, disk and network are simulated, it starts in /,
and it has no input. It can read the system's programs and libraries, its own installation,
a script's folder, and each --mount. A relative path appears below /opt/guest. In arguments,
variables and files, {node}, {n} and {ip} stand for n1, 1 and 10.0.0.1. A backslash escapes
one: \{n} gives {n}.

It needs linux/amd64 and permission to use ptrace. It is not a sandbox for hostile code.

Exit status: 0 PASS, 1 FAIL, 2 usage error or unsupported machine, 130 interrupted.`

type tryFlags struct {
	try.Command
	files []string
	json  bool
}

func (a *app) try() *cobra.Command {
	f := new(tryFlags)
	cmd := &cobra.Command{
		Use:   "try [flags] -- COMMAND [ARGUMENT...]",
		Short: "Check that a Linux program runs and repeats in the simulator",
		Long:  tryHelp,
		Example: `  simctl try -- redis-server --appendonly yes
  simctl try --env PORT=8080 --duration 1m -- ./server.py
  simctl try --mount app.jar --file /etc/app.conf=test.conf -- java -jar /opt/guest/app.jar`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := cmp.Or(f.check(args), f.readFiles()); err != nil {
				return err
			}
			f.Program.Path, f.Args = args[0], args[1:]
			r, err := f.Run(cmd.Context())
			if err != nil {
				return err
			}
			return a.showTried(r, f.json)
		},
	}
	flags := cmd.Flags()
	flags.SetInterspersed(false)
	flags.StringArrayVar(&f.Program.Mounts, "mount", nil, "let the program read this real `PATH`; repeat for more")
	flags.StringArrayVar(&f.Program.Env, "env", nil, "give the program a variable, as `NAME=VALUE`; repeat for more")
	flags.StringArrayVar(&f.files, "file", nil, "copy a real file to the node's disk, as `PATH=FILE`; repeat for more")
	flags.DurationVar(&f.Duration, "duration", 5*time.Second, "stop after this much virtual time")
	flags.Uint64Var(&f.Seed, "seed", 1, "the seed of both runs")
	flags.BoolVar(&f.json, "json", false, "print one JSON document")
	acceptFlag(cmd, &f.Accepted)
	return cmd
}

func (f *tryFlags) check(args []string) error {
	if len(args) == 0 {
		return errors.New("the command is missing; put it after --, as in 'try -- redis-server --port 7000'")
	}
	if f.Duration <= 0 || f.Duration > 1000*time.Hour {
		return fmt.Errorf("--duration %v: want a positive duration of at most 1000h, such as 30s", f.Duration)
	}
	for _, v := range f.Program.Env {
		if strings.Index(v, "=") < 1 {
			return fmt.Errorf("--env %q: want NAME=VALUE", v)
		}
	}
	return nil
}

func (f *tryFlags) readFiles() error {
	f.Program.Files = map[string]string{}
	for _, pair := range f.files {
		name, real, _ := strings.Cut(pair, "=")
		if name = path.Clean(name); !path.IsAbs(name) || name == "/" || real == "" {
			return fmt.Errorf("--file %q: want an absolute path in the node and a real file, as in /etc/app.conf=test.conf", pair)
		}
		content, err := files.Read(real, 64<<20)
		if err != nil {
			return in("--file", err)
		}
		f.Program.Files[name] = string(content)
	}
	return nil
}

// showTried puts the verdict last, as a log can be long.
func (a *app) showTried(r *try.Report, asJSON bool) error {
	verdict, repeats := r.Doubts.Class(), "yes, a second run has the same log and trace hash"
	if !r.Repeats || !r.Passed && verdict == doubt.Scope {
		verdict = doubt.Bug
	}
	if hanglimit.Reached(r.End, r.Detail) {
		verdict = doubt.Mistake
		a.env.Notef("note: %s", hanglimit.Remedy)
	}
	exit := verdict.Exit()
	if asJSON {
		return cmp.Or(a.out.json(r), status(exit))
	}
	for _, line := range r.Log {
		a.out.printf("%8.3fs  %s\n", time.Duration(line.At).Seconds(), printable(strings.ReplaceAll(line.Text, "\t", "    ")))
	}
	if len(r.Log) > 0 {
		a.out.printf("\n")
	}
	a.out.printf("%s at %.3fs: %s\n", verdict, time.Duration(r.At).Seconds(), printable(r.Detail))
	for line := range strings.Lines(strings.ReplaceAll(r.Stack, "\t", "    ")) {
		a.out.printf("  %s\n", printable(strings.TrimSuffix(line, "\n")))
	}
	if !r.Repeats {
		repeats = "NO, a second run differs: " + printable(r.Divergence)
	}
	a.out.printf("repeats     %s\nunsupported %s\n", repeats, cmp.Or(printable(strings.Join(r.Unsupported, ", ")), "no system calls"))
	a.showDoubts(r.Doubts)
	return status(exit)
}
