// Package recording has the runs of real systems that lessons show, so that a student needs none of them installed.
// The tests of the adapters write them.
package recording

import (
	"embed"
	"encoding/json"
	"fmt"
	"strings"

	"distsim/internal/describe/story"
)

// Version is that of the format.
const Version = 1

// A Run is a file runs/NAME.json.
type Run struct {
	Version int          `json:"version"`
	System  string       `json:"system"` // with its version
	Plan    string       `json:"plan"`   // in YAML
	Story   *story.Story `json:"story"`  // as in an exported run
}

//go:embed runs
var files embed.FS

// Names lists the stored runs.
func Names() (names []string) {
	entries, _ := files.ReadDir("runs") // it is embedded
	for _, e := range entries {
		names = append(names, strings.TrimSuffix(e.Name(), ".json"))
	}
	return names
}

// Open reads a stored run.
func Open(name string) (*Run, error) {
	data, err := files.ReadFile("runs/" + name + ".json")
	if err != nil {
		return nil, fmt.Errorf("there is no recording %q; want one of %s", name, strings.Join(Names(), ", "))
	}
	var r Run
	if err := json.Unmarshal(data, &r); err != nil {
		return nil, fmt.Errorf("recording %s: %w", name, err)
	}
	if r.Version != Version {
		return nil, fmt.Errorf("recording %s has version %d; want %d", name, r.Version, Version)
	}
	return &r, nil
}
