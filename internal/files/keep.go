package files

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"

	"distsim/internal/plan/planfile"
	"distsim/internal/text/limited"
	"distsim/internal/text/numbered"
)

// A Kind is what an output contains. An output replaces only an empty file, or one of its own kind that is no input.
type Kind struct {
	Name string                  // with an article, such as "an HTML report of simctl"
	Is   func(start []byte) bool // is given as much of a file as a plan can hold
}

var (
	// Plan is a plan that is as it was saved.
	Plan = Kind{"a plan as simctl saved it, without edits", planfile.Unedited}

	// Verified is for a caller that has read the old file, and knows that it may be replaced.
	Verified = Kind{"a readable file", func([]byte) bool { return true }}
)

// inputs has the paths that MarkInput was given.
var inputs sync.Map

// MarkInput keeps all outputs of this process from replacing a file, under any of its names.
func MarkInput(path string) { inputs.Store(path, true) }

// IsInput reports whether a file was given to MarkInput.
func IsInput(path string) bool {
	info, err := os.Stat(path)
	if err != nil {
		return false
	}
	for input := range inputs.Range {
		if other, err := os.Stat(input.(string)); err == nil && os.SameFile(info, other) {
			return true
		}
	}
	return false
}

// Check returns an error if an output of this kind would destroy the file at a path.
func (k Kind) Check(path string) error {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return nil
	}
	if IsInput(path) {
		return fmt.Errorf("%s is an input of this command; name another file", path)
	}
	f, err := os.Open(path)
	if err != nil {
		return Cannot("read", path, err)
	}
	defer f.Close()
	start, err := io.ReadAll(io.LimitReader(f, limited.Plan))
	if err != nil {
		return Cannot("read", path, err)
	}
	if !k.Is(start) {
		return fmt.Errorf("%s exists, and is not %s; move it away, or name another place", path, k.Name)
	}
	return nil
}

// FreeName is the first of NAME.EXT, NAME.2.EXT and so on that an output of this kind may have in a folder.
func (k Kind) FreeName(dir, name string) string {
	return numbered.First(name, func(name string) bool { return k.Check(filepath.Join(dir, name)) == nil })
}

// OpenFree is OpenIn for a name that simctl has chosen. If that file must be kept, the output gets a numbered name.
func OpenFree(dir, name string, kind Kind) (*Out, error) {
	return OpenIn(dir, kind.FreeName(dir, name), kind)
}
