package exercise

import (
	"embed"
	"fmt"
	"io/fs"

	"distsim/internal/hunt/engine"
)

//go:embed testdata/harness_test.go testdata/*/*.md testdata/*/*.go
var files embed.FS

// Exercise is a task for a student.
type Exercise struct {
	Name    string `json:"name"`
	Builds  string `json:"builds"`
	Teaches string `json:"teaches"`
	Minutes int    `json:"minutes"` // it takes about so long
}

// All are the exercises, the easiest first.
func All() []Exercise {
	return []Exercise{
		{"echo", "an echo server and a client that retries", "lost messages, timeouts, retries", 15},
		{"broadcast", "reliable broadcast among five servers", "timers, gossip", 25},
		{"counter", "a replicated grow-only counter", "crashes, persistence, CRDTs", 30},
		{"register", "a register replicated on three servers", "quorums, versions, linearizability", 45},
		{"lock", "a lock that survives the crash of its holder", "leases, clocks, late messages", 45},
		{"election", "leader election among three servers", "terms, votes, random timeouts", 60},
		{"log", "a replicated log that loses no acknowledged entry", "replication and commitment, as in Raft", 90},
	}
}

// Find is the exercise of a name.
func Find(name string) (Exercise, error) {
	var names []string
	for _, e := range All() {
		if e.Name == name {
			return e, nil
		}
		names = append(names, e.Name)
	}
	return Exercise{}, fmt.Errorf("there is no exercise %q%s; 'simctl exercise' lists them", name, engine.Suggest(name, names))
}

// folder has the files of the exercise.
func (e Exercise) folder() fs.FS {
	dir, err := fs.Sub(files, "testdata/"+e.Name)
	if err != nil {
		panic(err) // only a malformed name has an error
	}
	return dir
}
