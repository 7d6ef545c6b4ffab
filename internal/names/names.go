// Package names lets a command spell nodes as another tool does, in all that it reads and prints.
//
// A sim.NodeID prints itself without knowing its world, so the spelling is a setting of the process, like a
// locale. It changes no run: identities and trace hashes use numbers.
package names

import "sync/atomic"

// A Scheme says how nodes are spelled.
type Scheme struct {
	FirstServer int      // the number in the name of the first server
	Servers     []string // the names of the first servers, in place of numbered ones
	Services    []string // the names of the first clients, which have no operations
}

var (
	standard = Scheme{FirstServer: 1}
	current  atomic.Pointer[Scheme]
)

// Use sets the scheme of this process.
func Use(s *Scheme) { current.Store(s) }

// Current is the scheme in use. The caller must not change it.
func Current() *Scheme {
	if s := current.Load(); s != nil {
		return s
	}
	return &standard
}
