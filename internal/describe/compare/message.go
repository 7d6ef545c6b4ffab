package compare

import (
	"regexp"
	"strings"

	"distsim/internal/describe/portable"
)

// sameText compares the texts of two records. Unless the comparison is exact, a field that the message has in
// only one build is no difference.
func (c *comparison) sameText(x, y *portable.Record) bool {
	if x.Text == y.Text || c.exact || x.Peer == "" {
		return x.Text == y.Text
	}
	v, w := messageFields(x.Text), messageFields(y.Text)
	for _, f := range v {
		if text, both := w.Get(f.Name); both && text != f.Text {
			return false
		}
	}
	return v != nil && w != nil && len(v) != len(w)
}

var fieldName = regexp.MustCompile(`^[\pL_][\pL\pN_]*:`)

// messageFields splits a message that is printed as {Term:2 Last:{Index:1 Term:1}}; nil for any other text.
func messageFields(text string) portable.Values {
	inner, opens := strings.CutPrefix(text, "{")
	inner, closes := strings.CutSuffix(inner, "}")
	if !opens || !closes {
		return nil
	}
	fields, depth := portable.Values{}, 0
	for word := range strings.FieldsSeq(inner) {
		switch name := fieldName.FindString(word); {
		case depth == 0 && name != "":
			fields = append(fields, portable.Value{Name: name, Text: word})
		case len(fields) == 0:
			return nil
		default:
			fields[len(fields)-1].Text += " " + word
		}
		depth += strings.Count(word, "{") + strings.Count(word, "[") - strings.Count(word, "}") - strings.Count(word, "]")
	}
	return fields
}
