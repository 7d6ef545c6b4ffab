package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"distsim/internal/files"
	"distsim/internal/hunt/engine"
	"distsim/internal/sources"
	"distsim/internal/text/shell"
	"distsim/internal/zoo"
)

const maxBases, blackBoxBases = 100, 11

// zooFlags are what a user says about a visit to the zoo.
type zooFlags struct {
	root     string
	main     string
	bases    int
	cpu      time.Duration
	out      string
	build    string
	all      bool
	list     bool // neither names nor --all
	json     bool
	blackBox bool
	within   uint64
}

func (a *app) zoo() *cobra.Command {
	f := &zooFlags{}
	cmd := &cobra.Command{
		Use:   "zoo [NAME|NUMBER|FILE]...",
		Short: "Reintroduce a published bug and hunt for it",
		Long: `Known bugs are kept as patches to the correct code, in ` + zoo.Dir + `. Most were reported
in real code; the others come from the literature or are close to a report. Without
names, zoo lists them; --all hunts them all.

Each patch is applied in a build overlay, so the sources do not change. The patched simctl
hunts from several base seeds (1, 1000001, 2000001 and so on) until the first unexpected
violation or until --cpu is used up. As a control, the same seeds, and at least 500 in
all, must pass without the patch. A patch that no longer applies is an error.

--black-box hunts as 'simctl hunt --black-box' does: without invariants and scripted
faults, and with randomized configurations. Any violation counts. It reports the median
number of seeds to the first failure, so more than half of the hunts must find the bug.
A hunt stops once it cannot change the median. A bug whose patch has the header
InvariantOnly is reported as such, and not hunted.

Except for the list, this needs the go command and the sources. It looks for them in --root,
in the current module or its dependencies, and where this simctl was built.

Exit status: 0 every bug was found from every base seed (with --black-box: from most)
and the controls pass, 1 otherwise, 2 usage error, 130 interrupted.`,
		Example: `  simctl zoo                          list the bugs
  simctl zoo 24 late-prepare          two of them
  simctl zoo --all --out found        all, with the plans that found them
  simctl zoo --black-box 3 9          median seeds without invariants
  simctl zoo ./mine.patch --bases 1   a patch that you are writing
  simctl zoo 24 --build /tmp/buggy    a simctl with the bug, to hunt it yourself`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if f.blackBox && !cmd.Flags().Changed("bases") {
				f.bases = blackBoxBases
			}
			f.list = len(args) == 0 && !f.all
			if err := f.check(cmd, args); err != nil {
				return err
			}
			return a.visitZoo(cmd.Context(), args, f)
		},
	}
	cmd.Flags().StringVar(&f.root, "root", "", "a `DIR` in the checkout to patch (default: the current directory)")
	cmd.Flags().StringVar(&f.main, "main", "./cmd/simctl", "the `PACKAGE` of the simctl to build, in the module")
	cmd.Flags().IntVar(&f.bases, "bases", 5, "how many base seeds to hunt each bug from")
	cmd.Flags().Lookup("bases").DefValue = "5; with --black-box 11"
	cmd.Flags().BoolVar(&f.blackBox, "black-box", false, "hunt without invariants and scripted faults, and report medians")
	cmd.Flags().Uint64Var(&f.within, "within", 0, "with --black-box: only check that each median is at most `N` seeds")
	cmd.Flags().DurationVar(&f.cpu, "cpu", time.Minute, "the CPU time limit for the hunt from one base seed")
	cmd.Flags().StringVarP(&f.out, "out", "o", "", "write the plans that found the bugs into this `DIR`, named NAME-SEED.yaml")
	cmd.Flags().StringVar(&f.build, "build", "", "only build a simctl that has the bug, and write it to `FILE`")
	cmd.Flags().BoolVar(&f.all, "all", false, "hunt all bugs")
	cmd.Flags().BoolVar(&f.json, "json", false, "print one JSON document")
	return cmd
}

func (f *zooFlags) check(cmd *cobra.Command, args []string) error {
	switch {
	case f.bases < 1 || f.bases > maxBases:
		return fmt.Errorf("--bases %d: want 1 to %d base seeds", f.bases, maxBases)
	case f.cpu <= 0:
		return fmt.Errorf("--cpu %v: want a positive duration, such as 60s", f.cpu)
	case f.within > 0 && !f.blackBox:
		return errors.New("--within limits the median of black-box hunts; add --black-box")
	case f.blackBox && f.build != "":
		return errors.New("--black-box applies to hunts; omit it with --build")
	case f.build == standardOutput:
		return errors.New("--build: want a file, such as ./buggy")
	case f.all && len(args) > 0:
		return errors.New("--all hunts every bug; omit it, or the names")
	case f.list && slices.ContainsFunc([]string{"bases", "black-box", "cpu", "out", "build"}, cmd.Flags().Changed):
		return errors.New("without names, zoo only lists the bugs; name some, or add --all")
	case f.main == "":
		return errors.New("--main: want a package, such as ./cmd/simctl")
	}
	return nil
}

// visitZoo is the command.
func (a *app) visitZoo(ctx context.Context, args []string, f *zooFlags) error {
	root, err := zooRoot(ctx, args, f)
	if err != nil {
		return err
	}
	patches, err := a.bugs(root, args)
	if err != nil {
		return err
	}
	if f.list {
		return a.listZoo(patches, f.json)
	}
	if root, err = sources.Patchable(ctx, root); err != nil {
		return err
	}
	if f.build != "" {
		return a.buildBug(ctx, root, patches, f)
	}
	return a.huntBugs(ctx, root, patches, f)
}

// zooRoot is the module to patch: the user's if it has a zoo or only patch files are named, otherwise
// distsim. It is "" for a list of this program's own catalogue.
func zooRoot(ctx context.Context, args []string, f *zooFlags) (string, error) {
	root, err := zoo.Root(ctx, f.root)
	onlyFiles := len(args) > 0 && !slices.ContainsFunc(args, func(name string) bool { return filepath.Ext(name) != zoo.Extension })
	switch {
	case err == nil && (zoo.Has(root) || onlyFiles):
		return root, nil
	case f.list && f.root == "":
		return "", nil
	}
	m, err := distsimSources(ctx, f.root)
	return m.Dir, err
}

// huntBugs hunts each bug, and prints the report.
func (a *app) huntBugs(ctx context.Context, root string, patches []*zoo.Patch, f *zooFlags) error {
	if err := checkDir("--out", f.out); err != nil {
		return err
	}
	a.signals.graceful.Store(true)
	v := &zoo.Visit{Root: root, Main: f.main, Patches: patches, Bases: f.bases, CPU: f.cpu, Out: f.out, BlackBox: f.blackBox, Within: f.within,
		Progress: func(format string, args ...any) { fmt.Fprintf(a.err, "zoo: "+format+"\n", args...) }}
	rep, err := v.Run(ctx)
	if err != nil {
		return err
	}
	show := a.showZoo
	if f.blackBox {
		show = a.showMedians
	}
	return a.conclude("zoo", verdict{exit: rep.Exit(), reason: bugsFound(rep)}, f.json, rep, func() { show(rep) })
}

// buildBug makes a simctl with one bug, and says how to hunt it.
func (a *app) buildBug(ctx context.Context, root string, patches []*zoo.Patch, f *zooFlags) error {
	if len(patches) != 1 {
		return fmt.Errorf("--build makes a simctl with one bug, but %d were selected; name one, such as %s", len(patches), patches[0].Name)
	}
	p := patches[0]
	if runtime.GOOS == "windows" && filepath.Ext(f.build) == "" {
		f.build += ".exe"
	}
	to, err := filepath.Abs(f.build)
	if err != nil {
		return in("--build", err)
	}
	built := files.Kind{Name: "a simctl that zoo --build has made", Is: func([]byte) bool { return zoo.IsBuild(to) }}
	if _, err := files.Open(f.build, built); err != nil {
		return in("--build", err)
	}
	if err := p.Build(ctx, root, f.main, to); err != nil {
		return err
	}
	a.out.printf("%s has the bug: %s\n", printable(f.build), printable(p.Shows))
	a.out.printf("hunt it: %s\n", pastable(strings.Join(slices.Concat([]string{shell.Word(files.Arg(f.build)), "hunt"}, p.Hunt()), " ")))
	return nil
}

// bugs are those that were asked for, in that order, each once; without names, all.
func (a *app) bugs(root string, asked []string) ([]*zoo.Patch, error) {
	if len(asked) == 0 {
		return a.allBugs(root)
	}
	var chosen []*zoo.Patch
	for _, name := range asked {
		more, err := a.bug(root, name)
		if err != nil {
			return nil, err
		}
		for _, p := range more {
			if !slices.ContainsFunc(chosen, func(q *zoo.Patch) bool { return q.Name == p.Name }) {
				chosen = append(chosen, p)
			}
		}
	}
	return chosen, nil
}

// allBugs are the patches of the module, named from where the user is; without a module,
// those that were there when this program was built.
func (a *app) allBugs(root string) ([]*zoo.Patch, error) {
	if root == "" {
		return zoo.Catalogue(a.env.Known)
	}
	dir := filepath.Join(root, filepath.FromSlash(zoo.Dir))
	if here, err := os.Getwd(); err == nil {
		if near, err := filepath.Rel(here, dir); err == nil {
			dir = near
		}
	}
	return zoo.ReadDir(dir, a.env.Known)
}

// bug is the patch of a file, or those of a name or number.
func (a *app) bug(root, name string) ([]*zoo.Patch, error) {
	if filepath.Ext(name) == zoo.Extension {
		p, err := zoo.Read(name, a.env.Known)
		return []*zoo.Patch{p}, err
	}
	all, err := a.allBugs(root)
	if err != nil {
		return nil, err
	}
	var found []*zoo.Patch
	var names []string
	for _, p := range all {
		if p.Is(name) {
			found = append(found, p)
		}
		names = append(names, p.Short())
	}
	if found == nil {
		return nil, fmt.Errorf("the zoo has no %q%s; 'simctl zoo' lists the bugs", name, engine.Suggest(name, names))
	}
	return found, nil
}

// distsimSources looks in --root if it is given, otherwise here and then where this program was built.
func distsimSources(ctx context.Context, root string) (sources.Module, error) {
	if root != "" {
		return sources.Distsim(ctx, root)
	}
	return sources.Distsim(ctx, append([]string{""}, sources.BuildFolder()...)...)
}
