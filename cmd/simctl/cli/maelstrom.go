//go:build !js

package cli

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"distsim/cmd/simctl/internal/maelstrom"
	"distsim/cmd/simctl/internal/maelstrom/program"
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/files"
	"distsim/internal/hunt/engine"
	"distsim/internal/text/shell"
	"distsim/scenarios"
)

const maelstromHelp = `Test a program that speaks Maelstrom's protocol, such as a solution of Gossip Glomers, with
Maelstrom's own flags. Time is virtual, and the seed decides the order of threads, so every
failure can be replayed. It tries seeds for ten seconds, and at least one. A failure is shrunk
and explained; replay, fixed and explain take its plan.

--bin is one of:
  Go            a main package's folder or file, or an executable whose sources are still there
  Python        a .py file, run by your python3
  JavaScript    a .js file, run by your node
  Rust, C       a dynamically linked executable; this needs a C compiler
  a wrapper     a shell script that ends by starting one of these
  any other     executable, script or .jar; it is traced, which needs linux/amd64 and ptrace
Go, Rust and C need Linux. Only Go programs and traced ones have simulated files and sockets;
--native traces any executable or script. THE OTHERS ARE NOT SANDBOXED: they can do all that
you can. Arguments after -- go to the program.

Properties whose names begin with extra/ are checks that Maelstrom lacks. They are reported
separately, and count for the verdict only with --strict.

--keep-going, --known, --plans, --resume and --shard work as in 'simctl hunt'.

Exit status: 0 PASS, 1 FAIL, 2 usage or build error, 3 inconclusive, 130 interrupted.`

// maelstromFlags are what a user says beside the parameters of the scenario.
type maelstromFlags struct {
	hunt       huntFlags
	count      uint64
	strict     bool
	noExplain  bool
	env, nodes []string
	nodesFile  string

	logStderr, logSends, logReceipts bool
}

// maelstromUnits are those of the flags that Maelstrom takes as plain numbers.
var maelstromUnits = map[string]time.Duration{"time-limit": time.Second, "nemesis-interval": time.Second, "latency": time.Millisecond}

func (a *app) maelstrom() *cobra.Command {
	f := &maelstromFlags{hunt: huntFlags{seeds: seedRange{from: 1, to: math.MaxUint64, open: true}, workers: defaultWorkers(), limit: 10 * time.Second, shape: defaultShape}}
	test := &cobra.Command{
		Use:   "test -w WORKLOAD --bin PROGRAM [-- ARGUMENT...]",
		Short: "Run a workload against a program, with many seeds",
		Long:  maelstromHelp,
		Example: `  simctl maelstrom test -w echo --bin ./echo --node-count 1 --time-limit 10
  simctl maelstrom test -w broadcast --bin gossip.py --node-count 5 --time-limit 20 --rate 10 --nemesis partition
  simctl maelstrom test -w kafka --bin target/debug/log --node-count 2 --concurrency 2n --seeds 1-200`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := f.check(a, cmd); err != nil {
				return err
			}
			params, err := a.maelstromParams(cmd.Flags(), f, args)
			if err != nil {
				return err
			}
			return a.testMaelstrom(cmd.Context(), params, f)
		},
	}
	addMaelstromParams(test.Flags())
	f.hunt.addSweep(a, test)
	f.hunt.addResults(test)
	f.add(test.Flags())
	parent := &cobra.Command{
		Use: "maelstrom", Short: "Test a Maelstrom program, such as a solution of Gossip Glomers",
		Long:    "Test a program that was written for Maelstrom. As there, the command is 'maelstrom test'; its help lists the flags.",
		Example: "  simctl maelstrom test -w echo --bin ./echo --node-count 1 --time-limit 10",
		Args:    cobra.ArbitraryArgs, FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
		RunE: func(*cobra.Command, []string) error {
			return fmt.Errorf("maelstrom has one command, test; see '%s maelstrom test --help'", a.env.Program)
		},
	}
	parent.AddCommand(test)
	return parent
}

// addMaelstromParams adds a flag for each parameter that a user chooses.
func addMaelstromParams(flags *pflag.FlagSet) {
	for _, p := range maelstrom.Params() {
		help := p.Help
		if len(p.Words) > 0 {
			help += ": " + strings.Join(p.Words, ", ")
		}
		if unit, ok := maelstromUnits[p.Name]; ok {
			d, _ := time.ParseDuration(p.Default)
			p.Default = strconv.Itoa(int(d / unit))
		}
		switch p.Name {
		case "args", "runtime", "hash", "clients-version", "env", "secrets", "dir", "interpreter", "build":
		case "lockstep", "native":
			flags.Bool(p.Name, false, help)
		case "workload":
			flags.StringP(p.Name, "w", p.Default, help)
		default:
			flags.String(p.Name, p.Default, help)
		}
	}
}

func (f *maelstromFlags) add(flags *pflag.FlagSet) {
	flags.StringArrayVar(&f.env, "env", nil, "give the program a variable: plans record `NAME=VALUE`, and NAME passes on a secret of your shell; repeat for more")
	flags.StringArrayVarP(&f.nodes, "node", "n", nil, "the `name` of a node; repeat for more")
	flags.StringVar(&f.nodesFile, "nodes-file", "", "a `file` with the name of a node on each line")
	flags.BoolVar(&f.logStderr, "log-stderr", false, "print what the nodes log in the first seed, or in the one that fails")
	flags.BoolVar(&f.logSends, "log-net-send", false, "print each message that is sent, in the same run as --log-stderr")
	flags.BoolVar(&f.logReceipts, "log-net-recv", false, "print each message that arrives, in the same run as --log-stderr")
	flags.Uint64Var(&f.count, "test-count", 0, "run seeds 1 to `N`")
	flags.BoolVar(&f.strict, "strict", false, "also fail if a check fails that Maelstrom lacks")
	flags.BoolVar(&f.noExplain, "no-explain", false, "report a failure without shrinking and explaining it")
	flags.Lookup("seeds").DefValue = "from 1 on"
	flags.Lookup("for").Usage = "start no seed after this much real time; no limit with --seeds, --test-count or --cpu-time"
	flags.Lookup("out").Usage = "write plans and HTML reports into this `DIR`"
	flags.Lookup("json").Usage += ", without explanations"
}

func (f *maelstromFlags) check(a *app, cmd *cobra.Command) error {
	if err := f.hunt.check(a, cmd); err != nil {
		return err
	}
	changed, chosen := cmd.Flags().Changed, f.hunt.chosen
	switch {
	case !changed("bin"):
		return errors.New("--bin is missing: name the program to test, as in --bin ./solution")
	case changed("test-count") && (f.count == 0 || chosen):
		return errors.New("--test-count: want a positive number, and no --seeds beside it")
	case changed("test-count"):
		f.hunt.seeds = seedRange{from: 1, to: f.count}
	}
	if (chosen || changed("test-count") || changed("cpu-time")) && !changed("for") {
		f.hunt.limit = 0
	}
	return cmp.Or(f.hunt.checkDirs(), f.hunt.keepToShard())
}

// maelstromParams turns the flags into the parameters of a plan. It checks them, and then builds the program.
func (a *app) maelstromParams(flags *pflag.FlagSet, f *maelstromFlags, args []string) ([]scenarios.Value, error) {
	if err := f.nameNodes(flags); err != nil {
		return nil, err
	}
	var values []scenarios.Value
	for _, p := range maelstrom.Params() {
		if flags.Changed(p.Name) && p.Name != "bin" && p.Name != "env" && p.Name != "native" {
			values = append(values, scenarios.Value{Name: p.Name, Text: withUnit(p.Name, flags.Lookup(p.Name).Value.String())})
		}
	}
	if wrong, ok := errors.AsType[*engine.ParamError](maelstrom.Check(values)); ok {
		return nil, fmt.Errorf("--%s %s: want %s", wrong.Name, flags.Lookup(wrong.Name).Value, wrong.Want)
	}
	env, err := f.variables()
	if err != nil {
		return nil, err
	}
	bin := flags.Lookup("bin").Value.String()
	on := func(flag string) bool { return flags.Lookup(flag).Value.String() == "true" }
	p, args, err := program.OpenBin(program.Spec{Path: bin, Lockstep: on("lockstep"), Native: on("native"), Env: env}, args)
	if errors.Is(err, program.ErrGoNeedsLinux) {
		return nil, fmt.Errorf("--bin %s: %w. Run it in a container, from a folder that holds distsim and your program:\n%s", bin, err, containerCommand(os.Args[1:], bin))
	} else if err != nil {
		return nil, in("--bin "+bin, err)
	}
	for _, name := range p.NamedVariables() {
		a.env.Notef("note: the program names the variable %s, which may be a secret; only --env %[1]s masks it in reports, and gives it to a Go or traced program", name)
	}
	a.env.Invoked = askForSecrets(f.env) + a.env.Invoked
	if p.Outside() != "" {
		a.env.Invoked = subject.BinEnv + "=" + shell.Word(p.Path) + " " + a.env.Invoked
	}
	return append(append(values, maelstrom.Record(p)...), scenarios.Value{Name: "args", Text: maelstrom.Array(args)}), nil
}

// nameNodes gathers the flags that name nodes in --nodes and --node-count. As in Maelstrom, --node-count replaces --nodes.
func (f *maelstromFlags) nameNodes(flags *pflag.FlagSet) error {
	if !flags.Changed("nodes") && !flags.Changed("nodes-file") && !flags.Changed("node") {
		return nil
	}
	var text []byte
	if flags.Changed("nodes-file") {
		var err error
		if text, err = files.Read(f.nodesFile, 1<<20); err != nil {
			return in("--nodes-file", err)
		}
	}
	all := strings.Fields(string(text))
	if count := flags.Lookup("node-count"); count.Changed {
		n, err := strconv.Atoi(count.Value.String())
		if err != nil || n < 1 || n > maelstrom.MostNodes {
			return fmt.Errorf("--node-count %s: want 1 to %d", count.Value, maelstrom.MostNodes)
		}
		for i := range n {
			all = append(all, fmt.Sprint("n", i))
		}
	} else {
		all = append(all, strings.Fields(strings.ReplaceAll(flags.Lookup("nodes").Value.String(), ",", " "))...)
	}
	if all = append(all, f.nodes...); len(all) < 1 || len(all) > maelstrom.MostNodes {
		return fmt.Errorf("--nodes, --node and --nodes-file name %d nodes; want 1 to %d", len(all), maelstrom.MostNodes)
	}
	return errors.Join(flags.Set("nodes", strings.Join(all, ",")), flags.Set("node-count", strconv.Itoa(len(all))))
}

// variables are those of --env, as program.Spec has them.
func (f *maelstromFlags) variables() (env []string, err error) {
	for _, entry := range f.env {
		if err := program.CheckEnv(entry); err != nil {
			return nil, in("--env", err)
		}
		name, secret, err := secretVariable(strings.TrimPrefix(entry, "$"))
		if err != nil {
			return nil, err
		}
		if _, value, typed := strings.Cut(entry, "="); secret && typed {
			if err := os.Setenv(name, value); err != nil { // a Spec takes its secrets from there
				return nil, in("--env "+name, err)
			}
		}
		if secret {
			entry = program.Secret(name)
		}
		env = append(env, entry)
	}
	return env, nil
}

// withUnit makes a duration of a number of seconds or milliseconds.
func withUnit(flag, text string) string {
	if n, err := strconv.ParseFloat(text, 64); err == nil && maelstromUnits[flag] > 0 && n >= 0 && n < 1e9 {
		return time.Duration(n * float64(maelstromUnits[flag])).String()
	}
	return text
}

// containerCommand is a command line under Docker. An executable for this machine is of no use there.
func containerCommand(args []string, bin string) string {
	const sources = "./FOLDER-OF-YOUR-PROGRAM"
	words := slices.Clone(args)
	if info, err := os.Stat(bin); err != nil || !info.IsDir() && filepath.Ext(bin) != ".go" || !filepath.IsLocal(bin) {
		if i := slices.Index(words, "--bin="+bin); i >= 0 {
			words[i] = "--bin=" + sources
		} else if i := slices.Index(words, "--bin"); i >= 0 {
			words[i+1] = sources
		}
	}
	line := `docker run --rm -v "$PWD":/src -v distsim-cache:/root/.cache -w /src golang:1.27 sh -c 'go build -C distsim -buildvcs=false -o /bin/simctl ./cmd/simctl && exec simctl "$@"' -`
	return line + " " + shell.Join(words...)
}
