package build

import (
	"os"
	"syscall"
)

// lock holds a file until it is closed. It uses no library, so that a user's simctl needs no further module.
func lock(f *os.File) error {
	for {
		if err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX); err != syscall.EINTR {
			return err
		}
	}
}
