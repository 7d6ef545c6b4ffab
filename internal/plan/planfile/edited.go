package planfile

import (
	"fmt"
	"hash/fnv"
	"io"
	"strings"
)

// unpinnedLine begins the section with a second plan.
const unpinnedLine = "unpinned: # another run with this failure, for regression tests and simctl fixed"

// Unedited reports whether a file is a plan that can be replaced without losing a person's work: it has the
// fingerprint of its content, and comments only where plans are written with some. The fingerprint leaves out
// the sections expect and unpinned, which are results.
func Unedited(data []byte) bool {
	root, err := parse("", data)
	if err != nil || root == nil {
		return false
	}
	for line := range strings.Lines(string(data)) {
		if strings.TrimSpace(line) == unpinnedLine {
			continue
		}
		key, _, _ := strings.Cut(line, ":")
		unquoted := !strings.ContainsAny(line, `"'`) || strings.Index(line, " #") > strings.LastIndexAny(line, `"'`)
		if strings.HasPrefix(strings.TrimSpace(line), "#") || line[0] != ' ' && key != "workload" && unquoted && strings.Contains(line, " #") {
			return false
		}
	}
	return root.child("expect").child("plan").text == fingerprint(root)
}

// child is the value of a key, or an empty node.
func (n *node) child(key string) *node {
	for _, p := range n.pairs {
		if p.key.text == key {
			return p.value
		}
	}
	return &node{}
}

// fingerprint identifies what a plan asks for, whatever it expects. Comments, quotes and
// spaces do not count, so that a plan can be explained without becoming another.
func fingerprint(root *node) string {
	h := fnv.New64a()
	for _, p := range root.pairs {
		if p.key.text != "expect" && p.key.text != "unpinned" {
			p.key.spell(h)
			p.value.spell(h)
		}
	}
	return fmt.Sprintf("%016x", h.Sum64())
}

// spell writes the node so that different trees give different texts.
func (n *node) spell(w io.Writer) {
	text := n.text
	if strings.EqualFold(text, "true") || strings.EqualFold(text, "false") { // programs write True
		text = strings.ToLower(text)
	}
	fmt.Fprintf(w, "%d %q (", n.shape, text)
	for _, item := range n.items {
		item.spell(w)
	}
	for _, p := range n.pairs {
		p.key.spell(w)
		p.value.spell(w)
	}
	fmt.Fprint(w, ")")
}
