package main

import (
	"fmt"
	"io"
	"strings"
	"testing"
)

// stream makes events of the package p from "ACTION,TEST,OUTPUT".
func stream(events ...string) io.Reader {
	var text strings.Builder
	for _, e := range events {
		f := strings.Split(e+",,", ",")
		fmt.Fprintf(&text, `{"Package":"p","Action":%q,"Test":%q,"Output":%q}`, f[0], f[1], f[2])
	}
	return strings.NewReader(text.String())
}

func TestOnlyFailedAndUnfinishedTestsArePrinted(t *testing.T) {
	var out strings.Builder
	_, err := read(stream("build-output,,compiler;", "start", "output,A,fine;", "pass,A", "output,B,wrong;", "fail,B", "output,C,timeout;", "output,,FAIL", "fail"), &out)
	if want := "compiler;timeout;wrong;FAIL"; err != nil || out.String() != want {
		t.Errorf("got %q and %v, want %q", &out, err, want)
	}
}

func TestASkipNeedsAReasonOrAnotherRun(t *testing.T) {
	r, err := read(stream("skip,Sweep", "pass,A/b", "output,A/b,no browser", "skip,A/b", "pass,A", "pass", "start", "pass,Sweep", "pass"), io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	for list, want := range map[string]string{
		"# comment\n\np A/b takes long\n": "<nil>",
		"":                                "p A/b was skipped; make it run, or list it with a reason:\nno browser",
		"p A covers no subtest":           "p A/b was skipped",
		"p A/b":                           "want a package, a test and a reason",
		"p A/b why\np Gone why":           "p Gone is listed",
	} {
		if got := fmt.Sprint(r.compare(list, io.Discard)); !strings.HasPrefix(got, want) {
			t.Errorf("with %q: got %s, want %s", list, got, want)
		}
	}
}

func TestFailedTestsAreListedByFolder(t *testing.T) {
	const events = `{"Action":"fail","Package":"distsim/sim","Test":"TestA/sub"}
		{"Action":"fail","Package":"distsim/sim","Test":"TestA"}
		{"Action":"pass","Package":"distsim/sim","Test":"TestB"}
		{"Action":"fail","Package":"distsim/sim","Test":"TestC"}
		{"Action":"fail","Package":"distsim/sim"}
		{"Action":"fail","Package":"distsim/nodes"}
		{"Action":"fail","Package":"distsim/adapters/etcd","Test":"TestD"}
		{"Action":"fa`
	r, _ := read(strings.NewReader(events), io.Discard) // those of a killed run end within a line
	if got, want := r.failedByFolder(), "./adapters/etcd ^(TestD)$\n./sim ^(TestA|TestC)$\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
