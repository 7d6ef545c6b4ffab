package cli

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"distsim/internal/describe/portable"
	"distsim/internal/files"
	"distsim/internal/text/limited"
)

// maxRun bounds an exported run: several million records.
const maxRun = 2 << 30

// readRunOrPlan reads an exported run. If the file is something else, it returns the bytes, for a plan.
func readRunOrPlan(path string) (*portable.Run, []byte, error) {
	f, err := limited.Open(path, maxRun)
	if err != nil {
		return nil, nil, files.ReadError(path, err)
	}
	defer f.Close()
	in := bufio.NewReader(f)
	head, _ := in.Peek(in.Size())
	if text, _, _ := transform.Bytes(toUTF8(head), head); isRun(text) {
		run, err := readRun(path, transform.NewReader(in, toUTF8(head)))
		return run, nil, err
	}
	data, err := io.ReadAll(io.LimitReader(io.MultiReader(in, f), limited.Plan+1)) // f repeats an error that Peek took
	switch {
	case err != nil:
		return nil, nil, files.ReadError(path, err)
	case len(data) > limited.Plan:
		return nil, nil, fmt.Errorf("%s is neither a plan nor a run written by 'simctl export --format jsonl'", path)
	}
	return nil, data, nil
}

// toUTF8 decodes a text that begins with head: UTF-8 or UTF-16, with or without a byte order mark.
func toUTF8(head []byte) transform.Transformer {
	switch bytes.IndexByte(head, 0) {
	case 0:
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM).NewDecoder()
	case 1:
		return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM).NewDecoder()
	}
	return unicode.BOMOverride(transform.Nop)
}

// isRun tells an exported run from a plan by the beginning of the text.
func isRun(text []byte) bool {
	first, _, _ := bytes.Cut(bytes.TrimSpace(text), []byte("\n"))
	return bytes.HasPrefix(first, []byte("{")) && bytes.Contains(first, []byte(`"`+portable.Format+`"`))
}

// readRun reads an exported run, unless it is too large for the memory that the process may use.
func readRun(path string, text io.Reader) (*portable.Run, error) {
	budget := &memoryBudget{r: text, left: min(addressSpace()/5, 32*maxRun)} // for each of two runs; the Go runtime maps much
	if info, err := os.Stat(path); err == nil && info.Size() > budget.left {
		return nil, in(path, errRunTooLarge)
	}
	run, err := portable.Read(budget)
	switch {
	case budget.left < 0:
		return nil, in(path, errRunTooLarge)
	case errors.As(err, new(*fs.PathError)):
		return nil, files.ReadError(path, err)
	case err != nil:
		return nil, in(path, err)
	}
	return run, nil
}

var errRunTooLarge = errors.New("the run is too large for the memory that simctl may use; raise ulimit -v, or shrink the run first")

// memoryBudget fails when the JSON lines read so far would take too much memory once they are decoded.
type memoryBudget struct {
	r    io.Reader
	left int64 // bytes
}

func (m *memoryBudget) Read(p []byte) (int, error) {
	const perByte, perLine, perQuote = 2, 640, 16 // at the peak, with garbage and the comparison
	n, err := m.r.Read(p)
	m.left -= int64(perByte*n + perLine*bytes.Count(p[:n], []byte("\n")) + perQuote*bytes.Count(p[:n], []byte(`"`)))
	if m.left < 0 {
		return 0, errRunTooLarge
	}
	return n, err
}
