package run

import (
	"fmt"

	"distsim/internal/guests"
	"distsim/internal/turns"
)

// fileSystem is that of the run's guests.
func (t *Trial) fileSystem() (guests.FileSystem, error) {
	name := t.plan.FileSystem
	switch {
	case t.semantics() < 3 && name != "":
		return 0, fmt.Errorf("the plan has a file_system, but semantics %d; set semantics: 3, or remove file_system", t.semantics())
	case t.semantics() >= 3 && name == "" && len(t.system.FileSystems) > 0:
		name = t.system.FileSystems[turns.FileSystem(t.plan.Seed, len(t.system.FileSystems))]
	}
	return guests.ParseFileSystem(name)
}
