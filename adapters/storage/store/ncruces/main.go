//go:build linux

// Ncruces runs the workload on github.com/ncruces/go-sqlite3.
package main

import (
	_ "github.com/ncruces/go-sqlite3/driver"

	"distsim/adapters/storage/store/sqlite"
	"distsim/adapters/storage/store/workload"
)

func main() { workload.Main(func() (workload.Store, error) { return sqlite.Open("sqlite3") }) }
