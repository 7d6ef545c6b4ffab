package zoo

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/hunt/engine"
	"distsim/internal/text/limited"
	"distsim/scenarios"
)

// Dir is where a module keeps its patches, below its root.
const Dir = "testdata/zoo"

// Extension is that of a patch file.
const Extension = ".patch"

// maxPatch bounds a patch file.
const maxPatch = 1 << 20

// Patch is one bug.
type Patch struct {
	Name     string // of the file, without .patch: 24-coord-amnesia
	File     string // as it was named
	Zoo      int    // its number
	Shows    string
	Source   string // a report of the bug; after "literature:" or "related:", another kind of source
	Scenario string
	Set      []scenarios.Value
	Shape    string   // of the runs: drawn by the hunt, or "" for the scenario's defaults
	Breaks   []string // properties, of which a hunt must find one broken

	// InvariantOnly says why no checker or liveness probe of the scenario can see the bug; "": one may.
	InvariantOnly string

	text  string
	lines map[string]int // where each key, or set parameter, stands
}

// ReadDir reads all patches of a folder, by number.
func ReadDir(dir string, known []*scenarios.Scenario) ([]*Patch, error) {
	files, err := fs.Glob(os.DirFS(filepath.Clean(dir)), "*"+Extension)
	switch {
	case err != nil:
		return nil, err
	case len(files) == 0:
		return nil, fmt.Errorf("there are no patches in %s (change into a checkout of distsim, or name one with --root DIR; "+
			"docs/extending.md says how to write your own, NUMBER-NAME%s)", dir, Extension)
	}
	var all []*Patch
	for _, file := range files {
		p, err := Read(filepath.Join(dir, file), known)
		if err != nil {
			return nil, err
		}
		all = append(all, p)
	}
	byNumber(all)
	return all, nil
}

func byNumber(all []*Patch) {
	slices.SortStableFunc(all, func(a, b *Patch) int { return a.Zoo - b.Zoo })
}

// Read reads one patch, for one of the scenarios known. Errors name the line.
func Read(file string, known []*scenarios.Scenario) (*Patch, error) {
	text, err := limited.ReadFile(file, maxPatch)
	if err != nil {
		return nil, err
	}
	return Parse(file, string(text), known)
}

// Parse is [Read] for the text of a file.
func Parse(file, text string, known []*scenarios.Scenario) (*Patch, error) {
	p, err := parse(file, text)
	if err != nil {
		return nil, err
	}
	return p, p.checkScenario(known)
}

func parse(file, text string) (*Patch, error) {
	p := &Patch{Name: strings.TrimSuffix(filepath.Base(file), Extension), File: file, text: withLF(text), lines: map[string]int{}}
	return p, p.readHeader()
}

// withLF converts CRLF line endings, which Git and editors on Windows give to patches and sources.
func withLF(text string) string { return strings.ReplaceAll(text, "\r\n", "\n") }

// Is reports whether a user means this patch: by its name, its number or the name
// behind the number.
func (p *Patch) Is(typed string) bool {
	return typed == p.Name || typed == strconv.Itoa(p.Zoo) || typed == p.Short()
}

// Short is the name without its number.
func (p *Patch) Short() string { return strings.TrimPrefix(p.Name, strconv.Itoa(p.Zoo)+"-") }

// drawnShape lets the hunts of a bug draw the parameters that it does not set.
const drawnShape = "drawn"

// Settings are the parameters as they are typed.
func (p *Patch) Settings() []string {
	all := make([]string, len(p.Set))
	for i, v := range p.Set {
		all[i] = v.Name + "=" + v.Text
	}
	return all
}

func (p *Patch) checkScenario(known []*scenarios.Scenario) error {
	s, ok := scenarios.Find(known, p.Scenario)
	if !ok {
		return p.wrong(p.lines["Scenario"], "there is no scenario %q%s", p.Scenario, engine.Suggest(p.Scenario, engine.Names(known)))
	}
	_, err := s.Resolve(p.Set)
	var of *engine.ParamError
	switch {
	case errors.As(err, &of):
		return p.wrong(p.lines["Set "+of.Name], "%w", err)
	case err != nil:
		return p.wrong(p.lines["Scenario"], "%w", err)
	}
	return nil
}

// wrong is a mistake in the file.
func (p *Patch) wrong(line int, format string, args ...any) error {
	return fmt.Errorf("%s:%d: "+format, append([]any{p.File, line}, args...)...)
}
