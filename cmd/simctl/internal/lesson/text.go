package lesson

import (
	"fmt"
	"strconv"
	"strings"

	"distsim/internal/lazyregexp"
)

// block collects the lines between two blank ones as a Text, or as the Code that shows a table.
type block struct {
	text   []byte
	lists  []list // that are open, the outermost first
	table  bool
	quoted bool
}

// list is one level of a nested list.
type list struct {
	indent int
	number int // of its last item; 0 for a bullet
}

// maxNesting is how many levels of lists are told apart.
const maxNesting = 8

var listItem = lazyregexp.New(`^( *)(?:[-*+•]|(\d{1,9})[.)]) +(\S.*)$`)

func isTableRow(raw string) bool {
	line := strings.TrimSpace(raw)
	return strings.HasPrefix(line, "|") && strings.HasSuffix(line, "|")
}

// add adds a line of the file. As in Markdown, only the number 1 begins a list in the middle of a paragraph.
func (b *block) add(raw string) {
	m := listItem.FindStringSubmatch(strings.TrimRight(raw, " "))
	switch {
	case isTableRow(raw):
		b.table = true
		b.join("\n", strings.TrimSpace(raw))
	case m != nil && (m[2] == "" || m[2] == "1" || len(b.text) == 0 || len(b.lists) > 0):
		number, _ := strconv.Atoi(m[2])
		b.join("\n", b.marker(len(m[1]), number)+m[3])
	default:
		b.join(" ", strings.TrimSpace(raw))
	}
}

// marker is how a list item begins in a Text. Numbers count on from that of the first item.
func (b *block) marker(indent, number int) string {
	for len(b.lists) > 1 && indent < b.lists[len(b.lists)-1].indent {
		b.lists = b.lists[:len(b.lists)-1]
	}
	if n := len(b.lists); n == 0 || n < maxNesting && indent >= b.lists[n-1].indent+2 {
		b.lists = append(b.lists, list{indent: indent})
	}
	l, margin := &b.lists[len(b.lists)-1], strings.Repeat("  ", len(b.lists)-1)
	if number > 0 && l.number > 0 {
		number = l.number + 1
	}
	if l.number = number; number == 0 {
		return margin + "- "
	}
	return fmt.Sprintf("%s%d. ", margin, number)
}

func (b *block) addQuote(text string, continued bool) {
	if b.quoted = true; continued && !listItem.MatchString(text) {
		b.join(" ", text)
	} else {
		b.join("\n", "> "+text)
	}
}

func (b *block) join(separator, text string) {
	if len(b.text) > 0 {
		b.text = append(b.text, separator...)
	}
	b.text = append(b.text, text...)
}

func (b *block) isParagraph() bool { return !b.table && !b.quoted && len(b.lists) == 0 }

// take returns the text and empties the block.
func (b *block) take() string {
	text := string(b.text)
	*b = block{}
	return text
}

// lineMarker matches the start of a list item or a quotation in a Text.
var lineMarker = lazyregexp.New(`^ *(-|\d+\.|>) `)

// inline matches the markup within a line: code, an escaped character, a link or image, and strong or simple
// emphasis. The site has the same expression in src/widgets.ts.
var inline = lazyregexp.New("(`[^`]+`)" + `|\\([*_\[\]<>#|])|(?:!\[\]|!?\[([^\[\]]+)\])\(((?:[^()\s]|\([^()\s]*\))+)\)` +
	`|\*\*([^*]+)\*\*|\b__([^_]+)__\b|\*([^*\s](?:[^*]*[^*\s])?)\*|\b_([^_]+)_\b`)

// unmarked is a text for a terminal: without emphasis, and with the address of a link behind its words.
func unmarked(text string) string {
	return inline.ReplaceAllStringFunc(text, func(found string) string {
		m := inline.FindStringSubmatch(found)
		if words, address := m[3], m[4]; address != "" {
			return words + " (" + address + ")"
		}
		return strings.Join(m[1:], "")
	})
}
