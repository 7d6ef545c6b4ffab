package hunt_test

import (
	"slices"
	"strings"
	"testing"

	"distsim/internal/hunt"
)

func TestSeedsAreACountOrAList(t *testing.T) {
	for _, c := range []struct {
		typed, text string
		seeds       []uint64
	}{
		{"3", "1-3", []uint64{1, 2, 3}},
		{"7-7", "7-7", []uint64{7}},
		{"8,9,19-20", "8-9,19-20", []uint64{8, 9, 19, 20}},
		{"30,2-4,3,0,30", "0,2-4,30", []uint64{0, 2, 3, 4, 30}},
		{"1,18446744073709551615", "1,18446744073709551615", []uint64{1, 1<<64 - 1}},
	} {
		from, to, gaps, err := hunt.ParseSeeds(c.typed)
		if text := gaps.Text(from, to); err != nil || text != c.text {
			t.Fatalf("%s: got %s, %v, want %s", c.typed, text, err, c.text)
		}
		var looped, offered []uint64
		l := hunt.Loop[bool]{From: from, To: to, Gaps: gaps, Workers: 3,
			Worker: func() func(uint64) (bool, error) { return func(uint64) (bool, error) { return true, nil } },
			Enter:  func(seed uint64, _ bool) bool { looped = append(looped, seed); return true }}
		if err := l.Run(t.Context()); err != nil {
			t.Fatal(err)
		}
		s := hunt.Begin(hunt.Settings{From: from, To: to, Gaps: gaps, Batch: 1})
		s.Drive(hunt.Frontend{Seeds: func(job hunt.Job) { offered = append(offered, job.From) }})
		if !slices.Equal(looped, c.seeds) || !slices.Equal(offered, c.seeds) {
			t.Errorf("%s: a loop runs %v and a session %v, want %v", c.typed, looped, offered, c.seeds)
		}
	}
}

func TestBadSeedsAreRefused(t *testing.T) {
	for typed, want := range map[string]string{
		"0": "must be positive", "8,": "missing", "8,x": "not a seed", "1,9-3": "empty", "10,000": "without commas",
	} {
		if _, _, _, err := hunt.ParseSeeds(typed); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", typed, err, want)
		}
	}
}
