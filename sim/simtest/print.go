package simtest

import (
	"fmt"
	"strings"
	"testing"

	"distsim/internal/text/escape"
)

// All messages of this package go through these functions. Messages repeat texts from plans and from the
// code under test, and go test passes them on to the terminal unchanged.

// logger is what testing.T and rapid.T have in common.
type logger interface {
	T
	Logf(format string, args ...any)
}

func logf(t logger, format string, args ...any) {
	t.Helper()
	t.Logf("%s", printable(format, args...))
}

func errorf(t T, format string, args ...any) {
	t.Helper()
	t.Errorf("%s", printable(format, args...))
}

func fatalf(t T, format string, args ...any) {
	t.Helper()
	t.Fatalf("%s", escape.Message(fmt.Sprintf(format, args...)))
}

func printable(format string, args ...any) string { return escape.Text(fmt.Sprintf(format, args...)) }

// say prints what people want to know of a test that passes, too: t.Log needs -v for that.
func say(t testing.TB, text string) {
	t.Helper()
	if testing.Verbose() || t.Failed() {
		logf(t, "%s", strings.TrimSuffix(text, "\n"))
		return
	}
	fmt.Print(printable("%s", text))
}

// must ends the test with an error, if there is one.
func must(t T, err error) {
	if err != nil {
		t.Helper()
		fatalf(t, "simtest: %v", err)
	}
}

// sayLast prints the error of a test whose process is about to end. Without -v, go test would keep it until the test is over.
func sayLast(t testing.TB, text string) {
	if !testing.Verbose() {
		fmt.Print(printable("\n--- FAIL: %s\n%s", t.Name(), indented("    ", text)))
	}
}
