// Package delve supports debugging one step of a plan with Delve: it chooses the step, writes the command
// that reports print, and explains why a run cannot stop there. The stop itself is a [sim.Breakpoint]; to
// a Go guest, Delve attaches.
//
// docs/programs/guest-reference.md#stop-a-go-guest says where it stops.
package delve
