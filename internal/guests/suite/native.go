package suite

// A NativeTarget is a test binary that runs as a native program. It sees its modules at their real paths.
type NativeTarget struct {
	Target
	Name    string   // of the program
	WorkDir string   // the real folder of the package
	Modules []string // real folders; a run changes only its own copies of their files
	Peers   []string // Go files of package main; a run finds each compiled, at its path without .go
}
