package traffic

import (
	"strings"

	"distsim/internal/lazyregexp"
)

// nestedPassword finds one in SQL that is itself in a string or a comment, as in the body of DO.
var nestedPassword = lazyregexp.New(`(?is)(\bpassword\s+)(?:(?:e|u&)?\\?'|\$\w*\$).+`)

// hideInSQL hides the values of PASSWORD, and the passwords in connection strings. It also reports whether
// a parameter stands for one.
func hideInSQL(text string) (shown string, inParameter bool) {
	if !mayHavePassword(text) {
		return text, false
	}
	var out strings.Builder
	var c passwordContext
	for text != "" {
		t := firstToken(text)
		text = text[len(t.text):]
		switch wasHiding := c.hiding; {
		case c.isPassword(t):
			inParameter = inParameter || t.kind == wordToken && t.text[0] == '$'
			if !wasHiding {
				out.WriteString(hidden)
			}
		case t.kind == stringToken || t.kind == blockComment:
			out.WriteString(nestedPassword.ReplaceAllString(hideInConnectionString(t.text), "$1"+hidden))
		default:
			out.WriteString(t.text)
		}
	}
	return out.String(), inParameter
}

// A passwordContext is what precedes a token.
type passwordContext struct {
	previous string // token, in lower case, unless that is hidden
	ofRole   bool   // the command is about one, so even what is no string is meant as its password
	hiding   bool   // the token just before is a password, or a piece of one
	hid      bool   // the value of previous has been hidden
}

// isPassword must see each token once.
func (c *passwordContext) isPassword(t token) bool {
	if t.kind == spaceToken || t.kind == lineComment || t.kind == blockComment {
		c.hiding = false
		return false
	}
	text := strings.ToLower(t.text)
	expected := c.previous == "password" || c.previous == `"password"` || c.previous == "sslpassword"
	ends := text == ";" || text == "," || text == ")" || text == "null"
	unquoted := c.ofRole && !c.hid
	secret := c.hiding || t.kind == stringToken || unquoted
	c.hiding = expected && !ends && secret
	c.hid = c.hiding
	if c.hiding {
		return true
	}
	begins := (c.previous == "create" || c.previous == "alter") && (text == "role" || text == "user" || text == "group")
	c.ofRole = begins || c.ofRole && text != ";"
	c.previous = text
	return false
}
