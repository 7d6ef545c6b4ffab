package traffic

import (
	"strings"

	"distsim/internal/lazyregexp"
)

var whiteSpace = lazyregexp.New(`\s+`)

// sql puts a statement on one line, without its line comments. Strings keep their white space.
func sql(text string) string {
	var out, code strings.Builder // code: since the last string
	for text != "" && out.Len() <= maxTitle {
		t := firstToken(text)
		text = text[len(t.text):]
		switch t.kind {
		case lineComment:
		case stringToken, quotedName:
			out.WriteString(whiteSpace.ReplaceAllString(code.String(), " "))
			out.WriteString(exact(t.text, maxTitle))
			code.Reset()
		default:
			code.WriteString(t.text)
		}
	}
	out.WriteString(whiteSpace.ReplaceAllString(code.String(), " "))
	return strings.Clone(cut(strings.TrimSuffix(strings.TrimSpace(out.String()), ";"), maxTitle))
}
