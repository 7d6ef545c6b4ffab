package replicated_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/replicated"
	"distsim/internal/dev/testlevel"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/generators/histories"
)

// script makes a history of operations on the item x, one after another: "+1" inserts at n1 and "-1" removes, "x1" reads
// x and "_1" nothing. After them, ? is an unknown outcome, ! a failure, $ the audit, and ~ overlaps the next operation.
func script(text string) (h []history.Op) {
	for i, word := range strings.Fields(text) {
		from := uint64(10 * (i + 1))
		o := map[byte]history.Op{'+': insert(from, from+1, "x"), '-': insert(from, from+1, "x"), 'x': members(from, from+1, "x"), '_': members(from, from+1)}[word[0]]
		in := o.Input.(ops.CRDT)
		if word[0] == '-' {
			in.Kind = ops.Remove
		}
		o.ID.Client = i + 1
		o.Input = replicated.At{Replica: "n" + word[1:2], Op: in}
		switch word[2:] {
		case "?":
			o = unknown(o)
		case "!":
			o = failed(o)
		case "$":
			o.Audit = true
		case "~":
			o.Returned += 15
		}
		h = append(h, o)
	}
	return h
}

func TestRulesOfRemovals(t *testing.T) {
	const lost, back = "stalled no-lost-write", "stalled no-resurrection"
	const lostAtHome, backAtHome = "violated no-lost-write", "violated no-resurrection"
	for _, c := range []struct{ name, script, addWins, removeWins string }{
		{"insert", "+1 _2 x1$ x2$", "", ""},
		{"own insert is missing", "+1 _1 x1$", lostAtHome, lostAtHome},
		{"insert never arrives", "+1 x1$ _2$", lost, lost},
		{"insert arrives late", "+1 x1$ _2$ x1$ x2$", "", ""},
		{"read during an insert", "+1~ _1 x1$", "", ""},
		{"read during a remove", "+1 _1~ -1 _1$", "", ""},
		{"later remove", "+1 _1 -1 _1$", lostAtHome, lostAtHome},
		{"own remove is undone", "+1 -1 x1 _1$", backAtHome, backAtHome},
		{"remove never arrives", "+1 -1 _1$ x2$", back, back},
		{"remove of what was read", "+1 x2 -2 x1$ x2$", backAtHome, backAtHome},
		{"read at another replica", "+1 x3 -2 x1$ x2$ x3$", "", backAtHome},
		{"read during the remove", "+1 x2~ -2 x1$ x2$", "", backAtHome},
		{"read of one of two inserts", "+1 +3 x2 -2 -3 x1$ x2$ x3$", "", backAtHome},
		{"remove may have observed", "+1 -2 _1$ _2$", "", ""},
		{"insert cannot have been observed", "-2 +1 _1$ _2$", lostAtHome, ""},
		{"insert may have observed", "-2 +1 x1$ x2$", "", ""},
		{"overlap, present", "+1~ -1 x1$", "", ""},
		{"overlap, absent", "-1~ +1 _1$", "", ""},
		{"second insert is lost", "+1 -1 +1 _1$", lostAtHome, lostAtHome},
		{"each removes its own", "+1 -1 +2 -2 x3$ _1$ _2$", back, back},
		{"each inserts again", "-1 +1 -2 +2 _1$ _2$", lostAtHome, ""},
		{"unknown insert, absent", "+1? _1$", "", ""},
		{"unknown insert takes effect late", "+1? -1 x1$", "", ""},
		{"unknown insert was read", "+1? x1 _1$", lost, lost},
		{"unknown insert was read and removed", "+1? x1 -1 x1$", backAtHome, backAtHome},
		{"unknown remove, present", "+1 -1? x1$", "", ""},
		{"unknown remove takes effect late", "-1? +1 _1$", "", ""},
		{"failed insert", "+1! x1$", "violated only-inserted-items", "violated only-inserted-items"},
		{"failed remove", "+1 -1! _1$", lostAtHome, lostAtHome},
		{"only removed", "-1 x1$", "violated only-inserted-items", "violated only-inserted-items"},
		{"divergence", "+1~ -2 x1$ _2$", "stalled converges", "stalled converges"},
		{"no audit", "+1 x1", "unknown converges", "unknown converges"},
		{"replica is not audited", "+1 x2$", "unknown converges", "unknown converges"},
		{"write after the audit", "_2$ +1 x1$", "unknown converges", "unknown converges"},
	} {
		for i, check := range []judge{replicated.AddWins, replicated.RemoveWins} {
			got := ""
			if r := worst(t, check, script(c.script)); r.Verdict != checker.Holds {
				got = fmt.Sprint(r.Verdict, " ", r.Property)
			}
			if want := []string{c.addWins, c.removeWins}[i]; got != want {
				t.Errorf("%s, %s: got %q, want %q", c.name, []string{"AddWins", "RemoveWins"}[i], got, want)
			}
		}
	}
}

func TestReportsOfRemovals(t *testing.T) {
	want(t, replicated.AddWins, `violated [c4#1 c3#1 c1#1 c2#1] lost remove: c4#1 members(k1) at n2 has "x", although c3#1 remove(k1,x) at n2 `+
		`was acknowledged and had observed c1#1 insert(k1,x) at n1, as c2#1 members(k1) at n2 shows; no other insert`, script("+1 x2 -2 x2")...)
	want(t, replicated.AddWins, `violated [c3#1 c2#1 c1#1] lost write: c3#1 members(k1) at n1 lacks "x", although c2#1 insert(k1,x) at n1 `+
		`was acknowledged and began after every remove of it, such as c1#1 remove(k1,x) at n2; an insert wins`, script("-2 +1 _1")...)
	want(t, replicated.RemoveWins, `stalled [c3#1 c1#1 c2#1] lost write: the final read c3#1 members(k1) at n1 lacks "x", although `+
		`c1#1 insert(k1,x) at n1 took effect, as c2#1 members(k1) at n1 shows, and no remove`, script("+1? x1 _1$")...)
}

func TestRemovalsNeedAReplica(t *testing.T) {
	plain := insert(1, 2, "x")
	for _, in := range []any{plain.Input, replicated.At{Op: plain.Input.(ops.CRDT)}, replicated.At{Replica: "n1", Op: ops.CRDT{Kind: ops.Add}}} {
		plain.Input = in
		if _, err := replicated.AddWins([]history.Op{plain}); err == nil || !strings.Contains(err.Error(), "want a replicated.At") {
			t.Errorf("%v: got the error %v", in, err)
		}
	}
}

// event is a write of the reference set, with the writes that its replica had.
type event struct {
	op       ops.CRDT
	observed map[*event]bool
}

// A rule says whether an item with these writes is present.
type rule func(inserts, removes []*event) bool

func every(events []*event, test func(*event) bool) bool {
	return !slices.ContainsFunc(events, func(e *event) bool { return !test(e) })
}

func insertWins(inserts, removes []*event) bool {
	return slices.ContainsFunc(inserts, func(i *event) bool { return every(removes, func(r *event) bool { return !r.observed[i] }) })
}

func removeWins(inserts, removes []*event) bool {
	return slices.ContainsFunc(inserts, func(i *event) bool { return every(removes, func(r *event) bool { return i.observed[r] }) })
}

// removeWinsUntilObserved lets several inserts cancel the removes together.
func removeWinsUntilObserved(inserts, removes []*event) bool {
	return len(inserts) > 0 && every(removes, func(r *event) bool {
		return slices.ContainsFunc(inserts, func(i *event) bool { return i.observed[r] })
	})
}

// reference is a set whose replicas keep all writes, and merge at random.
type reference struct {
	rule  rule
	last  rule         // of the last replica, if it has another
	drops ops.CRDTKind // a replica sometimes forgets a write of this kind
}

func (s reference) read(replica int, has map[*event]bool) (items []string) {
	present := s.rule
	if replica == 2 && s.last != nil {
		present = s.last
	}
	for _, item := range []string{"a", "b", "c"} {
		writes := map[ops.CRDTKind][]*event{}
		for e := range has {
			if e.op.Item == item {
				writes[e.op.Kind] = append(writes[e.op.Kind], e)
			}
		}
		if present(writes[ops.Insert], writes[ops.Remove]) {
			items = append(items, item)
		}
	}
	return items
}

// history has overlapping operations. Some fail, and some of unknown outcome take effect late or never.
func (s reference) history(seed uint64) (h []history.Op) {
	random := rand.New(rand.NewPCG(seed, 1))
	replicas := []map[*event]bool{{}, {}, {}}
	var now uint64
	var open [][]func() // the remaining steps of each operation
	begin := func(replica int, op ops.CRDT, outcome history.Outcome) []func() {
		i := len(h)
		now++
		h = append(h, histories.Doubt(i+1, 1, now, replicated.At{Replica: fmt.Sprint("n", replica+1), Op: op}))
		apply := func() {
			if has := replicas[replica]; op.Kind == ops.Members {
				h[i].Output = ops.CRDTValue{Kind: op.Kind, Items: s.read(replica, has)}
			} else if op.Kind != s.drops || random.IntN(4) > 0 {
				has[&event{op, maps.Clone(has)}] = true
			}
		}
		complete := func() {
			now++
			h[i].Outcome = outcome
			h[i].Returned = now
		}
		return map[history.Outcome][]func(){history.OK: {apply, complete}, history.Failed: {complete}, history.Unknown: {apply}}[outcome]
	}
	for range 10 + random.IntN(120) {
		switch n := random.IntN(6); {
		case n == 0:
			maps.Copy(replicas[random.IntN(3)], replicas[random.IntN(3)])
		case n == 1:
			op := ops.CRDT{Kind: []ops.CRDTKind{ops.Insert, ops.Remove, ops.Members}[random.IntN(3)], Key: "k1"}
			if op.Kind != ops.Members {
				op.Item = string(rune('a' + random.IntN(3)))
			}
			outcome := []history.Outcome{history.Unknown, history.Failed, history.OK}[min(2, random.IntN(10))]
			steps := begin(random.IntN(3), op, outcome)
			if outcome == history.Unknown {
				steps = slices.Insert(steps, 0, slices.Repeat([]func(){func() {}}, random.IntN(20))...)
			}
			open = append(open, steps)
		case len(open) > 0:
			i := random.IntN(len(open))
			open[i][0]()
			if open[i] = open[i][1:]; len(open[i]) == 0 {
				open = slices.Delete(open, i, i+1)
			}
		}
	}
	for i := range 6 {
		maps.Copy(replicas[(i+1)%3], replicas[i%3])
	}
	for replica := range replicas {
		for _, step := range begin(replica, ops.CRDT{Kind: ops.Members, Key: "k1"}, history.OK) {
			step()
		}
		h[len(h)-1].Audit = true
	}
	return h
}

func TestCorrectSetsWithRemovalsPass(t *testing.T) {
	for seed := range uint64(testlevel.Size(500, 3000)) {
		want(t, replicated.AddWins, "holds", reference{rule: insertWins}.history(seed)...)
		want(t, replicated.RemoveWins, "holds", reference{rule: removeWins}.history(seed)...)
		want(t, replicated.RemoveWins, "holds", reference{rule: removeWinsUntilObserved}.history(seed)...)
		if t.Failed() {
			t.Fatalf("seed %d", seed)
		}
	}
}

func TestMutantsOfSetsWithRemovals(t *testing.T) {
	for _, c := range []struct {
		check    judge
		mutant   reference
		property string
	}{
		{replicated.AddWins, reference{rule: insertWins, drops: ops.Insert}, "no-lost-write"},
		{replicated.AddWins, reference{rule: insertWins, drops: ops.Remove}, "no-resurrection"},
		{replicated.AddWins, reference{rule: removeWins}, "no-lost-write"},
		{replicated.AddWins, reference{rule: insertWins, last: removeWins}, "converges"},
		{replicated.RemoveWins, reference{rule: removeWins, drops: ops.Insert}, "no-lost-write"},
		{replicated.RemoveWins, reference{rule: removeWins, drops: ops.Remove}, "no-resurrection"},
		{replicated.RemoveWins, reference{rule: insertWins}, "no-resurrection"},
		{replicated.RemoveWins, reference{rule: removeWins, last: insertWins}, "converges"},
	} {
		found := 0
		for seed := range uint64(200) {
			if r := worst(t, c.check, c.mutant.history(seed)); r.Verdict.Broken() && r.Property == c.property {
				found++
			}
		}
		t.Logf("%s: %d of 200 seeds", c.property, found)
		if found == 0 {
			t.Errorf("no seed of %+v violates %s", c.mutant, c.property)
		}
	}
}
