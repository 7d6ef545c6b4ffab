//go:build !unix

package program

import (
	"errors"
	"os"
	"os/exec"
	"time"
)

// Open refuses every program on these systems.

func startChild(*exec.Cmd) (*os.File, error)             { return nil, errors.ErrUnsupported }
func stopChild(*exec.Cmd)                                {}
func writeWhatFits(*os.File, []byte) int                 { return 0 }
func cpuTime(_ int, elapsed time.Duration) time.Duration { return elapsed }

func memoryFile() *os.File { return nil }
