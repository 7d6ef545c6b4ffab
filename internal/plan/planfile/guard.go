package planfile

import (
	"bytes"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/goccy/go-yaml/token"
)

// checkBytes refuses what is no text before any of it is parsed.
func checkBytes(name string, data []byte) error {
	if len(data) > maxBytes {
		return &Error{name, 1, 1, fmt.Sprintf("the file has %d bytes; a plan has at most %d", len(data), maxBytes)}
	}
	i := bytes.IndexFunc(data, func(r rune) bool { return r < ' ' && r != '\n' && r != '\r' && r != '\t' || r == 0x7f })
	if i < 0 {
		return nil
	}
	before := data[:i]
	line := 1 + bytes.Count(before, []byte("\n"))
	column := 1 + utf8.RuneCount(before[bytes.LastIndexByte(before, '\n')+1:])
	return &Error{name, line, column, fmt.Sprintf("byte 0x%02x is a control character; a plan is plain text", data[i])}
}

// refused are the tokens that make one piece of YAML mean another, or that a
// plan has no use for.
func refused(t *token.Token) string {
	switch t.Type {
	case token.AnchorType, token.AliasType, token.MergeKeyType:
		return "plans do not support anchors, aliases or merges; write the values out"
	case token.TagType, token.DirectiveType:
		return "plans do not support tags or directives; remove them"
	case token.MappingKeyType:
		return "keys must be plain words; write key: value"
	case token.LiteralType, token.FoldedType:
		return "plans do not support block scalars; write the text in double quotes"
	default:
		return ""
	}
}

// checkTokens refuses the pieces of YAML that plans do not have.
func checkTokens(name string, tokens token.Tokens) error {
	for _, t := range tokens {
		if msg := refused(t); msg != "" {
			return &Error{name, t.Position.Line, t.Position.Column, msg}
		}
	}
	return checkOmitted(name, tokens)
}

// maxOmitted is how many keys and list items may lack a value. The parser moves all later tokens for each.
const maxOmitted = 1000

func checkOmitted(name string, tokens token.Tokens) error {
	tokens = slices.DeleteFunc(slices.Clone(tokens), func(t *token.Token) bool { return t.Type == token.CommentType })
	var open []token.Type // brackets
	omitted := 0
	for i := 1; i+1 < len(tokens); i++ {
		switch t := tokens[i-1].Type; {
		case t == token.MappingStartType, t == token.SequenceStartType:
			open = append(open, t)
		case len(open) > 0 && (t == token.MappingEndType || t == token.SequenceEndType):
			open = open[:len(open)-1]
		}
		if lacksValue(tokens[i-1], tokens[i], tokens[i+1], len(open) > 0 && open[len(open)-1] == token.MappingStartType) {
			omitted++
		}
		if at := tokens[i].Position; omitted > maxOmitted {
			return &Error{name, at.Line, at.Column, fmt.Sprintf("more than %d keys and list items up to here have no value; write one for each", maxOmitted)}
		}
	}
	return nil
}

// lacksValue reports whether t is a dash, a colon or a key in braces that no value follows.
func lacksValue(before, t, next *token.Token, inBraces bool) bool {
	ends := next.Type == token.CollectEntryType || next.Type == token.MappingEndType
	below := next.Position.Line > t.Position.Line
	switch t.Type {
	case token.SequenceEntryType:
		return below && next.Position.Column <= t.Position.Column
	case token.MappingValueType:
		indent := next.Position.Column - before.Position.Column
		return ends || below && (indent < 0 || indent == 0 && next.Type != token.SequenceEntryType)
	case token.MappingEndType:
		return false
	}
	return inBraces && ends && (before.Type == token.CollectEntryType || before.Type == token.MappingStartType)
}
