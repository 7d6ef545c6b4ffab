package planfile

import (
	"errors"
	"fmt"

	"distsim/faults"
	"distsim/internal/atomicfile"
	"distsim/internal/text/limited"
)

// Read reads a plan from a file.
func Read(path string) (faults.Plan, error) {
	data, err := limited.ReadFile(path, limited.Plan)
	if errors.As(err, new(limited.TooLarge)) {
		return faults.Plan{}, &Error{path, 1, 1, fmt.Sprintf("the file is too large; a plan has at most %d bytes", maxBytes)}
	}
	if err != nil {
		return faults.Plan{}, err
	}
	return Decode(path, data)
}

// Write writes a plan to a file, whole or not at all: a reader sees the old file
// or the new one, and an interrupted write leaves the old.
func Write(path string, p faults.Plan) error {
	data, err := Encode(p)
	if err != nil {
		return err
	}
	if err := atomicfile.Write(path, data, 0o644); err != nil {
		return fmt.Errorf("writing the plan: %w", err)
	}
	return nil
}
