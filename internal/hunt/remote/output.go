package remote

import (
	"errors"
	"io"
	"os"
)

// Output is what a process has printed.
type Output struct{ Stdout, Stderr []byte }

// The files with which the process has started. A test may replace os.Stdout and os.Stderr.
var startOut, startErr = os.Stdout, os.Stderr

// scratchFile has no name, so that nothing is left of it if this process is killed.
func scratchFile() (*os.File, error) {
	f, err := os.CreateTemp("", "sim-output")
	if err == nil {
		os.Remove(f.Name())
	}
	return f, err
}

// release closes a scratch file. Only then can Windows remove it.
func release(f *os.File) {
	f.Close()
	os.Remove(f.Name())
}

// TakeOutput returns what this process has printed since the last call. [Command.StartCapturing] must have started it.
func TakeOutput() (Output, error) {
	stdout, errOut := takeFile(startOut)
	stderr, errErr := takeFile(startErr)
	return Output{stdout, stderr}, errors.Join(errOut, errErr)
}

// takeFile reads a file up to its offset, and lets the next write begin at the start again.
func takeFile(f *os.File) ([]byte, error) {
	size, err := f.Seek(0, io.SeekCurrent)
	if size == 0 || err != nil {
		return nil, err
	}
	data := make([]byte, size)
	if _, err = f.ReadAt(data, 0); err == nil {
		_, err = f.Seek(0, io.SeekStart)
	}
	return data, err
}

// Print writes the output as that of this process.
func (o Output) Print() {
	if len(o.Stdout) > 0 {
		_, _ = startOut.Write(o.Stdout) // as with fmt.Print, nobody could be told
	}
	if len(o.Stderr) > 0 {
		_, _ = startErr.Write(o.Stderr)
	}
}
