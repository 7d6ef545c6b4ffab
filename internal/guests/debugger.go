package guests

// A Debugger is a sim.Observer that follows one Go guest of its run, which is compiled with debug information for it.
type Debugger interface {
	// Guest returns the node, and whether its own packages are to be compiled without optimization.
	Guest() (node uint32, unoptimized bool)

	// Step is called before each step of the program. It reports whether it has attached to the process.
	Step(pid int, packages []Package) (attached bool)

	// Effect is called for each message from the process, and for its crash. With idle, all its goroutines wait.
	Effect(idle bool)
}

// A Package is one of a Go guest, outside the standard library.
type Package struct {
	Path      string
	Module    string // as the names of its files begin: with its version, if it has one
	ModuleDir string
	Own       bool // it is in the program's module or in the workspace, and no library of distsim
}
