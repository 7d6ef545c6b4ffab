package cli

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/lesson"
	"distsim/cmd/simctl/internal/site"
	"distsim/internal/files"
	"distsim/internal/hunt/engine"
	"distsim/internal/sources"
	"distsim/scenarios"
)

// lessonFlag is the help of --lesson.
const lessonFlag = "add your own lesson `FILE.md`; may be repeated"

func (a *app) site() *cobra.Command {
	var own []string
	cmd := &cobra.Command{
		Use:   "site DIR",
		Short: "Build the lessons and scenarios as a static site",
		Long: `Write a static site for any web server. Simulations run in the visitor's browser, and the
site sends no data anywhere. DIR must be new, empty, or an earlier site.

This program, with any scenarios of your own, is compiled to WebAssembly. That needs the
go command and the program's sources; 'simctl serve' needs neither.

Exit status: 0 success, 2 usage error, 130 interrupted.`,
		Example: `  simctl site public
  simctl site public --lesson mine.md`,
		Args: exactArgs("directory"),
		RunE: func(cmd *cobra.Command, args []string) error { return a.writeSite(cmd.Context(), args[0], own) },
	}
	cmd.Flags().StringArrayVar(&own, "lesson", nil, lessonFlag)
	return cmd
}

func (a *app) writeSite(ctx context.Context, dir string, own []string) error {
	dir = filepath.Clean(dir)
	if err := checkSiteDir(dir); err != nil {
		return err
	}
	all, err := a.siteFiles(ctx, own)
	if err != nil {
		return err
	}
	size := 0
	for _, f := range all {
		if err := files.WriteInto(dir, f.Name, files.Verified, f.Data); err != nil {
			return err
		}
		size += len(f.Data)
	}
	a.out.printf("%s: %d files, %.1f MB; copy them to any web server\n", printable(dir), len(all), float64(size)/1e6)
	return nil
}

// checkSiteDir refuses a folder whose files a site could overwrite. Hidden ones, such as .git, are safe.
func checkSiteDir(dir string) error {
	if err := files.CheckDir(dir); err != nil {
		return err
	}
	entries, _ := os.ReadDir(dir) // it need not exist
	if !slices.ContainsFunc(entries, func(e os.DirEntry) bool { return !strings.HasPrefix(e.Name(), ".") }) {
		return nil
	}
	if index, err := files.Read(filepath.Join(dir, site.Index), 1<<20); err != nil || !site.IsIndex(index) {
		return fmt.Errorf("%s has other files than a site; name a new or empty directory", dir)
	}
	return nil
}

func (a *app) siteFiles(ctx context.Context, own []string) ([]site.File, error) {
	lessons, err := siteLessons(a.env.Known, own)
	if err != nil {
		return nil, err
	}
	dir, pkg, err := sources.Own(ctx)
	if err != nil {
		return nil, fmt.Errorf("site compiles this program to WebAssembly, but %w ('%s' needs neither sources nor Go)", err, a.env.Command("serve"))
	}
	fmt.Fprintln(a.err, "compiling the simulator to WebAssembly; the first time takes about a minute")
	simulator, err := site.Compile(ctx, dir, pkg)
	if err != nil {
		return nil, err
	}
	return site.Files(site.Content{Lessons: lessons, Sections: siteSections(a.env.Known)}, simulator)
}

// siteLessons are the user's, each played once to find its errors, and the course if this program has
// the scenarios for it.
func siteLessons(known []*scenarios.Scenario, own []string) ([]*lesson.Lesson, error) {
	all, err := course()
	if err != nil {
		return nil, err
	}
	names := engine.Names(known)
	if slices.ContainsFunc(all, func(l *lesson.Lesson) bool { return !slices.Contains(names, l.Scenario) }) {
		all = nil
	}
	for i, file := range own {
		l, _, err := findLesson(file)
		if err != nil {
			return nil, in("--lesson", err)
		}
		if slices.Contains(lessonNames(all), l.Name) {
			return nil, fmt.Errorf("--lesson: the site has a lesson %q already; rename %s", l.Name, file)
		}
		if err := l.ReadImages(); err != nil {
			return nil, err
		}
		if err := l.Check(known); err != nil {
			return nil, err
		}
		all = slices.Insert(all, i, l)
	}
	return all, nil
}

// siteSections group the scenarios as simctl list does.
func siteSections(all []*scenarios.Scenario) []site.Section {
	byProblem := map[string][]site.Scenario{}
	for _, family := range families(all) {
		problem := ""
		if about := family[0].Problems; len(about) > 0 && meanings[about[0]] != "" {
			problem = about[0]
		}
		for _, e := range family {
			byProblem[problem] = append(byProblem[problem], siteScenario(e))
		}
	}
	var sections []site.Section
	for _, problem := range append(engine.Problems(), "") {
		if listed := byProblem[problem]; listed != nil {
			sections = append(sections, site.Section{Title: strings.TrimSpace(sectionTitle(problem, len(byProblem) > 1)), Scenarios: listed})
		}
	}
	return sections
}

func siteScenario(e entry) site.Scenario {
	s := site.Scenario{Name: e.Name, Kind: kindNames[e.kind], Shows: e.Shows, Twin: e.Twin, Knobs: []site.Knob{}}
	for _, p := range e.Params {
		knob := site.Knob{Name: p.Name, Help: p.Help, Words: p.Words}
		if p.Kind == scenarios.Bool {
			knob.Words = []string{"false", "true"}
		}
		s.Knobs = append(s.Knobs, knob)
	}
	return s
}
