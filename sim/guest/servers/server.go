package servers

import (
	"runtime"
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
	"distsim/sim"
	"distsim/sim/guest"
)

// A Server is an installed program that is set up to run as a node. Change the options of its Program as you need,
// but add to Files, Mounts and Views instead of replacing them.
type Server struct {
	guest.Program

	args    []string
	missing error
	java    *jvm // nil for other servers
}

// Node is [guest.Program.Node], with these arguments after those that the server needs.
// If the server is not installed, it panics with an error that says what to install.
func (s Server) Node(args ...string) func() sim.Node {
	if s.missing != nil && supported {
		panic(guests.SetupError{Err: s.missing})
	}
	if s.java != nil && supported {
		return s.java.node(s.Program, args)
	}
	return s.Program.Node(slices.Concat(s.args, args)...)
}

// On other platforms an installation would not help, and package guest skips the test.
const supported = runtime.GOOS == "linux" && runtime.GOARCH == "amd64"

// Ready reports whether a server of this package is up, has finished its recovery, and has not begun to shut down.
// It reads the view field "ready", which follows the server's log. For [Java], add a pattern that sets it to 1.
func Ready(w *sim.World, id sim.NodeID) bool {
	return w.Up(id) && w.PeekAt(id, "ready").Int == 1
}

func newServer(in installation, args ...string) Server {
	s := Server{Program: guest.Installed(in.path), args: args, missing: in.missing}
	s.Mounts, s.Files, s.Restart = in.mounts(), map[string]string{}, time.Second
	return s
}

// A logRule sets a view field when a line of the log matches.
type logRule struct {
	match        lazyregexp.Regexp
	field, value string
}

func patterns(rules []logRule) (all []guest.Pattern) {
	for _, r := range rules {
		all = append(all, guest.Pattern{Match: r.match.Compiled(), Set: map[string]string{r.field: r.value}})
	}
	return all
}
