// Package system holds the code that runs inside a guest, below the program: package linux answers its
// system calls, hooks connects that to the patched runtime, and wire to the simulator.
//
// The overlay copies these packages into the guest's standard library. They start before package time,
// so they may import only each other, package semantics, and packages that do not depend on it, such as syscall and slices.
// Package watch is the exception: only code that package rewrite has instrumented imports it.
package system

import "embed"

// Sources are the Go files of the packages below this one.
//
//go:embed hooks/*.go linux/*.go watch/*.go wire/*.go
var Sources embed.FS
