package traffic

import (
	"regexp"
	"strings"
)

// sqlToken finds the next part of a statement in which white space counts: a comment, a string with or without
// escapes, a quoted name, or the tag that opens a dollar-quoted string.
var sqlToken = regexp.MustCompile(`(?s)--[^\r\n]*|/\*.*?(?:\*/|$)|\b[eE]'(?:[^'\\]|\\.|'')*'?|'[^']*'?|"[^"]*"?|\B\$(?:[A-Za-z_]\w*)?\$`)

var whiteSpace = regexp.MustCompile(`\s+`)

// sql puts a statement on one line, without its line comments. Strings keep their white space.
func sql(text string) string {
	var out strings.Builder
	code := "" // since the last string
	for text != "" && out.Len() <= maxTitle {
		at := sqlToken.FindStringIndex(text)
		if at == nil {
			code, text = code+text, ""
			break
		}
		token := sqlTokenAt(text[at[0]:], at[1]-at[0])
		code, text = code+text[:at[0]], text[at[0]+len(token):]
		switch token[0] {
		case '-':
		case '/':
			code += token
		default:
			out.WriteString(whiteSpace.ReplaceAllString(code, " "))
			out.WriteString(exact(token, maxTitle))
			code = ""
		}
	}
	out.WriteString(whiteSpace.ReplaceAllString(code, " "))
	return strings.Clone(cut(strings.TrimSuffix(strings.TrimSpace(out.String()), ";"), maxTitle))
}

// sqlTokenAt is the first n bytes of a text. If those open a dollar-quoted string, it is all of that.
func sqlTokenAt(text string, n int) string {
	if text[0] != '$' {
		return text[:n]
	}
	if end := strings.Index(text[n:], text[:n]); end >= 0 {
		return text[:n+end+n]
	}
	return text
}
