package run

import (
	"strings"
	"testing"
)

func TestChangedLibraryIsNoNondeterminism(t *testing.T) {
	first, second := &Result{}, &Result{}
	first.Hash, first.Files = 1, map[string]string{"/etc/ld.so.cache": "old", "/lib/libc.so.6": "same"}
	second.Hash, second.Files = 2, map[string]string{"/etc/ld.so.cache": "new", "/lib/libc.so.6": "same"}
	unsteady, err := Retrace(first, func(Options) (*Result, error) { return second, nil }, false)
	if unsteady != nil || err == nil || !strings.Contains(err.Error(), "in between: /etc/ld.so.cache;") {
		t.Errorf("got %v and the error %v, want an error that names the file", unsteady, err)
	}
}
