package engine

import (
	"fmt"
	"testing"
)

// Violations with one cause read alike, and others do not.
func TestCauses(t *testing.T) {
	groups := [][]string{
		{"n1 committed entry 2 of term 1, which is on 2 of 4 disks", "n4 committed entry 13 of term 6, which is on 1 of 4 disks"},
		{"n3 aborts c3#3/2, which n1 has committed", "n2 aborts c1#2, which n1 has committed"},
		{"n3 commits c3#3/2, which n1 has aborted"},
		{
			`stale read: c2#70 get(k1) returned "c4#38" although c4#58 put(k1,"c4#58") was acknowledged before c2#70 began`,
			"stale read: c1#32 get(k2) returned nil although c1#27 delete(k2) was acknowledged before it began",
		},
		{`lost write: c2#61 get(k1) returned nil although c3#39 put(k1,"c3#39") was acknowledged before c2#61 began`},
		{"half done: order-c1#4 is neither confirmed nor cancelled"},
		{"half done: order-c3#1 is placed, but is still charged", "half done: order-c2#12 is placed, but is still charged"},
		{
			"no operation completed within 46s, although these servers were healthy: n1, n2, n3, n4, n5; the state repeats every 150ms",
			"no operation completed within 9.5s, although these servers were healthy: n2, n4 and n5; the state repeats every 3s",
		},
		{"runtime error: index out of range [5] with length 3", "runtime error: index out of range [12] with length 12"},
		{`got "a \"quoted\" word", want nothing`, `got "", want nothing`},
	}
	var failures []Failure
	for _, group := range groups {
		for _, detail := range group {
			failures = append(failures, Failure{Seed: uint64(len(failures)), Property: "p", Detail: detail})
		}
	}
	failures = append(failures, Failure{Seed: 99, Property: "q", Detail: groups[0][0]})
	causes := causesOf(failures)
	if len(causes) != len(groups)+1 {
		t.Errorf("%d causes, want %d: %+v", len(causes), len(groups)+1, causes)
	}
	seed := uint64(0)
	for i, group := range groups {
		var want []uint64
		for range group {
			want, seed = append(want, seed), seed+1
		}
		if i < len(causes) && fmt.Sprint(causes[i].Seeds) != fmt.Sprint(want) {
			t.Errorf("%s\nhas seeds %v, want %v", causes[i].Like, causes[i].Seeds, want)
		}
	}
	if want := "… committed entry … of term …, which is on … of … disks"; causes[0].Like != want {
		t.Errorf("the first reads %q, want %q", causes[0].Like, want)
	}
}

func TestTheSmallestRunStandsForItsCause(t *testing.T) {
	var failures []Failure
	for i, size := range [][2]int{{3, 1}, {2, 9}, {2, 5}, {2, 5}} {
		failures = append(failures, Failure{Seed: uint64(i), Cause: "p", Faults: size[0], Operations: size[1]})
	}
	if got := causesOf(failures); len(got) != 1 || got[0].Smallest != 2 {
		t.Errorf("got %+v, want one cause with seed 2", got)
	}
}

func TestAViolationThatSaysInconclusiveIsAFailure(t *testing.T) {
	c := (&Hunt{Scenario: &Scenario{}}).newChase()
	rep := c.rep
	c.enterFailure(Failure{Seed: 1, Property: "check", Detail: "the vote on t7: inconclusive"})
	if len(rep.Failures) != 1 || rep.Undecided != 0 {
		t.Errorf("got %d failures and %d inconclusive runs, want 1 and 0", len(rep.Failures), rep.Undecided)
	}
}

func causesOf(failures []Failure) []Cause {
	rep := HuntReport{Failures: failures}
	rep.ListCauses()
	return rep.Causes
}
