package container

import "distsim/internal/evidence"

// A Shell is one incarnation of a node that starts commands on request. Input can be called at any time, and the other
// methods from Listener.Report.
type Shell interface {
	// Input passes a line to the standard input of its program.
	Input(line string)

	// Invoke opens an operation, and returns the function that ends it.
	Invoke(input any) (end func(succeeded bool, how string))

	Log(line string)
	Reached(probe string)

	// LastWords completes a sentence about the exit of a command with that output.
	LastWords(output []byte) (string, evidence.Quote)
}

// A Listener follows the shells of one node in one run.
type Listener interface {
	Booted(Shell)

	// Report takes the text of a line {"distsim_shell":"TEXT"} that the node has written to /dev/antithesis.
	Report(text string)
}

// A Node is the sim.Node of a native program. With a Listener, set before it boots, it is a Shell.
type Node interface{ SetListener(Listener) }
