package main

import (
	"encoding/json"
	"errors"
	"io"
	"maps"
	"net/http"

	"github.com/hashicorp/raft"
)

type command struct{ Method, Key, Value string }

// store is the state machine. Raft calls it from one goroutine.
type store struct{ data map[string]string }

func (s *store) Apply(entry *raft.Log) any {
	var c command
	if err := json.Unmarshal(entry.Data, &c); err != nil {
		panic(err)
	}
	if c.Method == http.MethodPut {
		s.data[c.Key] = c.Value
	}
	return s.data[c.Key]
}

func (s *store) Snapshot() (raft.FSMSnapshot, error) { return snapshot(maps.Clone(s.data)), nil }

func (s *store) Restore(from io.ReadCloser) error {
	s.data = map[string]string{}
	return json.NewDecoder(from).Decode(&s.data)
}

type snapshot map[string]string

func (s snapshot) Persist(to raft.SnapshotSink) error {
	if err := json.NewEncoder(to).Encode(s); err != nil {
		return errors.Join(err, to.Cancel())
	}
	return to.Close()
}

func (snapshot) Release() {}
