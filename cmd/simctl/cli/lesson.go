package cli

import (
	"bufio"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"distsim/cmd/simctl/internal/lesson"
	"distsim/internal/files"
	"distsim/internal/hunt/engine"
)

// largestLesson is how long a lesson or a file of progress may be.
const largestLesson = 1 << 20

func (a *app) lesson() *cobra.Command {
	var state string
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "lesson [NAME|FILE.md]",
		Short: "Take an interactive lesson",
		Long: `Without a name, list the lessons in course order. With a name, start that lesson: you
predict what a run will do, then watch it and change it. Answer with a letter on a line,
from the keyboard or a pipe. A terminal shows a screen at a time: Enter goes on, q quits.

FILE.md is a lesson of your own; docs/reference/course.md shows how to write one.

Exit status: 0 success, 2 usage error, 130 interrupted (--state keeps your answers).`,
		Example: `  simctl lesson                                the list
  simctl lesson split-brain
  simctl lesson split-brain --state me.json    resume there next time
  simctl lesson ./mine.md`,
		Args:              maximumArgs(1),
		ValidArgsFunction: completeLesson,
		RunE: func(cmd *cobra.Command, args []string) error {
			p, err := openProgress(cmd.Flags().Changed("state"), state)
			switch {
			case err != nil:
				return err
			case len(args) == 0:
				return a.listLessons(p.state, asJSON)
			case asJSON:
				return errors.New("--json is for the list; leave out the lesson")
			}
			return a.play(args[0], p)
		},
	}
	cmd.Flags().StringVar(&state, "state", "", "save your progress in `FILE`")
	cmd.Flags().BoolVar(&asJSON, "json", false, "print the list as a JSON array")
	return cmd
}

func completeLesson(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	all, err := course()
	if err != nil {
		return nil, cobra.ShellCompDirectiveError
	}
	return lessonNames(all), cobra.ShellCompDirectiveDefault
}

// course is the lessons between the two tests.
func course() ([]*lesson.Lesson, error) {
	all, err := lesson.All()
	if err != nil {
		return nil, err
	}
	before, after, err := lesson.Tests()
	return append(append([]*lesson.Lesson{before}, all...), after), err
}

func lessonNames(all []*lesson.Lesson) []string {
	return mapped(all, func(l *lesson.Lesson) string { return l.Name })
}

// progressFile is where a student's progress is kept.
type progressFile struct {
	path  string // "": nowhere
	state *lesson.State
}

func openProgress(asked bool, path string) (*progressFile, error) {
	state, err := lesson.ReadState(nil)
	switch {
	case err != nil || !asked:
		return &progressFile{state: state}, err
	case path == "":
		return nil, errors.New("--state: want a file, such as me.json")
	}
	data, err := files.Read(path, largestLesson)
	if errors.Is(err, fs.ErrNotExist) {
		data, err = nil, nil
	}
	if err != nil {
		return nil, in("--state", err)
	}
	if state, err = lesson.ReadState(data); err != nil {
		return nil, fmt.Errorf("--state: %s: %w", path, err)
	}
	if _, err := files.Open(path, files.Verified); err != nil {
		return nil, in("--state", err)
	}
	return &progressFile{path, state}, nil
}

// enter keeps how far a lesson came.
func (p *progressFile) enter(name string, r lesson.Result) error {
	p.state.Enter(name, r)
	if p.path == "" {
		return nil
	}
	data, err := p.state.Encode()
	if err != nil {
		return err
	}
	out, err := files.Open(p.path, files.Verified)
	if err != nil {
		return in("--state", err)
	}
	return out.Write(data)
}

// play takes the standard input through a lesson.
func (a *app) play(name string, p *progressFile) error {
	l, key, err := findLesson(name)
	if err != nil {
		return err
	}
	s := &lesson.Student{
		In: bufio.NewReader(os.Stdin), Out: prompt{a.out, a.out}, Width: a.term.width,
		Ask:      a.term.width > 0 && term.IsTerminal(int(os.Stdin.Fd())),
		Progress: func(r lesson.Result) error { return p.enter(key, r) },
	}
	if s.Ask {
		s.Screen = screenSize
	}
	if before := p.state.Lessons[key]; !before.Done {
		s.Before = before
	}
	_, err = l.Play(a.env.Known, s)
	return err
}

// screenSize is the current size of the terminal, or zero if it is unknown.
func screenSize() (columns, rows int) {
	columns, rows, err := term.GetSize(int(os.Stdout.Fd()))
	if err != nil {
		return 0, 0
	}
	return columns, rows
}

// findLesson reads a lesson, and says under which name its progress is kept.
func findLesson(name string) (l *lesson.Lesson, key string, err error) {
	if strings.EqualFold(filepath.Ext(name), ".md") {
		data, err := files.Read(name, largestLesson)
		if err != nil {
			return nil, "", err
		}
		l, err := lesson.Parse(name, string(data))
		return l, filepath.Clean(name), err
	}
	all, err := course()
	if err != nil {
		return nil, "", err
	}
	for _, l := range all {
		if l.Name == name {
			return l, name, nil
		}
	}
	return nil, "", fmt.Errorf("there is no lesson %q%s; 'simctl lesson' lists them, and a file of your own ends in .md",
		name, engine.Suggest(name, lessonNames(all)))
}

// listedLesson is a lesson in the list.
type listedLesson struct {
	Name     string `json:"name"`
	Title    string `json:"title"`
	Minutes  int    `json:"minutes"`
	Teaches  string `json:"teaches"`
	Scenario string `json:"scenario"`
	lesson.Result
}

func (a *app) listLessons(done *lesson.State, asJSON bool) error {
	all, err := lesson.All()
	if err != nil {
		return err
	}
	if asJSON {
		out := make([]listedLesson, len(all))
		for i, l := range all {
			out[i] = listedLesson{l.Name, l.Title, l.Minutes, l.Teaches, l.Scenario, done.Lessons[l.Name]}
		}
		return a.out.json(out)
	}
	page := layout{width: a.term.width}
	names, minutes := 0, 0
	for _, l := range all {
		names = max(names, len(l.Name))
	}
	for _, l := range all {
		minutes += l.Minutes
		a.out.printf("%s", page.line(fmt.Sprintf("%s %-*s  %2d min  ", doneMark(done.Lessons[l.Name]), names, l.Name, l.Minutes), l.Title+" · "+l.Teaches))
	}
	a.out.printf("\n%d lessons, %d hours. Play one with '%s'.\n", len(all), (minutes+30)/60, strings.TrimSpace(a.env.Command("lesson", all[0].Name)))
	a.out.printf("Take test-before first%s, and test-after at the end%s.\n", score(done.Lessons["test-before"]), score(done.Lessons["test-after"]))
	a.out.printf("In a browser, with pictures: '%s'.\n", a.env.Command("serve"))
	return nil
}

// score is that of a finished test, in brackets.
func score(r lesson.Result) string {
	if !r.Done {
		return ""
	}
	return fmt.Sprintf(" (%d of %d right)", r.Right, r.Questions)
}

// doneMark shows how far a lesson is.
func doneMark(r lesson.Result) string {
	switch {
	case r.Done:
		return "✓"
	case r.Questions > 0:
		return "…"
	}
	return " "
}
