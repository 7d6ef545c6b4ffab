package testlevel

import (
	"flag"
	"fmt"
	"path"
	"reflect"
	"runtime"
	"strings"
	"testing"
)

const howToRun = "select it with -run, or set " + Variable + "=costly"

// Quick reports whether this is plain go test, which must be cheap and need only Go. It is false in the gate, and if
// the command selects tests with -run or rewrites golden files with -update.
func Quick() bool {
	return Current() == Plain && !isSet("test.run") && !isSet("update")
}

func isSet(name string) bool {
	f := flag.Lookup(name)
	return f != nil && f.Value.String() != f.DefValue
}

// Size returns the first value if the tests are quick, and otherwise the second.
func Size[T any](quick, full T) T {
	if Quick() {
		return quick
	}
	return full
}

// Costly skips a test if the tests are quick. It is for one that cannot be made small, or that needs more than Go.
func Costly(t testing.TB) {
	t.Helper()
	if Quick() {
		t.Skip("left to the gate: " + howToRun)
	}
}

// FineClock skips a test on Windows. It is for one that expects a limit of 1ns to be over at once.
func FineClock(t testing.TB) {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skip("the clocks of Windows can stand still for milliseconds")
	}
}

// Smoke limits a package to some of its tests if the tests are quick. It is for the TestMain of a package whose tests
// start real programs, so that a new test there does not slow down plain go test. It selects them as -run does, so
// they have their full size.
func Smoke(tests ...func(*testing.T)) {
	flag.Parse()
	if !Quick() || isSet("test.list") {
		return
	}
	var names []string
	for _, test := range tests {
		qualified := runtime.FuncForPC(reflect.ValueOf(test).Pointer()).Name()
		names = append(names, strings.TrimPrefix(path.Ext(qualified), "."))
	}
	fmt.Println("only smoke tests run here; for any other test, " + howToRun)
	_ = flag.Set("test.run", "^("+strings.Join(names, "|")+")$") // any text is valid
}

// KeepRapidChecks gives property tests rapid's number of checks, in place of the long search of simtest.Standard.
// It is for a TestMain.
func KeepRapidChecks() {
	checks := flag.Lookup("rapid.checks")
	_ = flag.Set(checks.Name, checks.Value.String()) // its own value is valid
}
