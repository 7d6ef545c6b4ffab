package lesson

import (
	"strings"
	"testing"
)

func TestStateOfVersion1Opens(t *testing.T) {
	s, err := ReadState([]byte(`{"version":1,"lessons":{"x":{"questions":3,"right":2,"done":true}}}`))
	if err != nil || s.Lessons["x"] != (Result{Questions: 3, Right: 2, Done: true}) {
		t.Fatalf("got %+v, %v", s, err)
	}
	if data, _ := s.Encode(); !strings.Contains(string(data), `"version": 2`) {
		t.Errorf("it is written as %s, want version 2", data)
	}
}

func TestATerminalKeepsTheAnswersOfABrowser(t *testing.T) {
	s, err := ReadState([]byte(`{"version":2,"lessons":{"x":{"questions":1,"right":0,"done":false,"answers":"ba"}}}`))
	if err != nil {
		t.Fatal(err)
	}
	s.Enter("x", Result{Questions: 2, Right: 1})
	if got, want := s.Lessons["x"], (Result{Questions: 2, Right: 1, Answers: "ba"}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
