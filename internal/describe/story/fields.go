package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"distsim/internal/describe/causalslice"
	"distsim/internal/kernel/role"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// Limits on the changes of one step, in characters.
const (
	longestChanges = 80
	longestValue   = 40
)

// change is one view field, before and after a step.
type change struct {
	words string // term 2 → 3
	place int    // in the view
	rank  int    // the lower, the more it says
}

// changes lists the view fields that a step changed: those that the violation names first, and then
// those that seldom change, as many as fit. turn is the step's sentence, if that
// has told the node's new role.
func (t *Teller) changes(r *sim.Record, v sim.Violation, turn string) string {
	if r.Kind == sim.KindBoot && r.Inc == 1 {
		return ""
	}
	var all []change
	for i, f := range r.Fields {
		was, now := t.valueBefore(r, f.Name), f.Value()
		if was == now || turn != "" && isBelief(f.Name) && (!strings.HasSuffix(f.Name, "term") || strings.Contains(turn, " in term ")) {
			continue
		}
		c := change{place: i, rank: t.fieldUse().changes[f.Name]}
		if slices.ContainsFunc(v.Fields, func(p sim.Place) bool { return strings.HasSuffix("."+f.Name, "."+p.Field) }) {
			c.rank = 0
		}
		was, now = differing(t.wall.In(was), t.wall.In(now), v.Subject)
		c.words = fmt.Sprintf("%s %s → %s", t.shortName(f.Name), was, now)
		all = append(all, c)
	}
	slices.SortStableFunc(all, func(a, b change) int { return a.rank - b.rank })
	shown, room := 0, longestChanges
	for ; shown < len(all); shown++ {
		room -= utf8.RuneCountInString(all[shown].words + ", ")
		if room < 0 && shown > 0 {
			break
		}
	}
	slices.SortFunc(all[:shown], func(a, b change) int { return a.place - b.place })
	var list []string
	for _, c := range all[:shown] {
		list = append(list, c.words)
	}
	if shown < len(all) {
		list = append(list, english.Plural(len(all)-shown, "more field"))
	}
	return strings.Join(list, ", ")
}

// isBelief reports whether a field says what a node is, or whom it follows.
func isBelief(field string) bool {
	last := phrase.LastName(field)
	return last == "role" || last == "term" || last == "section" || role.Of(last) == role.Leader
}

// differing shortens two long values to where they differ: to the subject's item of a list, or else by
// leaving out the words that they begin and end with.
func differing(was, now, subject string) (string, string) {
	was, now = printable(was), printable(now)
	if max(len(was), len(now)) > longestValue {
		if a, b := causalslice.About(was, subject), causalslice.About(now, subject); a != b {
			was, now = a, b
		}
	}
	if max(len(was), len(now)) > longestValue {
		was, now = withoutCommon(was, now, ", ")
	}
	if max(len(was), len(now)) > longestValue {
		was, now = withoutCommon(was, now, " ")
	}
	return cmp.Or(fit(was, longestValue), `""`), cmp.Or(fit(now, longestValue), `""`)
}

// withoutCommon puts an ellipsis for the items with which two lists begin, and for those with which they end.
func withoutCommon(x, y, separator string) (string, string) {
	a, b := strings.Split(x, separator), strings.Split(y, separator)
	var head, tail []string
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b, head = a[1:], b[1:], []string{"…"}
	}
	for len(a) > 0 && len(b) > 0 && a[len(a)-1] == b[len(b)-1] {
		a, b, tail = a[:len(a)-1], b[:len(b)-1], []string{"…"}
	}
	join := func(middle []string) string {
		return strings.Join(slices.Compact(slices.Concat(head, middle, tail)), separator)
	}
	return join(a), join(b)
}

// fieldUse is what a whole run says about its view fields.
type fieldUse struct {
	changes map[string]int // by field
	part    string         // with its dot: the one that has most of the fields; "": none has
}

func (t *Teller) fieldUse() *fieldUse {
	if t.fields != nil {
		return t.fields
	}
	t.fields = &fieldUse{changes: map[string]int{}}
	parts := map[string]int{}
	for _, r := range t.trace.Records() {
		for _, f := range r.Fields {
			t.fields.changes[f.Name]++
			if t.fields.changes[f.Name] == 1 {
				parts[f.Name[:strings.IndexByte(f.Name, '.')+1]]++
			}
		}
	}
	for part, n := range parts { // at most one has most
		if 2*n > len(t.fields.changes) {
			t.fields.part = part
		}
	}
	return t.fields
}

// shortName is a field's name without the main part, unless another field has that name.
func (t *Teller) shortName(field string) string {
	use := t.fieldUse()
	if short := strings.TrimPrefix(field, use.part); use.changes[short] == 0 {
		field = short
	}
	return plain(field)
}
