package escape

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestSpelling(t *testing.T) {
	long := strings.Repeat("é", 5000)
	for i, c := range []struct{ got, want string }{
		{Text("a\x1b[2J\r\x7f\u009b\u202e\u2028\xff é✓\t\n"), `a\x1b[2J\x0d\u007f\u009b\u202e\u2028\xff é✓` + "\t\n"},
		{Line("a\nb\tc\x00"), `a\nb\tc\x00`},
		{Line(long), long[:250] + "…" + long[:250]},
		{Short(long), long[:80] + "…"},
		{Short(long[:80]), long[:80]},
		{Message(fmt.Sprintf("no key %q; use %q\nnext", long, "k")), `no key "` + long[:80] + `…"; use "k"` + "\nnext"},
		{Message("x=" + long + ": no"), "x=" + long[:248] + "…" + long[:246] + ": no"},
	} {
		if c.got != c.want {
			t.Errorf("case %d: got %q, want %q", i, c.got, c.want)
		}
	}
}

// However a JSON document is split into writes, it is escaped like the whole and keeps its value.
func TestWriterPreservesJSON(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.StringOf(rapid.RuneFrom([]rune("a\\\"\n\x1b\x7f\u009b\u202eé✓🙂"))).Draw(t, "text")
		doc, _ := json.Marshal(text)
		var out strings.Builder
		w := NewWriter(&out)
		for rest := doc; len(rest) > 0; {
			n, _ := w.Write(rest[:rapid.IntRange(1, min(5, len(rest))).Draw(t, "size")])
			rest = rest[n:]
		}
		var again string
		if err := json.Unmarshal([]byte(out.String()), &again); err != nil || again != text || out.String() != Text(string(doc)) {
			t.Fatalf("%q became %q (%v)", doc, &out, err)
		}
	})
}

func TestLineBreaksOfArguments(t *testing.T) {
	var out strings.Builder
	fmt.Fprint(Arguments(&out, []string{"--out=./a\nb/"}), "wrote a\nb/1.yaml\n")
	if want := `wrote a\nb/1.yaml` + "\n"; out.String() != want {
		t.Errorf("got %q, want %q", &out, want)
	}
}
