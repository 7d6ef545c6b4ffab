//go:build linux

// Modernc runs the workload on modernc.org/sqlite.
package main

import (
	_ "modernc.org/sqlite"

	"distsim/adapters/storage/store/sqlite"
	"distsim/adapters/storage/store/workload"
)

func main() { workload.Main(func() (workload.Store, error) { return sqlite.Open("sqlite") }) }
