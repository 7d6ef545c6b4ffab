package remote

import (
	"encoding/gob"
	"errors"
	"net"
	"os"
	"strings"
	"testing"
)

func TestWhyATestDidNotAnswer(t *testing.T) {
	for output, want := range map[string]string{
		"ok  \tstore\t0.009s [no tests to run]\n":                    "./store has no test TestX",
		"?   \tstore\t[no test files]\n":                             "./store has no test TestX",
		"x_test.go:2:13: undefined: y\nFAIL\tstore [build failed]\n": "the tests of ./store do not compile",
		"--- FAIL: TestX (0.00s)\n    x_test.go:4: no\nFAIL\n":       "TestX of ./store failed before it called simtest",
		"ok  \tstore\t0.011s\n":                                      "TestX of ./store does not call simtest, so it defines no system",
	} {
		if got := unmet("TestX", "./store", output); got != want {
			t.Errorf("%q: got %q, want %q", output, got, want)
		}
	}
}

// The test starts itself as the other process, which claims the version in its environment.
func TestAnotherVersionIsRefused(t *testing.T) {
	const claimed = "CLAIMED_VERSION"
	if this, _ := Serves(t.Name()); this {
		c, err := net.Dial("unix", os.Getenv(AddressVariable))
		if err != nil {
			t.Fatal(err)
		}
		_ = gob.NewEncoder(c).Encode(hello{Version: os.Getenv(claimed), Connections: 1}) // the other side notices an error
		_, _ = c.Read(make([]byte, 1))                                                   // until it hangs up
		return
	}
	binary, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	for said, want := range map[string]string{"": "distsim 0.10.0 or older, and this program with " + version, "9.0.0": "distsim 9.0.0,"} {
		t.Setenv(claimed, said)
		_, err := StartBinary(t.Context(), binary, "", "remote", t.Name())
		if !errors.As(err, new(*VersionError)) || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "go tool simctl") {
			t.Errorf("version %q: got %v, want a refusal with %q and the remedy", said, err, want)
		}
	}
}

func TestARequestWithoutAVersionIsRefused(t *testing.T) {
	simctl, test := net.Pipe()
	defer simctl.Close()
	go (&Server{Connections: 1}).serve(test)
	var r reply
	in := gob.NewDecoder(simctl)
	if err := errors.Join(in.Decode(new(hello)), gob.NewEncoder(simctl).Encode(request{Records: true}), in.Decode(&r)); err != nil {
		t.Fatal(err)
	}
	if r.Problem == nil || !strings.Contains(r.Problem.Text, "this program with 0.10.0 or older") {
		t.Errorf("got the problem %v, want a refusal", r.Problem)
	}
}
