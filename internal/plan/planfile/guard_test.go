package planfile

import (
	"fmt"
	"strings"
	"testing"
)

// The YAML parser takes quadratic time for omitted values, so it never sees many.
func TestOmittedValuesAreLimited(t *testing.T) {
	for item, refused := range map[string]bool{
		"- {a, b}": true, "- {a: , b: }": true, "-": true, "- # c": true, "- a:": true, "- a:\n  b: 1": true, "- [{a}]": true,
		"- {a: 1, b: [c, d], e: {}}": false, "- {}": false, "- [{}, a, b]": false, "- a:\n  - b": false, "-\n  a:\n    b: 1": false,
	} {
		_, err := parse("p.yaml", []byte("list:\n"+strings.Repeat(item+"\n", maxOmitted+2)))
		if got := strings.Contains(fmt.Sprint(err), "have no value"); got != refused || !refused && err != nil {
			t.Errorf("%q: got %v, want refused: %v", item, err, refused)
		}
	}
}
