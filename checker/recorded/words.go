package recorded

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// unquoteResults makes results spell values as the file does. The operations hold values in EDN, and
// some checkers put quotes around them.
func unquoteResults(results []checker.Result, err error) ([]checker.Result, error) {
	for i := range results {
		r := &results[i]
		r.Detail, r.Key, r.Ops = unquoted(r.Detail), unquoted(r.Key), slices.Clone(r.Ops)
		for j := range r.Ops {
			o := &r.Ops[j]
			o.Asked = unquoted(o.Call())
			if out, ok := o.Output.(ops.KafkaResult); ok {
				o.Output = request(unquoted(out.String()))
			}
		}
	}
	return results, err
}

// unquoted removes one level of quotes from each string in a sentence.
func unquoted(sentence string) string {
	var b strings.Builder
	for {
		i := strings.IndexByte(sentence, '"')
		token, err := strconv.QuotedPrefix(sentence[max(i, 0):])
		if i < 0 || err != nil {
			return b.String() + sentence
		}
		text, _ := strconv.Unquote(token)
		b.WriteString(sentence[:i] + text)
		sentence = sentence[i+len(token):]
	}
}

// protected is a text that unquoted gives back.
func protected(text string) string {
	if strings.Contains(text, `"`) {
		return strconv.Quote(text)
	}
	return text
}

// withProtectedNames copies a history of sets, whose checker quotes elements but not keys and calls.
func withProtectedNames(h []history.Op) []history.Op {
	h = slices.Clone(h)
	for i := range h {
		in := h[i].Input.(ops.CRDT)
		in.Key = protected(in.Key)
		h[i].Input, h[i].Asked = in, protected(h[i].Asked)
	}
	return h
}

// condense makes one result of those of several properties and keys, if all hold. It has the detail of
// the main property on the first key, and the name of the model if there are other properties. A run keeps
// them apart, as its properties have the same names whether they hold or not.
func (h *History) condense(results []checker.Result, main string) []checker.Result {
	if h.run != nil || slices.ContainsFunc(results, func(r checker.Result) bool { return r.Verdict != checker.Holds }) {
		return results
	}
	keys := slices.DeleteFunc(slices.Clone(results), func(r checker.Result) bool { return r.Property != main })
	r := keys[0]
	for _, other := range keys[1:] {
		r.Key, r.Checked = "", r.Checked+other.Checked
	}
	if len(keys) > 1 {
		r.Detail += fmt.Sprintf("; %s too", english.Count(len(keys)-1, "other key passes", "other keys pass"))
	}
	if len(keys) < len(results) {
		r.Property = h.Model.Name
	}
	return []checker.Result{r}
}
