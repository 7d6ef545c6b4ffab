package operations

import (
	"fmt"
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/wire"
)

func sendNote(data []byte) error {
	if _, _, e := syscall.RawSyscall(wire.TrapNote, uintptr(unsafe.Pointer(&data[0])), uintptr(len(data)), 0); e != 0 {
		return fmt.Errorf("guest.Do cannot record an operation: %w", e)
	}
	return nil
}
