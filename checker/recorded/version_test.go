package recorded

import (
	"fmt"
	"strings"
	"testing"
)

func TestVersionLines(t *testing.T) {
	const (
		invoke = `{"process":0,"type":"invoke","f":"write","value":1,"version":7}`
		ok     = `{"process":0,"type":"ok","f":"write","value":1,"version":"new"}`
	)
	for _, layout := range []string{"%s\n%s\n%s\n", "[%s,%s,%s]"} {
		if _, ops := verdict(t, fmt.Sprintf(layout, `{"version":1}`, invoke, ok), Options{}); len(ops) != 1 {
			t.Errorf("%q: got %d operations, want 1", layout, len(ops))
		}
		_, err := Read(strings.NewReader(fmt.Sprintf(layout, `{"version":2}`, `{"new":1}`, ok)), Options{})
		if want := "the history has version 2"; !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q: got %v, want %q", layout, err, want)
		}
	}
}
