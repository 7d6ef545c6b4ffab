package page

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"distsim/checker"
	"distsim/internal/describe/story"
	"distsim/internal/text/phrase"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// WriteAnomaly writes the page of a verdict on a history that has no run, such as one from a file. It draws
// r.Cycle, or else shows r.Detail and r.Ops. Of more than 50 operations it leaves out the middle.
func WriteAnomaly(w io.Writer, title string, r checker.Result) error {
	s := story.OfResult(r)
	s.Property, s.Detail = shorten(s.Property), shorten(s.Detail)
	doc := document{Title: shorten(title), Verdict: r.Verdict.String()}
	doc.Stories = []summary{summaryOf(doc.draw(s, r.Ops), nil)}
	head, err := json.Marshal(doc)
	if err != nil {
		return err
	}
	data, err := deflate(head, nil, nil, nil, nil, nil, nil, nil, nil) // no records, so no columns
	if err != nil {
		return err
	}
	return assemble(w, title, data)
}

// Limits of a drawing.
const (
	firstBoxes   = 40
	lastBoxes    = 10
	longestList  = 12 // elements
	mostBoxSteps = 10
)

// drawing is the operations of a verdict, as src/cycle.ts draws them.
type drawing struct {
	Cycle  []box `json:"cycle,omitempty"`
	Others []box `json:"others,omitempty"` // operations that are not on a cycle
}

// box is an operation, or stands for those that are omitted.
type box struct {
	Omitted int       `json:"omitted,omitempty"`
	Name    string    `json:"name"`
	Outcome string    `json:"outcome"`
	Invoked uint64    `json:"invoked"` // record
	Steps   []boxStep `json:"steps"`
	Edge    *arrow    `json:"edge,omitempty"` // to the next transaction of the cycle
}

type boxStep struct {
	Text   string `json:"text"`
	Edges  []int  `json:"edges,omitempty"`  // the numbers of those that are about it
	Folded int    `json:"folded,omitempty"` // it stands for so many steps
}

type arrow struct {
	Number int `json:"number"` // from 1
	checker.Dependency
}

// draw adds the drawing for a story, whose verdict names these operations. It returns the story without its
// cycle, which the drawing has.
func (d *document) draw(s *story.Story, named []history.Op) *story.Story {
	n := len(s.Cycle)
	if len(named) == 0 || len(named) < n {
		return s
	}
	if d.Drawings == nil {
		d.Drawings = map[string]drawing{}
	}
	d.Drawings[s.Property] = drawing{
		Cycle:  boxes(n, func(i int) box { return boxOf(named[i], arrowOf(s.Cycle, (i+n-1)%n), arrowOf(s.Cycle, i)) }),
		Others: boxes(len(named)-n, func(i int) box { return boxOf(named[n+i], nil, nil) }),
	}
	rest := *s
	rest.Cycle = nil
	return &rest
}

// boxes makes n of them, but one for the middle of a long list.
func boxes(n int, at func(i int) box) (all []box) {
	for i := 0; i < n; i++ {
		if omitted := n - firstBoxes - lastBoxes; i == firstBoxes && omitted > 1 {
			all = append(all, box{Omitted: omitted, Edge: at(i + omitted - 1).Edge})
			i += omitted
		}
		all = append(all, at(i))
	}
	return all
}

func arrowOf(c story.Cycle, i int) *arrow {
	return &arrow{i + 1, checker.Dependency{Kind: shorten(c[i].Kind), Key: shorten(c[i].Key), Text: shorten(c[i].Text)}}
}

// boxOf is an operation between two edges, which may be nil.
func boxOf(op history.Op, in, out *arrow) box {
	b := box{Name: op.ID.String(), Outcome: op.Outcome.String(), Invoked: op.Invoked, Edge: out}
	txn, ok := op.Input.(ops.Txn)
	if !ok {
		b.Steps = callSteps(op)
		return b
	}
	for i, text := range story.TxnSteps(op, longestList) {
		step := boxStep{Text: text}
		if in.isAbout(txn.Steps[i], strings.HasSuffix) {
			step.Edges = append(step.Edges, in.Number)
		}
		if out.isAbout(txn.Steps[i], strings.HasPrefix) {
			step.Edges = append(step.Edges, out.Number)
		}
		b.Steps = append(b.Steps, step)
	}
	b.Steps = fold(b.Steps)
	return b
}

// callSteps are the request and the response of an operation that is not a transaction.
func callSteps(op history.Op) []boxStep {
	const longest = 200
	steps := []boxStep{{Text: shorten(phrase.Cut(op.Call(), longest))}}
	if op.Outcome == history.OK && op.Output != nil {
		steps = append(steps, boxStep{Text: shorten(phrase.Cut(fmt.Sprint("= ", op.Output), longest))})
	}
	return steps
}

// isAbout reports whether a step is at one end of an edge. The first letter of ww, wr and rw says what happened
// at its start, and the second what happened at its end.
func (a *arrow) isAbout(s ops.Step, atEnd func(kind, letter string) bool) bool {
	if a == nil || a.Key != shorten(s.Key) {
		return false
	}
	if s.Kind == ops.StepRead {
		return atEnd(a.Kind, "r")
	}
	return atEnd(a.Kind, "w")
}

// fold shortens a long transaction. It prefers the steps that edges are about, and then the first ones.
func fold(steps []boxStep) (out []boxStep) {
	if len(steps) <= mostBoxSteps {
		return steps
	}
	kept, room := make([]bool, len(steps)), mostBoxSteps-2
	for _, marked := range []bool{true, false} {
		for i := range steps {
			if room > 0 && (len(steps[i].Edges) > 0) == marked {
				kept[i], room = true, room-1
			}
		}
	}
	for i, s := range steps {
		switch {
		case kept[i]:
			out = append(out, s)
		case i == 0 || kept[i-1]:
			out = append(out, boxStep{Folded: 1})
		default:
			out[len(out)-1].Folded++
		}
	}
	return out
}
