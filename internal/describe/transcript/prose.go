package transcript

import (
	"bufio"

	"distsim/internal/text/phrase"
)

// prose puts every line into words.
type prose struct {
	out *bufio.Writer
	o   *Options
}

func (p *prose) begin() {}

func (p *prose) put(l line) {
	text := l.text
	switch l.kind {
	case askLine, hearLine:
		e := phrase.Of(l.r, "")
		e.Text = text
		text = e.Sentence()
	case lastLine:
		p.out.WriteString("(" + plain(text, p.o.ASCII) + ")\n")
		return
	}
	p.out.WriteString(phrase.Seconds(l.at) + " " + plain(text, p.o.ASCII) + "\n")
}
