package sample

import (
	"os"
	"testing"
)

func TestSample(t *testing.T) {
	if err := os.Mkdir("testdata", 0o777); err != nil { // as a test that saves a plan does
		t.Fatal(err)
	}
	if clamp(1, 2) != 1 || clamp(2, 2) != 2 || clamp(3, 2) != 2 || !isDigit('0') || isDigit('a') {
		t.Error("wrong result")
	}
	work()
	more := ""
	if renewals == 0 {
		more = "              renewals\n"
	}
	t.Logf("PASS\n  not tested  crashes in %d runs\n%s  checked     %d", calls, more, calls)
}
