package guest

import (
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/wire"
)

// funcMain makes a closure escape to the heap. The compiler cannot see that the system layer keeps it, and would
// leave it on the stack of the package's initialization.
var funcMain func()

func replaceMain(main func()) {
	funcMain = main
	syscall.RawSyscall(wire.TrapMain, uintptr(unsafe.Pointer(&funcMain)), 0, 0)
}
