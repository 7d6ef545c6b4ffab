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

func checkWritable(folder string) error {
	const write = 2 // W_OK
	if err := syscall.Access(folder, write); err != nil {
		return &os.PathError{Op: "write", Path: folder, Err: err}
	}
	return nil
}

func isOwn(info os.FileInfo) bool { return int(info.Sys().(*syscall.Stat_t).Uid) == os.Getuid() }
