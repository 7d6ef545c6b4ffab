package main

import (
	"encoding/json"
	"errors"
	"os"
)

const stateFile = "state"

// load reads the saved state, if any. It saves it again, since a failed sync may have left it only in the cache.
func load(state any) {
	text, err := os.ReadFile(stateFile)
	if errors.Is(err, os.ErrNotExist) {
		return
	}
	check(err)
	check(json.Unmarshal(text, state))
	save(state)
}

// save replaces the saved state, atomically and durably. After a disk error the program exits.
func save(state any) {
	file, err := os.CreateTemp(".", stateFile)
	check(err)
	defer file.Close()
	check(json.NewEncoder(file).Encode(state))
	check(file.Sync())
	check(os.Rename(file.Name(), stateFile))
	folder, err := os.Open(".")
	check(err)
	defer folder.Close()
	check(folder.Sync())
}
