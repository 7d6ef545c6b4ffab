// Package shared is another module of the workspace.
package shared

import (
	"path/filepath"
	"runtime"
)

// Dir finds the folder of this file through runtime.CallersFrames.
func Dir() string {
	pcs := make([]uintptr, 1)
	frame, _ := runtime.CallersFrames(pcs[:runtime.Callers(1, pcs)]).Next()
	return filepath.Dir(frame.File)
}
