// Package cover reads the coverage counters of Go guests, and adds them to the report of go test -cover.
//
// The counters are Go's own, which the compiler mostly ignores when it inlines. So functions keep their names, and stalls
// their lines. They lie in a shared file, where the simulator finds them even after a crash.
package cover

import (
	_ "embed"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
)

// The shared file is sparse. It begins with three words: the offset and the size of the counters, and the size of the
// meta-data, which is 0 until the guest has initialized its variables.
const (
	fd       = 5 // in the guest; see process.Command
	pagesAt  = 64 << 10
	metaAt   = 32 << 20
	fileSize = 128 << 20
)

//go:embed cfile.go.txt
var cfile string

// Runtime is the source that replaces the package internal/coverage/cfile in a guest.
func Runtime() string {
	return strings.Replace(cfile, "/* layout */", fmt.Sprintf("%d, %d, %d, %d", fd, pagesAt, metaAt, fileSize), 1)
}

var order = binary.LittleEndian

// A Program is an executable with counters. Its processes may run in parallel.
type Program struct {
	Report *Report // gets the counts

	mu       sync.Mutex
	packages []pkg    // nil until a process has been initialized
	totals   *os.File // in the report
}

// Counters are those of one process.
type Counters struct {
	File *os.File // for the process

	program  *Program
	packages []pkg
	now      []byte
}

// Open prepares the counters of a new process. Close must follow.
func (p *Program) Open() (*Counters, error) {
	f, err := os.CreateTemp("", "distsim-counters-")
	if err != nil {
		return nil, err
	}
	if err := errors.Join(os.Remove(f.Name()), f.Truncate(fileSize)); err != nil {
		f.Close()
		return nil, err
	}
	return &Counters{File: f, program: p}, nil
}

// read updates c.now, and c.packages if the process has been initialized.
func (c *Counters) read() error {
	var header [12]byte
	if _, err := c.File.ReadAt(header[:], 0); err != nil {
		return err
	}
	at, size, metaSize := order.Uint32(header[:]), order.Uint32(header[4:]), order.Uint32(header[8:])
	if len(c.now) == 0 {
		c.now = make([]byte, size)
	}
	_, err := c.File.ReadAt(c.now, int64(at))
	if err == nil && c.packages == nil && metaSize > 0 {
		c.packages, err = c.program.describe(c.File, metaSize)
	}
	return err
}

// describe reads the meta-data, unless an earlier process has provided it.
func (p *Program) describe(shared *os.File, size uint32) (_ []pkg, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.packages == nil {
		data := make([]byte, size)
		if _, err = shared.ReadAt(data, metaAt); err == nil {
			p.packages, err = decodePackages(data)
		}
	}
	return p.packages, err
}

// eachCounter visits the blocks of all functions that have run, with the offsets of their counters. On entry a
// function writes three words before those: their number, its package counted from 1, and its own index.
func eachCounter(memory []byte, packages []pkg, visit func(b *block, at int)) {
	for at := 0; at+12 <= len(memory); at += 4 {
		n, p, f := int(order.Uint32(memory[at:])), int(order.Uint32(memory[at+4:]))-1, int(order.Uint32(memory[at+8:]))
		if n == 0 {
			continue
		}
		if p >= 0 && p < len(packages) && f < len(packages[p].functions) && n == len(packages[p].functions[f]) {
			for i := range n {
				visit(&packages[p].functions[f][i], at+12+4*i)
			}
		}
		at += 8 + 4*n
	}
}

// Close adds the counts of a process that is gone to the report. A test binary has no hook at its end, so the report
// is always up to date.
func (c *Counters) Close() error {
	defer c.File.Close()
	p := c.program
	err := c.read()
	p.mu.Lock()
	defer p.mu.Unlock()
	if err != nil || p.packages == nil {
		return err
	}
	eachCounter(c.now, p.packages, func(b *block, at int) { b.total += uint64(order.Uint32(c.now[at:])) })
	if p.totals == nil {
		if p.totals, err = p.Report.add(p.packages); err != nil {
			return err
		}
	}
	_, err = p.totals.WriteAt(counterFile(p.packages), 0)
	return err
}
