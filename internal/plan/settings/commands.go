package settings

import (
	"time"

	"distsim/internal/kernel/startup"
)

// A Scheduler starts test commands.
type Scheduler interface {
	// AwaitsSetup reports whether a service may still signal setup_complete.
	AwaitsSetup() bool

	// Enter begins a stage.
	Enter(startup.Stage)

	// Oldest is the command that has been due for longest. startup.Commands.Busy must be set.
	Oldest() Command
}

// A Command is one start of a test command.
type Command struct {
	Name string // with its template, as in main/first_schema
	Node uint32
	Due  time.Duration // in virtual time
}
