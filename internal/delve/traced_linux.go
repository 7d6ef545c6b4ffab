package delve

import (
	"bytes"
	"os"
)

// traced is false only if the kernel says that the process has no tracer.
func traced() bool {
	status, _ := os.ReadFile("/proc/self/status")
	return !bytes.Contains(status, []byte("\nTracerPid:\t0\n"))
}
