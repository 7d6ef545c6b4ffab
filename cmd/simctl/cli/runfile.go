package cli

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"distsim/internal/describe/portable"
	"distsim/internal/files"
	"distsim/internal/text/limited"
	"distsim/internal/text/textfile"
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
	if text, _ := textfile.Decode(head); isRun(text) { // the head may end within a character
		run, err := readRun(path, textfile.NewReader(in))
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
