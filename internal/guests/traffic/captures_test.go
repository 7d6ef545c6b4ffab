package traffic

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"distsim/internal/guests"
)

var update = flag.Bool("update", false, "rewrite the titles in testdata")

// A capture is a file with the segments of one real connection. Each has a line with its direction and its
// bytes, and below that indented ones with its title and its parts.
type capture struct {
	file, text string
	segments   []segment
	held       map[int]string // what PostgreSQL itself said of the session after a segment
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
		c := capture{file: file, text: string(text), held: map[int]string{}}
		for l := range strings.Lines(c.text) {
			if held, ok := strings.CutPrefix(l, "= "); ok {
				c.held[len(c.segments)-1] = strings.TrimSpace(held)
			}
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
		for i, s := range x.segments {
			p := c.Decode(s.from, []byte(s.data))
			got += fmt.Sprintf("%c %+q\n\t%s\n", directions[s.from], s.data, p.Title)
			for _, fact := range facts(p) {
				got += "\t\t" + fact + "\n"
			}
			if held, ok := x.held[i]; ok {
				got += "= " + held + "\n"
			}
		}
		if *update {
			if err := os.WriteFile(x.file, []byte(got), 0o644); err != nil {
				t.Fatal(err)
			}
		} else if got != x.text {
			t.Errorf("%s has other titles or parts now; run with -update, and review the diff", x.file)
		}
	}
}

// A segment has the same title and parts if all before it were sent byte by byte.
func TestEarlierSegmentsMayBeCutAnywhere(t *testing.T) {
	for _, x := range captures(t) {
		var whole Conn
		for i, s := range x.segments {
			var pieces Conn
			for _, earlier := range x.segments[:i] {
				for _, b := range []byte(earlier.data) {
					pieces.Decode(earlier.from, []byte{b})
				}
			}
			got, want := pieces.Decode(s.from, []byte(s.data)), whole.Decode(s.from, []byte(s.data))
			if got.Title != want.Title || !slices.Equal(facts(got), facts(want)) {
				t.Errorf("%s, segment %d: got %s %q, want %s %q", x.file, i+1, got.Title, facts(got), want.Title, facts(want))
			}
		}
	}
}

func TestSessionsAgreeWithPostgres(t *testing.T) {
	compared := 0
	for _, x := range captures(t) {
		var c Conn
		for i, s := range x.segments {
			session := c.Decode(s.from, []byte(s.data)).Session
			if want, ok := x.held[i]; ok {
				compared++
				if got := asPostgresTells(session); got != want {
					t.Errorf("%s, segment %d: got %s, want %s", x.file, i+1, got, want)
				}
			}
		}
	}
	if compared == 0 {
		t.Error("no capture has a line with =")
	}
}

func asPostgresTells(s *guests.Session) string {
	state := "idle"
	if s.Transaction != 0 {
		state = "in a transaction"
	}
	var locks []string
	for _, l := range s.Locks {
		if l.Shared {
			l.Key += " shared"
		}
		locks = append(locks, l.Key)
	}
	slices.Sort(locks)
	return join(state, "; ", strings.Join(locks, "; "))
}
