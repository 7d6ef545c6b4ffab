package planfile

import (
	"fmt"
	"hash/crc32"
	"hash/fnv"
	"io"
	"strings"

	"distsim/internal/lazyregexp"
)

// unpinnedLine begins the section with a second plan.
const unpinnedLine = "unpinned: # another run with this failure, for regression tests and simctl fixed"

// Unedited reports whether a file is a plan that can be replaced without losing a person's work: it is as Encode wrote
// it. A plan of release 0.11.0 or earlier has no seal to show that.
func Unedited(data []byte) bool {
	root, err := parse("", data)
	if err != nil || root == nil {
		return false
	}
	expect := root.child("expect")
	return expect.child("plan").text == fingerprint(root) && expect.child("seal").text == seal(string(data))
}

// unsealed matches what a seal leaves out: the build, the seal itself, and the line ends of Windows, which Git may add.
var unsealed = lazyregexp.New(`, (build|seal): [^,}\n]*|\r`)

// seal is the checksum of a file, with its results and comments.
func seal(text string) string {
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(unsealed.ReplaceAllString(text, ""))))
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
