// Package served is the one system that simctl serve opens when its command line names a plan, a scenario or a go test.
//
// The server leaves the plan and each build of a go test in a temporary folder. So a worker can be killed at any
// time, and the next one still has the old code. A request chooses a seed, changes and the number of a build,
// but never a file, a package or a parameter, since some parameters name programs.
//
// Contents: folder.go what server and workers share · worker.go requests · builds.go the processes of builds.
package served

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"distsim/cmd/simctl/internal/subject"
	"distsim/cmd/simctl/internal/whatif"
	"distsim/internal/atomicfile"
	"distsim/scenarios"
)

// Folder lasts as long as the server.
type Folder string

// Listing is what the page knows of the system: Own in site/src/content.ts.
type Listing struct {
	Title    string      `json:"title"`
	Start    whatif.Path `json:"start"` // its scenario is the name of the plan's file, if there is one
	File     bool        `json:"file"`
	Rebuilds bool        `json:"rebuilds"`
}

// selection is what the command line has named.
type selection struct {
	Listing
	Ref subject.Ref
}

// Build is the folder of a build, for subject.Ref.Kept. The first is 1.
func (f Folder) Build(n int) string { return filepath.Join(string(f), strconv.Itoa(n)) }

func (f Folder) selectionFile() string     { return filepath.Join(string(f), "selection") }
func (f Folder) identityFile(n int) string { return f.Build(n) + ".id" }

// Prepare stores a plan that was opened as build 1, and returns the content of its site.
func (f Folder) Prepare(p *subject.Plan) (content []byte, err error) {
	l := Listing{Title: p.Name, File: p.Path != "", Rebuilds: strings.HasPrefix(p.Scenario.Name, subject.TestPrefix)}
	if l.File || !l.Rebuilds { // a seed of a go test begins with runs that measure it; if they hang, the worker would wait a second time
		if err := f.identify(1, p); err != nil {
			return nil, err
		}
	}
	l.Start.Origin = whatif.Origin{Scenario: p.Scenario.Name, Seed: p.Plan.Seed}
	if l.File {
		l.Start.Scenario = filepath.Base(p.Path)
	}
	var data bytes.Buffer
	if err := gob.NewEncoder(&data).Encode(selection{l, p.Ref()}); err != nil {
		return nil, err
	}
	if err := os.WriteFile(f.selectionFile(), data.Bytes(), 0o600); err != nil {
		return nil, err
	}
	none := []any{}
	return json.Marshal(map[string]any{"own": l, "lessons": none, "challenges": none, "sections": none})
}

func (f Folder) read(s *selection) error {
	data, err := os.ReadFile(f.selectionFile())
	if err != nil {
		return fmt.Errorf("%w; start 'simctl serve' again", err)
	}
	return gob.NewDecoder(bytes.NewReader(data)).Decode(s)
}

// reserve returns the number of a new build. Several workers may call it at once.
func (f Folder) reserve() (int, error) {
	for n := 2; ; n++ {
		err := os.Mkdir(f.Build(n), 0o700)
		if !errors.Is(err, fs.ErrExist) {
			return n, err
		}
	}
}

// identify checks that a build accepts the plan, and that its code is what it was at its first start.
// The folder has only the test's binary, which compiles its guests from the current sources.
func (f Folder) identify(n int, p *subject.Plan) error {
	r, err := p.Run(scenarios.Options{MaxRecords: 1})
	if err != nil {
		return err
	}
	first, err := os.ReadFile(f.identityFile(n))
	if err != nil {
		return atomicfile.Write(f.identityFile(n), []byte(r.Result.Build), 0o600) // another worker may read it meanwhile
	}
	if string(first) != r.Result.Build {
		return fmt.Errorf("build %d cannot start again, because its guests have changed; start 'simctl serve' again", n)
	}
	return nil
}
