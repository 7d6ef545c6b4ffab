package stress

import (
	"context"
	"path"
	"slices"
	"strings"
)

// A cause is equal for the tests of a package that fail for the same reason.
type cause struct {
	pkg  *Selection
	what string
}

// lineOf is equal for failures at the same line, and for assertions with the same message apart from its numbers and
// the test's name. It is "" for a failure without a line, and in a process of several tests.
func lineOf(o *Outcome) string {
	switch {
	case o.Test.members != "" || !place.MatchString(o.key):
		return ""
	case o.Kind != "assertion":
		return o.key
	}
	nameless := strings.NewReplacer(o.Name(), "", path.Base(o.Name()), "").Replace(o.Summary)
	return o.key + " " + number.ReplaceAllString(nameless, "")
}

// lackOf names what the messages of a failure show that a guest lacks, or returns "".
func (p *Package) lackOf(o *Outcome) string {
	if m, certain := p.missOf(o); certain {
		return m.String()
	}
	return p.shownCauseOf(o)
}

// constantCause returns what a test lacks that has failed for that in each run, or "". A common line is not enough: one
// test may always fail there, and another only often.
func (t *tally) constantCause() string {
	if t.runs == 0 || t.anyFailed < t.runs {
		return ""
	}
	var all []string
	for _, x := range t.all() {
		for _, g := range x.sorted() {
			what := t.pkg.lackOf(g.example)
			if what == "" {
				return ""
			}
			all = append(all, what)
		}
	}
	slices.Sort(all)
	return strings.Join(slices.Compact(all), "\n")
}

// examineAll examines the first test of each cause before the others. If that one is unsupported, the others get no
// further seeds.
func (s *Sweep) examineAll(ctx context.Context, tallies []*tally, last uint64) error {
	examine := func(t *tally) error { return s.drop(t.pkg, s.examine(ctx, t, last)) }
	var firsts, others []*tally
	byCause, firstOf := map[cause]*tally{}, map[*tally]*tally{}
	for _, t := range tallies {
		c := cause{t.pkg, t.constantCause()}
		if first := byCause[c]; first != nil && c.what != "" {
			others, firstOf[t] = append(others, t), first
		} else {
			firsts, byCause[c] = append(firsts, t), t
		}
	}
	defer s.removeNativeBinaries()
	if err := each(s.Workers, slices.Values(firsts), examine); err != nil {
		return err
	}
	for _, t := range others {
		t.probed = slices.ContainsFunc(firstOf[t].all(), func(x *tally) bool { return x.verdict == Unsupported })
	}
	return each(s.Workers, slices.Values(others), examine)
}

// entryOf is equal for the failures that are one entry of a report, or "".
func (t *tally) entryOf(g *group) string {
	switch result, reason := t.result(); {
	case t.members != "":
	case result != Fail && g != t.sorted()[0]: // an entry that is no FAIL shows only that one
	case result == Unsupported && (t.pkg.lackOf(g.example) != "" || t.pkg.causeOf(g.example) == ""): // not for a sign in its code
		return result + "\n" + reason
	case lineOf(g.example) != "":
		return lineOf(g.example) + "\n" + result + "\n" + reason
	}
	return ""
}

// linkAlike connects each failure with the first one of the same cause.
func linkAlike(tallies []*tally) {
	firsts := map[cause]*group{}
	for _, t := range tallies {
		for _, x := range t.all() {
			for _, g := range x.sorted() {
				c := cause{t.pkg, x.entryOf(g)}
				if first := firsts[c]; first != nil && c.what != "" {
					g.sameAs = first.example.Name()
					first.alike = append(first.alike, g.example.Name())
				} else {
					firsts[c] = g
				}
			}
		}
	}
}
