package story_test

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"

	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/sim"
)

// report is the data of an HTML report, read as its script reads it.
type report struct {
	Stories             []summary
	Nodes, Kinds, Fates []string
	Types               []string
	Forms               []int
	Beliefs             [][6]any
	Faults              []struct {
		From, To uint64
		Words    string
	}
	Walls []struct {
		From, To uint64
		Sides    [][]int
		Neither  []int
		Cuts     []cutLink
	}
	rows []row
}

// row is a record as the report has it.
type row struct {
	micros, cause                     uint64
	kind, fate, node, peer, typ, text string
}

func reportOf(t *testing.T, r *run.Result) *report {
	t.Helper()
	packed, err := page.Pack(page.Run{Result: r})
	if err != nil {
		t.Fatal(err)
	}
	data, err := io.ReadAll(flate.NewReader(bytes.NewReader(packed)))
	if err != nil {
		t.Fatal(err)
	}
	var parts [9][]byte
	rest := data[4*len(parts):]
	for i := range parts {
		size := binary.LittleEndian.Uint32(data[4*i:])
		parts[i], rest = rest[:size], rest[size:]
	}
	doc := &report{}
	if err := json.Unmarshal(parts[0], doc); err != nil {
		t.Fatal(err)
	}
	doc.readRows(parts)
	doc.addMaps(t, r)
	return doc
}

// addMaps gives the steps the maps that an export has, and a report omits.
func (d *report) addMaps(t *testing.T, r *run.Result) {
	t.Helper()
	for i, s := range r.Stories() {
		for j, step := range s.Steps {
			data, err := json.Marshal(step.Map)
			if err == nil {
				err = json.Unmarshal(data, &d.Stories[i].Steps[j].Map)
			}
			if err != nil {
				t.Fatal(err)
			}
		}
	}
}

func (d *report) node(number int) string {
	if number == 0 {
		return "-"
	}
	return d.Nodes[number-1]
}

func (d *report) readRows(parts [9][]byte) {
	const times, forms, causes, texts, changes, stringTable = 1, 2, 3, 4, 5, 6
	next := func(column int) uint64 {
		x, n := binary.Uvarint(parts[column])
		parts[column] = parts[column][n:]
		return x
	}
	table, known := strings.Split("\x00"+string(parts[stringTable]), "\x00"), uint64(0)
	text := func(ref uint64) string {
		if ref == 0 {
			return ""
		}
		if ref == 1 {
			known++
			return table[known]
		}
		return table[known+2-ref]
	}
	micros, changed := uint64(0), next(changes)
	for seq := uint64(1); len(parts[times]) > 0; seq++ {
		micros += next(times)
		form := d.Forms[6*next(forms):]
		d.rows = append(d.rows, row{micros, next(causes), d.Kinds[form[0]], d.Fates[form[1]], d.node(form[2]), d.node(form[3]), d.Types[form[4]], text(next(texts))})
		for changed == seq && len(parts[changes]) > 0 {
			next(changes)
			text(next(changes))
			changed += next(changes)
		}
	}
}

func (o *oracle) report(d *report) {
	for i := range d.Stories {
		o.summary(&d.Stories[i])
	}
	o.rows(d)
	for _, f := range d.Faults {
		o.where = fmt.Sprintf("report, fault %+v", f)
		r := o.at(f.From)
		end := o.end(r)
		o.require(r.Kind == sim.KindFault && (end == nil && f.To == 0 || end != nil && end.Seq == f.To), "these are not its records")
		o.faultWords(f.Words, r)
	}
	const mostBeliefs = 40 // each costs a pass over the trace
	for i := 0; i < len(d.Beliefs); i += 1 + len(d.Beliefs)/mostBeliefs {
		b := d.Beliefs[i]
		o.where = fmt.Sprintf("report, belief %v", b)
		s, flags := o.state(d.node(int(b[0].(float64))), uint64(b[1].(float64))), int(b[4].(float64))
		o.require(b[2] == s.fields["role"] && (flags&4 != 0) == s.down && (flags&8 != 0) == s.paused, "the node is %+v", s)
	}
	o.walls(d)
}

func (o *oracle) rows(d *report) {
	o.where = "report"
	if !o.require(len(d.rows) == len(o.records), "%d rows for %d records", len(d.rows), len(o.records)) {
		return
	}
	for i, got := range d.rows {
		r := &o.records[i]
		want := row{uint64(r.At) / 1000, 0, r.Kind.String(), r.Fate.String(), r.Node.String(), r.Peer.String(), o.result.Trace.NameOf(&r.Core), r.Text}
		if r.Cause != 0 {
			want.cause = r.Seq - r.Cause
		}
		if r.Kind == sim.KindDeliver || r.Kind == sim.KindMiss { // which show the text of the send
			want.text = ""
		}
		if got.text != want.text && (withBareWaits(got.text) == want.text || quotes(withBareWaits(got.text), want.text)) {
			want.text = got.text
		}
		if got != want || r.Seq != uint64(i+1) || r.Kind == sim.KindSend && leak.MatchString(got.text) {
			o.require(false, "record %d is %+v, want %+v without internals", r.Seq, got, want)
			return
		}
	}
}

// walls compares the report's partitions with the cuts of the trace, and with what became of each
// message: it is cut if and only if the report shows its link as cut then.
func (o *oracle) walls(d *report) {
	during := make([]func(from, to string) bool, len(o.records)+1)
	names := func(numbers []int) (out []string) {
		for _, number := range numbers {
			out = append(out, d.node(number))
		}
		return out
	}
	for _, w := range d.Walls {
		o.where = fmt.Sprintf("report, partition from record %d to %d", w.From, w.To)
		n := &network{Neither: names(w.Neither), Cuts: w.Cuts}
		for _, side := range w.Sides {
			n.Sides = append(n.Sides, names(side))
		}
		o.network(n, o.at(w.From))
		cuts := n.cuts()
		for seq := w.From; seq < uint64(len(during)) && (w.To == 0 || seq <= w.To); seq++ {
			during[seq] = cuts
		}
	}
	o.where = "report, partitions"
	filters := o.find(func(r *sim.Record) bool { return r.Kind == sim.KindFault && strings.HasPrefix(r.Text, "filter") }) != nil
	wrong := o.find(func(r *sim.Record) bool {
		if r.Kind != sim.KindSend {
			return false
		}
		shown, cut := during[r.Seq] != nil && during[r.Seq](r.Node.String(), r.Peer.String()), r.Fate == sim.Cut
		return shown && !cut || cut && !shown && !filters
	})
	o.require(wrong == nil || len(o.result.Plan.Overrides) > 0, "they do not agree with the fate of %+v", wrong)
}
