package planfile

import (
	"errors"
	"fmt"
	"strings"

	"github.com/goccy/go-yaml"

	"distsim/internal/lazyregexp"
)

// syntaxError is an error of the YAML parser, with what to do about it.
func syntaxError(name string, err error) error {
	var s *yaml.SyntaxError
	if errors.As(err, &s) && s.Token != nil && s.Token.Position != nil {
		return &Error{name, s.Token.Position.Line, s.Token.Position.Column, advice(s.Message)}
	}
	return &Error{name, 1, 1, err.Error()}
}

// twice is what the parser says of a key that is there already.
var twice = lazyregexp.New(`mapping key "(.*)" already defined at \[(\d+):`)

// advice is what the parser says, for people who do not know its terms.
func advice(msg string) string {
	if m := twice.FindStringSubmatch(msg); m != nil {
		return fmt.Sprintf("%s is already on line %s; remove one, or begin a new list item with a dash", m[1], m[2])
	}
	for _, a := range []struct{ parser, ours string }{
		{"found character '\t'", "there is a tab; indent with spaces"},
		{"mapping value is not allowed", "there is a second key on this line, or the line is indented differently from its neighbours; give every key a line of its own, at one column, and put text with a colon in double quotes"},
		{"value is not allowed", "unexpected value; indent it like the other lines of its list or mapping, and look for an extra bracket"},
		{"unexpected key name", "this line is not a key with a value; write key: value, or begin it with # if it is a comment"},
		{"non-map value is specified", "this line is not a key with a value; write key: value, with a space after the colon"},
		{"mapping end token", "this { is never closed; end it with }"},
		{"sequence end token", "this [ is never closed; end it with ]"},
		{"',' or '}' must be", "a comma or } is missing before this"},
		{"',' or ']' must be", "a comma or ] is missing before this"},
		{"could not find '", "this closing bracket has no opening one; remove it"},
		{"-quoted text", "this quote is never closed; add the closing quote"},
		{"is a reserved character", "a string cannot begin with this character; put it in double quotes"},
	} {
		if strings.Contains(msg, a.parser) {
			return a.ours
		}
	}
	return "this cannot be read as YAML: " + msg
}
