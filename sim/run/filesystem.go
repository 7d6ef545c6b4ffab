package run

import (
	"fmt"

	"distsim/internal/guests"
)

// fileSystemOf gives a seed one of some file systems, and seed 1 the first. Its turn moves on by one more with every
// twelfth seed, so it is independent of the seed's theme, and of choices by other small moduli than 2.
func fileSystemOf(seed uint64, names []string) string {
	n := uint64(len(names))
	return names[(seed%n+seed/12%n+n-1)%n]
}

// fileSystem is that of the run's guests.
func (t *Trial) fileSystem() (guests.FileSystem, error) {
	name := t.plan.FileSystem
	switch {
	case t.semantics() < 3 && name != "":
		return 0, fmt.Errorf("the plan has a file_system, but semantics %d; set semantics: 3, or remove file_system", t.semantics())
	case t.semantics() >= 3 && name == "" && len(t.system.FileSystems) > 0:
		name = fileSystemOf(t.plan.Seed, t.system.FileSystems)
	}
	return guests.ParseFileSystem(name)
}
