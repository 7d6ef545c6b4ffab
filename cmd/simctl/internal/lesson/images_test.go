package lesson

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestReadImages(t *testing.T) {
	dir := t.TempDir()
	if err := os.MkdirAll(filepath.Join(dir, "week", "folder.png"), 0o755); err != nil {
		t.Fatal(err)
	}
	for name, size := range map[string]int{"outside.png": 1, "week/a.png": 1, "week/b c.SVG": 1, "week/huge.png": 8<<20 + 1} {
		if err := os.WriteFile(filepath.Join(dir, name), make([]byte, size), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct{ text, images, problem string }{
		{text: "![one](a.png), *![](b%20c.SVG)* and ![again](a.png)", images: "a.png b%20c.SVG"},
		{text: "Who leads? ![q](a.png)\n- [ ] one - ![why](b%20c.SVG)\n- [ ] two\n\n`leaders at 1s`", images: "a.png b%20c.SVG"},
		{text: "[link](none.png) `![code](none.png)` ![remote](https://example.org/a.png)"},
		{text: "![x](none.png)", problem: "mine.md:4: image none.png: there is no file"},
		{text: "![x](../outside.png)", problem: "not a file in the lesson's folder"},
		{text: "![x](folder.png)", problem: "not a file in the lesson's folder"},
		{text: "![x](mine.md)", problem: "unknown type"},
		{text: "![x](huge.png)", problem: "larger than 8 MiB"},
	} {
		l, err := Parse(filepath.Join(dir, "week", "mine.md"), "# Title\n> scenario: split-brain\n\n"+c.text+"\n")
		if err != nil {
			t.Fatal(err)
		}
		err = l.ReadImages()
		if (err != nil) != (c.problem != "") || err != nil && !strings.Contains(err.Error(), c.problem) {
			t.Errorf("%s: the error is %v, want %q", c.text, err, c.problem)
		}
		var addresses []string
		for _, image := range l.Images {
			addresses = append(addresses, image.Address)
		}
		if got := strings.Join(addresses, " "); got != c.images {
			t.Errorf("%s: the images are %q, want %q", c.text, got, c.images)
		}
	}
}
