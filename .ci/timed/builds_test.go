package main

import (
	"os"
	"testing"
)

func TestOnlyTheCompilingOfDescendantsCounts(t *testing.T) {
	const test, build, otherBuild = 10, 11, 20
	b := builds{}
	b.note(map[int]process{
		test: {"a.test", 1, 100}, build: {"go", test, 5}, 12: {"compile", build, 1},
		otherBuild: {"go", 1, 100}, 21: {"compile", otherBuild, 100},
	}, test)
	b.note(map[int]process{build: {"go", test, 7}, 13: {"compile", build, 1}, 14: {"compile", build, 2}}, test)
	b.note(map[int]process{build: {"go", test, 50}, 15: {"b.test", build, 100}}, test)
	if got := b.total(); got != 7+1+2 {
		t.Errorf("got %d, want 10: the time of the build and its compilers when those were last seen", got)
	}
}

func TestThisProcessIsListed(t *testing.T) {
	if p := allProcesses()[os.Getpid()]; p.name != "timed.test" || p.parent != os.Getppid() {
		t.Errorf("got %+v, want timed.test with the parent %d", p, os.Getppid())
	}
}
