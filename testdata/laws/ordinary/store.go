package main

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"sort"
	"strings"
	"sync"
)

// store is a map kept on disk as a synced journal. Disk errors are fatal.
type store struct {
	mu   sync.Mutex
	file *os.File
	data map[string]string
}

type change struct {
	Key    string
	Value  string
	Delete bool
}

func openStore() *store {
	file, err := os.OpenFile("journal", os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o644)
	must(err)
	journal, err := io.ReadAll(file)
	must(err)
	s := &store{file: file, data: map[string]string{}}
	intact := 0
	for {
		line, _, whole := bytes.Cut(journal[intact:], []byte("\n"))
		var c change
		if !whole || json.Unmarshal(line, &c) != nil {
			break
		}
		s.apply(c)
		intact += len(line) + 1
	}
	must(file.Truncate(int64(intact)))
	must(file.Sync())
	syncDir()
	return s
}

func syncDir() {
	dir, err := os.Open(".")
	must(err)
	defer dir.Close()
	must(dir.Sync())
}

func (s *store) apply(c change) {
	if c.Delete {
		delete(s.data, c.Key)
		return
	}
	s.data[c.Key] = c.Value
}

func (s *store) commit(c change) {
	s.mu.Lock()
	defer s.mu.Unlock()
	must(json.NewEncoder(s.file).Encode(c))
	must(s.file.Sync())
	s.apply(c)
}

func (s *store) put(key, value string) {
	s.commit(change{Key: key, Value: value})
}

func (s *store) remove(key string) {
	s.commit(change{Key: key, Delete: true})
}

func (s *store) get(key string) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	value, ok := s.data[key]
	if !ok {
		return "", errNotFound
	}
	return value, nil
}

func (s *store) has(key string) bool {
	_, err := s.get(key)
	return err == nil
}

// list returns, in order and without the prefix, the keys that begin with it.
func (s *store) list(prefix string) []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	var keys []string
	for key := range s.data {
		if strings.HasPrefix(key, prefix) {
			keys = append(keys, key[len(prefix):])
		}
	}
	sort.Strings(keys)
	return keys
}
