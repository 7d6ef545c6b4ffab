package transcript

import "distsim/internal/describe/nodenames"

// named is a page of a run whose nodes have names.
type named struct {
	page
	names *nodenames.Names
}

// begin adds the numbers, which head the columns and which plans use.
func (n named) begin() {
	n.page.begin()
	n.page.put(line{kind: lastLine, text: n.names.Legend()})
}

func (n named) put(l line) {
	n.names.Replace(&l.text)
	n.page.put(l)
}
