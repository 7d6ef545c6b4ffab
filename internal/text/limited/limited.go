// Package limited reads files whose size is not trusted.
package limited

import (
	"fmt"
	"io"
	"io/fs"
	"os"
)

// Plan is the size in bytes of the largest plan file: 4 MiB of text, saved as UTF-16 with a byte order mark.
const Plan = 8<<20 + 2

// TooLarge is the error for a file that exceeds a limit, in bytes.
type TooLarge int64

func (e TooLarge) Error() string { return fmt.Sprintf("it is larger than %d MiB", e>>20) }

// Open opens a file of at most limit bytes. A regular file that is larger is refused at once;
// reading a pipe or a device fails at the limit. Errors are of type *fs.PathError.
func Open(path string, limit int64) (io.ReadCloser, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	r := &file{f, limit, &fs.PathError{Op: "read", Path: path, Err: TooLarge(limit)}}
	if info, err := f.Stat(); err == nil && info.Mode().IsRegular() && info.Size() > limit {
		f.Close()
		return nil, r.tooLarge
	}
	return r, nil
}

// ReadFile is os.ReadFile with the limit of Open.
func ReadFile(path string, limit int64) ([]byte, error) {
	f, err := Open(path, limit)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(f)
}

type file struct {
	io.ReadCloser
	left     int64
	tooLarge error
}

func (f *file) Read(p []byte) (int, error) {
	n, err := f.ReadCloser.Read(p)
	if f.left -= int64(n); f.left < 0 {
		return 0, f.tooLarge
	}
	return n, err
}
