package main

import (
	"encoding/json"
	"errors"
	"log"
	"os"
	"path/filepath"
	"slices"
	"sync"
)

// A Request adds to the stock of an item, or takes from it. A client that retries it sends the same ID.
type Request struct {
	ID, Item string
	By       int
}

type stock struct {
	mu      sync.Mutex
	file    *os.File
	entries []Request
	left    map[string]int // by item
	answers map[string]int // by the ID of the request
}

func newStock() *stock { return &stock{left: map[string]int{}, answers: map[string]int{}} }

// open replays the log, and cuts off an incomplete entry at its end.
func (s *stock) open(dir string) (err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if s.file, err = os.OpenFile(filepath.Join(dir, "log"), os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600); err != nil {
		return err
	}
	var end int64
	for entries := json.NewDecoder(s.file); ; end = entries.InputOffset() {
		var r Request
		if entries.Decode(&r) != nil {
			return errors.Join(s.file.Truncate(end), s.file.Sync())
		}
		s.apply(r)
	}
}

// change returns what is left of the item.
func (s *stock) change(r Request) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if left, isRetry := s.answers[r.ID]; isRetry {
		return left, nil
	}
	if err := errors.Join(json.NewEncoder(s.file).Encode(r), s.file.Sync()); err != nil {
		return 0, err
	}
	s.apply(r)
	s.answers[r.ID] = s.left[r.Item]
	return s.left[r.Item], nil
}

// apply takes no more than there is.
func (s *stock) apply(r Request) {
	s.entries = append(s.entries, r)
	s.left[r.Item] = max(s.left[r.Item]+r.By, 0)
	log.Printf("applied %d: %s has %d", len(s.entries), r.Item, s.left[r.Item])
}

func (s *stock) entriesFrom(from int) []Request {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.entries[min(max(from, 0), len(s.entries)):])
}
