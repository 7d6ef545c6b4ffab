package phrase_test

import (
	"slices"
	"testing"
	"time"

	"distsim/internal/text/phrase"
	"distsim/sim"
)

func TestClockShowsMicrosecondsOfFastProtocols(t *testing.T) {
	for want, times := range map[string][]int64{
		"0.000480s": {50e3, 200e3, 480e3},
		"0.082s":    {21e6, 23e6, 82e6},
		"0.021s":    {21e6, 21e6 + 1e3, 21e6 + 2e3}, // a restart is over in microseconds
		"1.500s":    {1500e6, 1500.2e6, 1500.4e6},
	} {
		clock := phrase.Clock(times, func(ns int64) int64 { return ns })
		if got := clock(times[2]); got != want {
			t.Errorf("%v: got %s, want %s", times, got, want)
		}
	}
}

func TestSentence(t *testing.T) {
	n1, n2 := sim.Server(1), sim.Server(2)
	for _, test := range []struct {
		core       sim.Core
		text, want string
	}{
		{sim.Core{Kind: sim.KindSend, Node: n1, Peer: n2}, "term 3", "n1 sends to n2: Vote term 3"},
		{sim.Core{Kind: sim.KindSend, Node: n1, Peer: n2, Fate: sim.Duplicated}, "{}", "n1 sends to n2: Vote"},
		{sim.Core{Kind: sim.KindSend, Node: n1, Peer: n2, Fate: sim.Lost}, "", "n1 sends to n2: Vote (lost)"},
		{sim.Core{Kind: sim.KindDeliver, Node: n2, Peer: n1}, "", "n2 receives from n1: Vote"},
		{sim.Core{Kind: sim.KindDeliver, Node: n2, Peer: n2}, "", "n2 receives from itself: Vote"},
		{sim.Core{Kind: sim.KindMiss, Node: n2, Peer: n1, Fate: sim.Down}, "", "n2 does not receive from n1: Vote (n2 is down)"},
		{sim.Core{Kind: sim.KindMiss, Node: n2, Peer: n1, Fate: sim.Cut}, "", "n2 does not receive from n1: Vote (cut in flight)"},
		{sim.Core{Kind: sim.KindUnsent, Node: n1, Peer: n2}, "", "n1 does not send to n2: Vote (it was waiting for a sync)"},
		{sim.Core{Kind: sim.KindTimer, Node: n1}, "", "n1: timer Vote fires"},
		{sim.Core{Kind: sim.KindBoot, Node: n1, Inc: 2}, "", "n1 starts again"},
		{sim.Core{Kind: sim.KindHalt, Node: n1}, "disk full", "n1 halts: disk full"},
		{sim.Core{Kind: sim.KindSync, Node: n1, Fate: sim.Lost}, "", "n1 fails to sync Vote"},
		{sim.Core{Kind: sim.KindInvoke, Node: sim.Client(1)}, "c1#1 get(k1)", "c1 invokes c1#1 get(k1)"},
		{sim.Core{Kind: sim.KindClock, Node: n1, K: 500}, "", "n1: the clocks run at +500 ppm"},
		{sim.Core{Kind: sim.KindFault}, "crash", "fault: crash"},
	} {
		if got := phrase.Of(&sim.Record{Core: test.core, Text: test.text}, "Vote").Sentence(); got != test.want {
			t.Errorf("got %q, want %q", got, test.want)
		}
	}
}

func TestKindOfALaterBuild(t *testing.T) {
	e := phrase.Event{Kind: "migrate", Node: "n1", Text: "to rack 2"}
	if got, want := e.Sentence(), "n1: migrate: to rack 2"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFormats(t *testing.T) {
	for want, got := range map[string]string{
		"61.009s":  phrase.Seconds(61*time.Second + 9999*time.Microsecond),
		"Append":   phrase.Bare("raft/raft.Append"),
		"a  [0m b": phrase.Printable("a\n\x1b[0m\u202eb"),
		"→→…":      phrase.Cut("→→ →→", 4),
		"→→ →→":    phrase.Cut("→→ →→", 5),
		"no limit": phrase.Cut("no limit", 0),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestWrap(t *testing.T) {
	for _, test := range []struct {
		text  string
		width int
		want  []string
	}{
		{"", 10, []string{""}},
		{"one two", 10, []string{"one two"}},
		{"one two three", 7, []string{"one two", "three"}},
		{"abcdefghijkl", 5, []string{"abcde", "fghij", "kl"}},
		{"a bcdefghijkl", 6, []string{"a bcde", "fghijk", "l"}},
		{"→→→→ →→", 4, []string{"→→→→", "→→"}},
		{"xy", 0, []string{"x", "y"}},
	} {
		if got := phrase.Wrap(test.text, test.width); !slices.Equal(got, test.want) {
			t.Errorf("Wrap(%q, %d): got %q, want %q", test.text, test.width, got, test.want)
		}
	}
}
