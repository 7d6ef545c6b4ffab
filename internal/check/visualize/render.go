package visualize

import (
	"bytes"
	"errors"
	"fmt"
	"html"
	"maps"
	"slices"

	"github.com/anishathalye/porcupine"

	"distsim/internal/text/escape"
	"distsim/sim/history"
)

// These bound descriptions, in characters.
const (
	longestLabel   = 100
	longestTooltip = 1000
)

// render lets Porcupine search every part, and draw the orders that it has found.
func (p *Page) render() ([]byte, error) {
	s := newSearch(p.sources)
	if len(s.parts) == 0 {
		return nil, errors.New("no operation succeeded, so there is no history to draw")
	}
	var text bytes.Buffer
	go func() {
		s.done <- p.draw(&text, s)
	}()
	if err := <-s.done; err != nil {
		return nil, err
	}
	return text.Bytes(), nil
}

func (p *Page) draw(text *bytes.Buffer, s *search) (err error) {
	defer func() {
		if fault := recover(); fault != nil { // Porcupine replays each order
			err = fmt.Errorf("the model's Step must be deterministic, and must not modify its state: %v", fault)
		}
	}()
	model := s.model()
	_, info := porcupine.CheckOperationsVerbose(model, nil, 0)
	s.over = true
	for _, orders := range info.PartialLinearizations() {
		slices.SortFunc(orders, slices.Compare) // they come in the order of a map
	}
	info.AddAnnotations(append(p.annotations(s.parts), p.faultAnnotations()...))
	return porcupine.Visualize(model, info, text)
}

// annotations mark the violations, and the parts whose search was cut short.
func (p *Page) annotations(parts []*part) (list []porcupine.Annotation) {
	add := func(op history.Op, label, details string) {
		list = append(list, porcupine.Annotation{
			Tag: "checker", Start: int64(op.Invoked), End: int64(op.Returned),
			Description: label, Details: oneLine(details, longestTooltip), BackgroundColor: "#fcc",
		})
	}
	for _, v := range p.violations {
		add(v.Culprit, fmt.Sprintf("%v: %s", v.Culprit.ID, v.Anomaly), v.Detail)
	}
	for _, part := range parts {
		if first := part.Ops[0]; part.steps > mostSteps {
			add(first, "incomplete search", fmt.Sprintf("The partition of %v may have longer orders than those shown.", first.ID))
		}
	}
	return list
}

// faultAnnotations have a row for each kind of fault, and further rows for faults of one kind that overlap.
func (p *Page) faultAnnotations() (list []porcupine.Annotation) {
	busyUntil := map[string]uint64{}
	for _, f := range p.Faults {
		row := f.Kind
		for n := 2; busyUntil[row] > f.From; n++ {
			row = fmt.Sprint(f.Kind, " ", n)
		}
		busyUntil[row] = f.To
		list = append(list, porcupine.Annotation{
			Tag: row, Start: int64(f.From), End: int64(f.To),
			Description: oneLine(f.Words, longestLabel), Details: oneLine(f.Words, longestTooltip), BackgroundColor: "#fec",
		})
	}
	return list
}

// operations has a list for each part. An operation of unknown outcome lasts until the end.
func operations(parts []*part) [][]porcupine.Operation {
	var all []history.Op
	for _, p := range parts {
		all = append(all, p.Ops...)
	}
	rows, last := Rows(all), uint64(0)
	for i := range all {
		last = max(last, all[i].Invoked, all[i].Returned)
	}
	lists := make([][]porcupine.Operation, len(parts))
	for n, p := range parts {
		for i := range p.Ops {
			o := &p.Ops[i]
			x := porcupine.Operation{ClientId: rows[o.Process], Input: call{o, p}, Call: int64(o.Invoked), Return: int64(o.Returned)}
			if o.Outcome == history.Unknown {
				x.Return = int64(last) + 1
			}
			lists[n] = append(lists[n], x)
		}
	}
	return lists
}

// Rows numbers the processes from 0 without gaps, because the page has a row for each number up to the largest.
func Rows(h []history.Op) map[int]int {
	rows := map[int]int{}
	for i := range h {
		rows[h[i].Process] = 0
	}
	for i, process := range slices.Sorted(maps.Keys(rows)) {
		rows[process] = i
	}
	return rows
}

// tooltip escapes a text that the page would take for HTML.
func tooltip(text string) string { return html.EscapeString(oneLine(text, longestTooltip)) }

func oneLine(text string, longest int) string {
	runes := []rune(escape.Line(text))
	if len(runes) > longest {
		runes = append(runes[:longest-1], '…')
	}
	return string(runes)
}
