package causalslice

import (
	"cmp"
	"strings"
	"unicode"

	"distsim/sim"
)

// beginAtSubject starts at what a field last said of one lock or transaction of many, as a
// later change of the field may be about another one, and hide it. Such a violation is
// often about a pair, so the value before, if it was another, is evidence as well. It
// reports whether the field ever spoke of the subject.
func (s *slicer) beginAtSubject(p sim.Place, subject string) (found bool) {
	changes := between(s.changes[p], 0, s.until)
	latest := ""
	for i := len(changes) - 1; i >= 0; i-- {
		r, before := s.at(changes[i]), ""
		if i > 0 {
			before = About(s.value(p, s.at(changes[i-1])), subject)
		}
		now := About(s.value(p, r), subject)
		if now == before || found && (now == "" || now == latest) { // about others, or hidden by another
			continue
		}
		s.take(Item{Seq: r.Seq, Why: "shows the violation", Note: p.Field + " " + cmp.Or(now, subject+" is gone")}, reachOfStart)
		s.rest(r)
		if found {
			break
		}
		found, latest = true, now
	}
	return found
}

// About is the part of a field's value that speaks of a subject, where the value is a list:
// c1#1 of "c1#1 prepared, c2#1 waits" is "c1#1 prepared". It is "" if there is none.
func About(value, subject string) string {
	for part := range strings.SplitSeq(value, ", ") {
		if Mentions(part, subject) {
			return part
		}
	}
	return ""
}

// Mentions reports whether a text has a name in it, and not only as a part of a longer one.
func Mentions(text, name string) bool {
	for rest := text; name != ""; {
		i := strings.Index(rest, name)
		if i < 0 {
			return false
		}
		before, after := []rune(rest[:i]), []rune(rest[i+len(name):])
		if (len(before) == 0 || !inName(before[len(before)-1])) && (len(after) == 0 || !inName(after[0])) {
			return true
		}
		rest = rest[i+len(name):]
	}
	return false
}

func inName(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || r == '#' || r == '@' || r == '\''
}
