package sweep

import (
	"os"
	"runtime/debug"
	"testing"
)

// Main runs the tests of a package, for its TestMain, as a hunt runs seeds: short-lived
// worlds are collected a fourth as often, which takes memory and saves time. GOGC, where it
// is set, has its way.
func Main(m *testing.M) {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(400)
	}
	os.Exit(m.Run())
}
