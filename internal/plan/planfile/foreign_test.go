package planfile

import (
	"encoding/binary"
	"reflect"
	"strings"
	"testing"
	"unicode/utf16"
)

func asUTF16(order binary.AppendByteOrder, text string) string {
	var out []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		out = order.AppendUint16(out, unit)
	}
	return string(out)
}

// What editors and shells save is the same plan.
func TestEncodingsOfOnePlan(t *testing.T) {
	for name, text := range map[string]string{
		"with a mark":           "\ufeff" + example,
		"carriage returns":      strings.ReplaceAll(example, "\n", "\r\n"),
		"UTF-16, little-endian": asUTF16(binary.LittleEndian, "\ufeff"+example),
		"UTF-16, big-endian":    asUTF16(binary.BigEndian, "\ufeff"+example),
		"True":                  strings.ReplaceAll(example, "lost: true", "lost: True"),
	} {
		if p, err := Decode("p.yaml", []byte(text)); err != nil || !reflect.DeepEqual(p, examplePlan()) {
			t.Errorf("%s: it is another plan (%v)", name, err)
		}
	}
	text := asUTF16(binary.LittleEndian, "\ufeffversion: 1\nscenario: raft\nsede: 1\n")
	if _, err := Decode("p.yaml", []byte(text)); err == nil || !strings.Contains(err.Error(), "p.yaml:3:1: a plan has no key \"sede\"") {
		t.Errorf("a mistake in UTF-16: %v, want its line and column", err)
	}
}

func TestWhatIsNoYAMLIsCalledByItsName(t *testing.T) {
	fault := entry("isolate: {target: n1}", "at: 1s")
	wantMistakes(t, []mistake{
		{"code of a page", "```yaml\n" + fault + "```\n", "1:1: this line is Markdown, not part of the plan"},
		{"end of the code", fault + "```\n", "7:1: this line is Markdown, not part of the plan"},
		{"conflict", head + "<<<<<<< HEAD\nfaults: []\n=======\nfaults: drawn\n>>>>>>> other\n", "4:1: this is a git conflict marker"},
		{"mail", "> version: 1\n> scenario: raft\n", "1:1: this line is quoted"},
		{"comment in an operation", head + "workload:\n  - {op: c1 #1, get: {key: k1}, at: 1s}\n", "5:13: a # after a space begins a comment"},
		{"another encoding", "version: 1\nscenario: r\xe4ft\n", "2:12: byte 0xe4 is not UTF-8; save the file as UTF-8"},
		{"UTF-16 without a mark", asUTF16(binary.LittleEndian, example), "1:1: the file has a zero byte at its start"},
		{"no dash", head + "faults:\n    isolate: {target: n1}\n    at: 1s\n    pause: {target: n1}\n    at: 2s\n", "8:5: at is already on line 6; remove one, or begin a new list item with a dash"},
		{"comma in a number", entry("loss: {ppm: 10,000}", "at: 1s"), "5:20: a comma ends the number before it; write 10000"},
		{"duration for for", entry("isolate: {target: n1}", "at: 1s", "duration: 1s"), `7:5: this fault has no key "duration"; did you mean for?`},
		{"no node at all", entry("isolate: {target: server-2}", "at: 1s"), `want a node such as n3 or c1, or one of leader,`},
	})
}

// What people may mean is left alone where the rest is right.
func TestOddTextsAreNotBlamed(t *testing.T) {
	text := head + "params: {a: \"x\u00a0y #z\", b: \"```\"} # > <<<<<<< \n"
	if p, err := Decode("p.yaml", []byte(text)); err != nil || p.Params[0].Value != "x\u00a0y #z" {
		t.Errorf("it is read as %+v (%v)", p.Params, err)
	}
}
