// Package program turns what a user names with --bin into nodes of the simulator. Go programs run as guests.
// Others run as ordinary processes, behind a preamble that makes them take turns with the simulator, or under
// the tracer of native programs.
//
// Contents: spec.go what selects a program · wrapper.go shell scripts that start one · program.go which kind a file is ·
// golang.go and settings.go Go · script.go Python and JavaScript · native.go programs
// that use the C library · lockstep.go the simulator's side of the turns · traced.go all other programs ·
// trouble.go what the real machine does to a process · preamble/ the programs' side.
//
// docs/programs/maelstrom.md#languages says what each preamble replaces, and docs/programs/maelstrom.md#the-lockstep-protocol defines the turns.
package program
