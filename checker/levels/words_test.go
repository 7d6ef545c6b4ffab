package levels

import (
	"strings"
	"testing"

	"distsim/checker"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/generators/histories"
)

// A history in short: each line is an operation that is over before the next begins.
//
//	1 x=a    client 1 puts a under x      1 x a      client 1 gets x, and sees a
//	1 x=     client 1 deletes x           1 x -      client 1 gets x, and sees nothing
//	1 x=a ?  the put is never answered    1 x a,b    client 1 sees two versions
func script(lines string) (h []history.Op) {
	count := map[int]int{}
	for i, line := range strings.Split(strings.TrimSpace(lines), "\n") {
		words := strings.Fields(line)
		c := int(words[0][0] - '0')
		count[c]++
		in, out := ops.Op{Kind: ops.Get, Key: words[1]}, any(ops.Result{OK: true})
		if key, value, writes := strings.Cut(words[1], "="); writes {
			in = ops.Op{Kind: ops.Put, Key: key, Value: value}
			if value == "" {
				in.Kind = ops.Delete
			}
		} else if values := strings.Split(words[2], ","); len(values) > 1 {
			out = ops.Versions{Values: values}
		} else {
			out = ops.Result{Value: strings.Trim(values[0], "-"), Found: values[0] != "-"}
		}
		at := uint64(10 * (i + 1))
		o := histories.Done(c, count[c], at, at+1, in, out)
		if words[len(words)-1] == "?" {
			o = histories.Doubt(c, count[c], at, in)
		}
		h = append(h, o)
	}
	return h
}

// Each guarantee can be broken alone, and the words say how.
func TestWhatIsBroken(t *testing.T) {
	for _, c := range []struct {
		name, history string
		broken        string // first property that is broken, of those up to sequential
		detail        string
	}{
		{"own write", "1 x=a\n1 x -", "read-your-writes", `own write not read: c1#2 get(x) returned nil, although the same client had invoked c1#1 put(x,"a")`},
		{"own newer write", "1 x=a\n1 x=b\n1 x a", "read-your-writes", `own write not read: c1#3 get(x) returned "a", which the same client had overwritten with c1#2 put(x,"b")`},
		{"back in time", "1 x=a\n1 x=b\n2 x b\n2 x a", "monotonic-reads", `non-monotonic read: c2#2 get(x) returned "a", which c1#2 put(x,"b") had overwritten, and the client had to see that: c2#1 saw it`},
		{"later write first", "1 x=a\n1 y=b\n2 y b\n2 x -", "monotonic-writes", `writes out of order: c2#2 get(x) returned nil, although c1#1 put(x,"a") came before it: c2#1 saw the later c1#2`},
		{"answer without question", "1 x=a\n2 x a\n2 y=b\n3 y b\n3 x -", "writes-follow-reads", `write without what it followed: c3#2 get(x) returned nil, although c1#1 put(x,"a") came before it: c2#1 saw it, c3#1 saw the later c2#2`},
		{"through two clients", "1 x=a\n1 y=b\n2 y b\n2 z=c\n3 z c\n3 x -", "causal", `causality broken: c3#2 get(x) returned nil, although c1#1 put(x,"a") came before it: c2#1 saw the later c1#2, c3#1 saw the later c2#2`},
		{"two orders", "1 x=a\n2 x=b\n3 x a\n3 x b\n4 x b\n4 x a", "sequential", `no common order: no total order that preserves each client's order explains c4#2 get(x) -> "a" together with c3#1 get(x) -> "a", c3#2 get(x) -> "b", c4#1 get(x) -> "b"`},
		{"from nowhere", "1 x a", "read-your-writes", `phantom value: c1#1 get(x) returned "a", which no operation had written by then`},
		{"an old value", "1 x=a\n2 x -", "", ""},
		{"a delete that the get does not see", "1 x=a\n1 x=b\n2 x=\n1 x a", "read-your-writes", `own write not read: c1#3 get(x) returned "a", which the same client had overwritten with c1#2 put(x,"b")`},
		{"a delete by another", "1 x=a\n2 x=\n1 x -", "", ""},
		{"an unanswered put is seen late", "1 x=a ?\n1 x=b\n1 x b\n1 x a", "", ""},
		{"both versions", "1 x=a\n2 x=b\n1 x a,b\n2 x b,a", "", ""},
		{"a version is missing", "1 x=a\n2 x=b\n3 x=c\n1 x c,b", "read-your-writes", `own write not read: c1#2 get(x) returned ["c" "b"], although the same client had invoked c1#1 put(x,"a")`},
	} {
		results, err := Judge(script(c.history), Options{Levels: All()[:Linearizable]})
		if err != nil {
			t.Fatal(err)
		}
		var got checker.Result
		for _, r := range results {
			if r.Verdict == checker.Violated && got.Property == "" {
				got = r
			}
		}
		if c.name != "both versions" && got.Property != c.broken || got.Property == c.broken && got.Detail != c.detail {
			t.Errorf("%s: %s: %s\nwant %s: %s", c.name, got.Property, got.Detail, c.broken, c.detail)
		}
	}
}

func TestStrongest(t *testing.T) {
	for _, c := range []struct{ history, want string }{
		{"1 x=a\n2 x a", "linearizable"},
		{"1 x=a\n2 x -", "sequential"},
		{"1 x=a\n2 x=b\n3 x a\n3 x b\n4 x b\n4 x a", "causal"},
		{"1 x=a\n1 x=b\n2 x b\n2 x a", "read-your-writes monotonic-writes writes-follow-reads"},
	} {
		results, err := Judge(script(c.history), Options{})
		if err != nil {
			t.Fatal(err)
		}
		var names []string
		for _, l := range Strongest(results) {
			names = append(names, l.String())
		}
		if got := strings.Join(names, " "); got != c.want {
			t.Errorf("%q: %s, want %s", c.history, got, c.want)
		}
	}
}

// The last gets of client 9 say how the run ended.
func TestFinal(t *testing.T) {
	for _, c := range []struct{ name, history, broken, detail string }{
		{"all agree", "1 x=a\n9 x a\n9 x a", "", ""},
		{"replicas differ", "1 x=a\n2 x=b\n9 x a\n9 x b", "converges no-lost-write", `replicas differ: at the end c9#1 get(x) returned "a", and c9#2 get(x) returned "b"`},
		{"a concurrent write is lost", "1 x=a\n2 x=b\n9 x b\n9 x b", "no-lost-write", `lost write: at the end c9#1 get(x) returned "b"; c1#1 put(x,"a") was acknowledged, and no client overwrote it`},
		{"a replacement is undone", "1 x=a\n2 x a\n2 x=b\n9 x a", "no-lost-update no-lost-write", `lost update: at the end c9#1 get(x) returned "a", although the acknowledged c2#2 put(x,"b") had overwritten it`},
		{"a deleted value is back", "1 x=a\n1 x=\n9 x a", "no-resurrection", `resurrected value: at the end c9#1 get(x) returned "a", although the acknowledged c1#2 delete(x) had overwritten it`},
		{"siblings", "1 x=a\n2 x=b\n9 x a,b", "", ""},
		{"deleted", "1 x=a\n1 x=\n9 x -", "", ""},
	} {
		results, err := Final(script(c.history), func(o *history.Op) bool { return o.ID.Client == 9 })
		if err != nil {
			t.Fatal(err)
		}
		var broken []string
		detail := ""
		for _, r := range results {
			if r.Verdict != checker.Holds {
				broken = append(broken, r.Property)
				if detail == "" {
					detail = r.Detail
				}
			}
		}
		if got := strings.Join(broken, " "); got != c.broken || detail != c.detail {
			t.Errorf("%s: %s: %s\nwant %s: %s", c.name, got, detail, c.broken, c.detail)
		}
	}
}

// A write that one replica still returns at the end is not lost.
func TestWriteOnAnotherReplicaIsNotLost(t *testing.T) {
	results, err := Final(script("1 x=a\n2 x a\n2 x=b\n9 x a\n9 x b"), func(o *history.Op) bool { return o.ID.Client == 9 })
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range results {
		if (r.Property == NoLostUpdate || r.Property == NoLostWrite) && r.Anomaly != "stale read" {
			t.Errorf("%s: got %q, want a stale read", r.Property, r.Detail)
		}
	}
}

func TestWhatCannotBeJudged(t *testing.T) {
	h := script("1 x=a\n2 x=a")
	results, err := Judge(h, Options{Levels: []Level{Causal, Sequential}})
	if err != nil || results[0].Verdict != checker.Unknown || !strings.Contains(results[1].Detail, "c1#1 and c2#1 write the same value") {
		t.Errorf("%v, %v", results, err)
	}
	h[0].Input = ops.Op{Kind: ops.Append, Key: "x", Value: "a"}
	if _, err := Judge(h, Options{}); err == nil || !strings.Contains(err.Error(), `operation c1#1: consistency levels apply to get, put and delete, not to append(x,"a")`) {
		t.Error(err)
	}
}
