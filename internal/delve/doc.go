// Package delve supports debugging one step of a plan with Delve: it chooses the step, writes the command
// that reports print, and explains why a run cannot stop there. The stop itself is a [sim.Breakpoint]; to
// a Go guest, Delve attaches.
//
// # Where Delve stops
//
// If a step only adds a message to the mailbox of a Proc, Delve stops when that Proc next continues. In a Go guest it
// depends on the record:
//
//   - a log line, a write, a sync, an operation, an exit or a panic: within that call, with your innermost frame selected
//   - a boot, a timer or a packet: where your code first runs in that step, or else at its end
//   - one without the program, such as a crash: likewise, in the program's last step before it
//
// Your packages are compiled without optimization, unless that changes the run. Calls stay inlined, so Delve warns of
// optimized functions.
package delve
