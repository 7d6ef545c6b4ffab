package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"text/tabwriter"
	"time"

	"distsim/internal/report/cause"
)

// A survey is what the hunt of a current release has covered so far.
type survey struct {
	Library, Version string
	First, Next      uint64 // the seeds from First and before Next have ended
	CPU              time.Duration
	Failures         []failure
}

type failure struct {
	Seed   uint64
	Cause  string
	Traced bool
}

// seedFails is what go test -v says of a failing seed, with SIM_KEEP_GOING.
var seedFails = regexp.MustCompile(`(?m)^ +\S+: fails(?:( with a known cause)|, and is counted under its cause): (.+)$`)

// after adds a run that began with the next seed. Its last seed may not have ended, so that remains the next.
func (s survey) after(run testRun) survey {
	s.CPU += run.cpu
	s.Failures = slices.Clone(s.Failures)
	outputs := seedBegins.Split(run.output, -1)[1:]
	for _, output := range outputs[:max(len(outputs)-1, 0)] {
		if match := seedFails.FindStringSubmatch(output); match != nil {
			s.Failures = append(s.Failures, failure{Seed: s.Next, Cause: match[2], Traced: match[1] != ""})
		}
		s.Next++
	}
	return s
}

const surveyFile = "progress.json"

// load reads the survey in a folder, if it has one.
func (s *survey) load(folder string) error {
	file := filepath.Join(folder, surveyFile)
	data, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = json.Unmarshal(data, s)
	}
	if err != nil {
		return fmt.Errorf("cannot continue from %s: %w; delete it to begin again", file, err)
	}
	return nil
}

// save replaces the file at once, so that a kill leaves the old or the new one.
func (s survey) save(folder string) error {
	file := filepath.Join(folder, surveyFile)
	data, err := json.MarshalIndent(s, "", "\t")
	if err != nil {
		return err
	}
	if err := os.WriteFile(file+".new", data, 0o666); err != nil {
		return err
	}
	return os.Rename(file+".new", file)
}

// A group is the failures with one cause.
type group struct {
	cause  string
	traced bool // when it was last seen
	seeds  []uint64
}

func (s survey) groups() (groups []*group) {
	byCause := map[string]*group{}
	for _, f := range s.Failures {
		g := byCause[f.Cause]
		if g == nil {
			g = &group{cause: f.Cause}
			byCause[f.Cause] = g
			groups = append(groups, g)
		}
		g.traced = f.Traced
		g.seeds = append(g.seeds, f.Seed)
	}
	return groups
}

func printSurveys(out io.Writer, surveys []survey, folder string) {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "library\tversion\tseeds\tCPU-s\tfailures")
	for _, s := range surveys {
		seeds := "none"
		if s.Next > s.First {
			seeds = fmt.Sprintf("%d-%d", s.First, s.Next-1)
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%.1f\t%d\n", s.Library, s.Version, seeds, s.CPU.Seconds(), len(s.Failures))
		for _, g := range s.groups() {
			standing := "new"
			if g.traced {
				standing = "traced"
			}
			fmt.Fprintf(w, "\t\t\t\t  %d %s: %s (seeds: %s)\n", len(g.seeds), standing, g.cause, cause.FirstSeeds(g.seeds, uint64(len(g.seeds))))
		}
	}
	w.Flush()
	fmt.Fprintf(out, "\nLogs and plans are in %s. To continue, repeat the command; -cpu is the total of each hunt.\n", folder)
}
