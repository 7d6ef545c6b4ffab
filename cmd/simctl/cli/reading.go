package cli

import (
	"fmt"
	"io"
	"os"
	"time"

	"distsim/checker/recorded"
	"distsim/internal/files"
)

// readHistory reads a recorded history, and shows how far it is if that takes long.
func (a *app) readHistory(file string, opt recorded.Options) (*recorded.History, error) {
	r := &reading{app: a, file: file, begun: time.Now()}
	defer r.stop()
	if opt.Name = file; file == "-" {
		opt.Name, r.Reader = "standard input", os.Stdin
		return recorded.Read(r, opt)
	}
	f, err := os.Open(file)
	if err != nil {
		return nil, files.Cannot("read", file, err)
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, files.Cannot("read", file, err)
	}
	if info.IsDir() {
		return nil, fmt.Errorf("%s is a directory; name its files", file)
	}
	r.Reader, r.size = f, info.Size()
	return recorded.Read(r, opt)
}

// unhurried is how long a file is read in silence.
const unhurried = time.Second

// reading is a file of which a part was read.
type reading struct {
	io.Reader
	app   *app
	file  string
	size  int64 // 0: unknown
	done  int64
	begun time.Time
	bar   progress
}

// Read implements io.Reader.
func (r *reading) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	r.done += int64(n)
	if r.bar == nil && time.Since(r.begun) > unhurried {
		r.bar = r.app.progress("read "+printable(r.file), "megabyte", uint64(r.size/1_000_000))
	}
	if r.bar != nil {
		r.bar.update(uint64(r.done / 1_000_000))
	}
	return n, err
}

func (r *reading) stop() {
	if r.bar != nil {
		r.bar.stop()
	}
}
