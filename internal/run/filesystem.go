package run

import (
	"fmt"

	"distsim/internal/guests"
	"distsim/internal/plan/schedule"
	"distsim/internal/semantics"
)

// mountsHandlers reports whether the system has chosen one file system, which then applies to handlers too.
func mountsHandlers(s *System, rules semantics.Rules) bool {
	return len(s.FileSystems) == 1 && rules.Has(semantics.HandlerFileSystems)
}

// fileSystem is that of the run's guests.
func (t *attempt) fileSystem() (guests.FileSystem, error) {
	name := t.plan.FileSystem
	switch {
	case !t.rules.Has(semantics.FileSystems) && name != "":
		return 0, fmt.Errorf("the plan has a file_system, but semantics %d; set semantics: %d, or remove file_system", t.rules.Version(), semantics.FileSystems.Since())
	case t.rules.Has(semantics.FileSystems) && name == "" && len(t.system.FileSystems) > 0:
		name = t.system.FileSystems[schedule.FileSystem(t.plan.Seed, len(t.system.FileSystems))]
	}
	return guests.ParseFileSystem(name)
}
