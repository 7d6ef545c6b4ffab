// Command explaineval measures how often an explanation points at a faulty step. It runs on Unix, in a
// checkout:
//
//	go run ./.ci/explaineval -cache /tmp/explained
//
// For each bug of the zoo, the fixtures and testdata/heldout, and for three base seeds, it hunts, shrinks,
// and explains the failure. Package oracle says which steps are faulty; the
// explainer does not see that. One build contains all bugs (package variants).
//
// The cache keeps the shrunk plans and their faulty steps. A plan is used for as long as it fails, so
// empty the cache after a change to hunting or shrinking. Apart from CPU times, the output is deterministic.
//
// # Tuning
//
// A step is faulty if it has another result when the bug is switched off in that step alone. Tune the ranking only on the
// zoo and the fixtures, never on testdata/heldout.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"

	"golang.org/x/sync/errgroup"

	"distsim/.ci/explaineval/score"
	"distsim/internal/child"
	"distsim/internal/zoo"
)

const baseStride = 1_000_000 // between the first seeds of a bug's hunts

var allSets = []string{"zoo", "fixtures", "heldout"}

type options struct {
	cache, sets, bugs string
	seeds, jobs       int

	explain, cached, verbose bool
}

func main() {
	var o options
	flag.StringVar(&o.cache, "cache", "", "keep shrunk plans and faulty steps in this `directory`")
	flag.StringVar(&o.sets, "sets", strings.Join(allSets, ","), "the sets of bugs")
	flag.StringVar(&o.bugs, "bugs", "", "only these bugs, by name or number, such as 5,32,TagReused")
	flag.IntVar(&o.seeds, "seeds", 3, "hunts of each bug")
	flag.IntVar(&o.jobs, "j", runtime.GOMAXPROCS(0), "parallel workers")
	flag.BoolVar(&o.explain, "explain", true, "also compute the rest of the explanation, for the columns printed and faults")
	flag.BoolVar(&o.cached, "cached", false, "skip the runs that are not in the cache")
	flag.BoolVar(&o.verbose, "v", false, "show progress, and write each run's explanations and faulty steps into the cache")
	flag.Parse()
	if flag.NArg() > 0 || o.seeds < 1 || o.jobs < 1 || o.cache == "" && (o.cached || o.verbose) {
		fmt.Fprintln(os.Stderr, "explaineval takes only flags; -seeds and -j must be positive; -cached and -v need -cache")
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := evaluate(ctx, o, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "explaineval:", err)
		os.Exit(1)
	}
}

// evaluate prints the table. If a worker fails, it prints the table and then returns an error.
func evaluate(ctx context.Context, o options, out io.Writer) error {
	root, err := zoo.Root(ctx, "")
	if err != nil {
		return err
	}
	m, bugs, err := merge(root)
	if err != nil {
		return err
	}
	comma := func(r rune) bool { return r == ',' }
	if bugs, err = selected(bugs, strings.FieldsFunc(o.sets, comma), strings.FieldsFunc(o.bugs, comma)); err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "explaineval")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if o.cache == "" {
		o.cache = dir
	}
	worker, err := buildWorker(ctx, root, dir, m)
	if err != nil {
		return err
	}
	results, err := o.runAll(ctx, worker, bugs)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	o.report(out, bugs, results)
	return err
}

// runAll returns the results by bug and run; nil for a run that was skipped. All first runs come first.
func (o *options) runAll(ctx context.Context, worker string, bugs []*bug) ([][]*score.Result, error) {
	results := make([][]*score.Result, len(bugs))
	for i := range results {
		results[i] = make([]*score.Result, o.seeds)
	}
	var group errgroup.Group
	failures := make([]error, len(bugs)*o.seeds)
	group.SetLimit(o.jobs)
	for n := range o.seeds {
		for i, b := range bugs {
			group.Go(func() (err error) {
				if results[i][n], err = o.runOne(ctx, worker, b, n+1); err != nil {
					results[i][n] = &score.Result{Problem: "the worker failed"}
					failures[i*o.seeds+n] = fmt.Errorf("%s, run %d: %w", b.name, n+1, err)
				}
				if r := results[i][n]; o.verbose && r != nil && ctx.Err() == nil {
					fmt.Fprintln(os.Stderr, row(b.files(o.cache, n+1)+".txt", o.columns(), []*score.Result{r}))
				}
				return nil
			})
		}
	}
	_ = group.Wait() // one failure does not hide the others
	return results, errors.Join(failures...)
}

func (o *options) runOne(ctx context.Context, worker string, b *bug, run int) (*score.Result, error) {
	job := b.job
	job.Base, job.Files = 1+uint64(run-1)*baseStride, b.files(o.cache, run)
	job.Explain, job.Verbose = o.explain, o.verbose
	if b.problem != "" {
		return &score.Result{Problem: b.problem}, nil
	}
	if _, err := os.Stat(job.Files + ".json"); err != nil && o.cached || job.Plan != "" && run > 1 {
		return nil, nil
	}
	if err := os.MkdirAll(filepath.Dir(job.Files), 0o777); err != nil {
		return nil, err
	}
	request, _ := json.Marshal(job) // a Job cannot fail
	var problems bytes.Buffer
	cmd := child.Command(ctx, "", worker)
	cmd.Stdin, cmd.Stderr, cmd.Env = bytes.NewReader(request), &problems, append(os.Environ(), "GOMAXPROCS=1")
	answer, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%w: %s", err, bytes.TrimSpace(problems.Bytes()))
	}
	result := &score.Result{}
	return result, json.Unmarshal(answer, result)
}
