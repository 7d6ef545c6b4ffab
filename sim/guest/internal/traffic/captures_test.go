package traffic

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "rewrite the titles in testdata")

// A capture is a file with the segments of one real connection. Each has a line with its direction and its
// bytes, and below that an indented one with its title.
type capture struct {
	file, text string
	segments   []segment
}

type segment struct {
	from        Side
	data, title string
}

const directions = "><"

func captures(t testing.TB) (all []capture) {
	files, _ := filepath.Glob("testdata/*.txt")
	if len(files) == 0 {
		t.Fatal("no captures")
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		c := capture{file: file, text: string(text)}
		for l := range strings.Lines(c.text) {
			if from := strings.IndexByte(directions, l[0]); from >= 0 {
				data, err := strconv.Unquote(strings.TrimSpace(l[1:]))
				if err != nil {
					t.Fatalf("%s: %v: %s", file, err, l)
				}
				c.segments = append(c.segments, segment{from: Side(from), data: data})
			}
		}
		all = append(all, c)
	}
	return all
}

func TestCaptures(t *testing.T) {
	for _, x := range captures(t) {
		var c Conn
		got := strings.SplitAfter(x.text, "\n")[0]
		for _, s := range x.segments {
			got += fmt.Sprintf("%c %+q\n\t%s\n", directions[s.from], s.data, c.Title(s.from, []byte(s.data)))
		}
		if *update {
			if err := os.WriteFile(x.file, []byte(got), 0o644); err != nil {
				t.Fatal(err)
			}
		} else if got != x.text {
			t.Errorf("%s has other titles now; run with -update, and review the diff", x.file)
		}
	}
}

// A segment has the same title if all before it were sent byte by byte.
func TestEarlierSegmentsMayBeCutAnywhere(t *testing.T) {
	for _, x := range captures(t) {
		var whole Conn
		for i, s := range x.segments {
			var pieces Conn
			for _, earlier := range x.segments[:i] {
				for _, b := range []byte(earlier.data) {
					pieces.Title(earlier.from, []byte{b})
				}
			}
			if got, want := pieces.Title(s.from, []byte(s.data)), whole.Title(s.from, []byte(s.data)); got != want {
				t.Errorf("%s, segment %d: got %s, want %s", x.file, i+1, got, want)
			}
		}
	}
}
