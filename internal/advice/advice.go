// Package advice has the remedies that messages name, in the terms of each way to use distsim. A message asks for
// the wording when it is put together, so no finished text, which may quote a user's own, is ever edited.
package advice

import "fmt"

// An Audience is the author of a test.
type Audience uint8

// The audiences.
const (
	GoTest Audience = iota
	Compose
	HistoryFile // given to simctl check

	audiences
)

// An Advice is one row of the table in wordings.go.
type Advice uint8

// For is the advice for an audience. It is "" if that audience cannot follow it.
func (a Advice) For(who Audience) string {
	row := wordings[a]
	switch {
	case who == GoTest:
		return row.goTest
	case who == HistoryFile && row.historyFile != "":
		return row.historyFile
	}
	return row.compose
}

// With is For for an advice whose wordings have verbs of package fmt.
func (a Advice) With(who Audience, args ...any) string { return fmt.Sprintf(a.For(who), args...) }

// After is the advice behind a separator, or "" if the audience cannot follow it.
func (a Advice) After(separator string, who Audience) string {
	if a.For(who) == "" {
		return ""
	}
	return separator + a.For(who)
}

// Wordings are one text for each audience, from code that does not know its reader.
type Wordings [audiences]string

// ForAll words a text for each audience.
func ForAll(text func(Audience) string) *Wordings {
	var all Wordings
	for who := range audiences {
		all[who] = text(who)
	}
	return &all
}
