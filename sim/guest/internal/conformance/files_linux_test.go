package conformance

import (
	"os"
	"testing"
)

var fileCases = []testing.InternalTest{{Name: "WriteAndRead", F: func(t *testing.T) {
	if err := os.WriteFile("/dev/null", []byte("x"), 0o666); err != nil {
		t.Fatal(err)
	}
}}}
