// Package self names this module. Code that recognizes distsim's own packages, or prints a command for one, builds on
// these constants, so that .ci/rename can give the module another path.
package self

const (
	// Module is the path in go.mod.
	Module = "distsim"

	// Version is the release that these sources are, or will be. The changelog begins with it.
	Version = "0.12.0"

	// Prefix begins the import path of each package, and the full name of each function.
	Prefix = Module + "/"

	// Simctl is the import path of the command.
	Simctl = Prefix + "cmd/simctl"
)
