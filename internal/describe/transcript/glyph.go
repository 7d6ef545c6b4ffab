package transcript

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"distsim/internal/kernel/role"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
)

// glyphs are the signs of a table.
type glyphs struct {
	leader, candidate, follower, up, down, paused string
	acts, asked, heard, rule                      string
}

func glyphsOf(ascii bool) glyphs {
	if ascii {
		return glyphs{"*", "?", ".", "o", "x", "=", ">", ">", "<", "-"}
	}
	return glyphs{"★", "?", "·", "○", "✗", "‖", "▸", "»", "«", "━"}
}

// of is the sign of a node's state.
func (g *glyphs) of(n *node) string {
	switch {
	case !n.up:
		return g.down
	case n.paused:
		return g.paused
	}
	name := strings.ToLower(n.value("role"))
	switch role.Of(name) {
	case role.Leader, role.Holder:
		return g.leader
	case role.Candidate, role.PreCandidate:
		return g.candidate
	case role.Follower, role.Standby:
		return g.follower
	}
	if name == "" {
		return g.up
	}
	return plain(initial(name), true)
}

// initial is the first character of a custom role, which is its sign.
func initial(name string) string {
	_, size := utf8.DecodeRuneInString(name)
	return name[:size]
}

// legend explains the signs; met are the rarer words that turn up, others the roles that
// are shown by a letter.
func (g *glyphs) legend(met, others []string) string {
	leads, follows := append(role.Leader.Names(), role.Holder.Names()...), append(role.Follower.Names(), role.Standby.Names()...)
	text := g.leader + " " + either(leads, met) + "   " + g.candidate + " candidate   " + g.follower + " " + either(follows, met) + "   "
	for _, name := range others {
		text += plain(initial(name), true) + " " + plain(name, true) + "   "
	}
	return text + g.up + " up   " + g.paused + " paused   " + g.down + " down"
}

// either lists the first two words, and those of the others that were met.
func either(words, met []string) string {
	told := slices.Clone(words[:2])
	for _, w := range words[2:] {
		if slices.Contains(met, w) {
			told = append(told, w)
		}
	}
	return english.Or(told)
}

// longest is how much of one value or summary a line shows.
const longest = 72

// plain makes foreign text fit for a line: what cannot be printed becomes a
// space, and in ASCII the other characters their nearest kin.
func plain(s string, ascii bool) string {
	return strings.Map(func(r rune) rune {
		if ascii && r > unicode.MaxASCII {
			return '?'
		}
		return r
	}, phrase.Printable(spelled(s, ascii)))
}

// spelled writes the signs that this package uses in texts in ASCII.
func spelled(s string, ascii bool) string {
	if !ascii {
		return s
	}
	return strings.NewReplacer("…", "...", "→", "->", "←", "<-", "✗", "x", "×", "x", "–", "-", "·", ".").Replace(s)
}
