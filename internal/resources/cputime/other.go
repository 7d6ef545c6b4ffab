//go:build !unix && !windows

package cputime

import "time"

var started = time.Now()

// Used is the real time of this process, on a system where its CPU time is not measured.
func Used() time.Duration { return time.Since(started) }
