package main

import (
	"encoding/json"
	"io"
	"net/http"
	"time"
)

// A saga is the orchestrator n1, or one of the participants n2 and n3. A status is undecided, committed or aborted.
type saga struct{ ledger }

func startSaga() *saga {
	s := &saga{ledger{status: map[string]string{}}}
	load(&s.status)
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, status := range s.status {
		if status == "undecided" && bug != "forgets-sagas" {
			go s.compensate(id)
		}
	}
	return s
}

// ServeHTTP answers /states with all statuses. Other requests have ?id=ID, and get the status of that saga.
func (s *saga) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	id := r.FormValue("id")
	switch r.URL.Path {
	case "/order":
		s.orchestrate(id)
	case "/do":
		s.move(id, "committed", "")
	case "/undo":
		s.move(id, "aborted", "", "committed")
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if r.URL.Path == "/states" {
		json.NewEncoder(w).Encode(s.status)
	} else {
		io.WriteString(w, s.status[id])
	}
}

func (s *saga) orchestrate(id string) {
	s.move(id, "undecided", "")
	if post("n2/do?id="+id) == "committed" && post("n3/do?id="+id) == "committed" {
		s.move(id, "committed", "undecided")
	} else {
		s.compensate(id)
	}
}

func (s *saga) compensate(id string) {
	for post("n2/undo?id="+id) != "aborted" || post("n3/undo?id="+id) != "aborted" {
		time.Sleep(voteTimeout)
	}
	s.move(id, "aborted", "undecided")
}
