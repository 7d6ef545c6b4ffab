package main

import (
	"errors"
	"os"

	"distsim/sim/history/ops"
)

// commitLog is the coordinator's log: a folder with an empty file for each transaction that commits.
const commitLog = "/committed/"

func logCommit(id string) {
	check(os.WriteFile(commitLog+id, nil, 0o644))
	syncFolder(commitLog)
}

func loadCommits() map[string]ops.Decision {
	check(os.MkdirAll(commitLog, 0o755))
	syncFolder("/")
	syncFolder(commitLog) // a killed process may have left a decision unsynced
	files, err := os.ReadDir(commitLog)
	check(err)
	decided := map[string]ops.Decision{}
	for _, f := range files {
		decided[f.Name()] = ops.Committed
	}
	return decided
}

func syncFolder(path string) {
	f, err := os.Open(path)
	check(err)
	check(errors.Join(f.Sync(), f.Close()))
}
