package remote

import "testing"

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
