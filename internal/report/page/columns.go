package page

import (
	"encoding/binary"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"distsim/internal/describe/calls"
	"distsim/internal/describe/nodenames"
	"distsim/internal/describe/wallclock"
	"distsim/internal/kernel/display"
	"distsim/internal/run"
	"distsim/sim"
)

// columns are records packed by what they say: numbers of few bytes, each mostly near the one
// before, which compresses well.
type columns struct {
	at      []byte // µs since the record before
	form    []byte // index into the forms
	cause   []byte // how many records back; 0: none
	text    []byte // see texts.ref
	changes []byte // record (since the last one here), field, text: a view field that changed

	forms    []int // six numbers each: kind, fate, node, peer, type, and the unsynced files if they change
	unsynced []string
	fields   []string
	strings  texts

	formAt  map[[6]int]int
	fieldAt map[string]int
	last    uint64 // record of the latest change
}

// texts are all the texts of a run, each once.
type texts struct {
	all  strings.Builder // with a zero byte behind each
	n    int
	seen map[string]int // from 1
}

// longestText is how many characters of a text are kept.
const longestText = 1000

// ref is how a column names a text: 0 for none, 1 for the next new one, else 2 and how many
// texts it is back.
func (t *texts) ref(s string) uint64 {
	if s == "" {
		return 0
	}
	if i := t.seen[s]; i != 0 {
		return uint64(2 + t.n - i)
	}
	t.n++
	t.seen[s] = t.n
	t.all.WriteString(shorten(s))
	t.all.WriteByte(0)
	return 1
}

// number is a text's place among all, from 1; 0 for none. Unlike a ref, it is the same each time.
func (t *texts) number(s string) uint64 {
	t.ref(s)
	return uint64(t.seen[s])
}

// shorten cuts a long text, makes it valid, and has a sign for what would steer: control
// characters but line breaks, and marks that turn the direction of writing.
func shorten(s string) string {
	if len(s) > longestText && utf8.RuneCountInString(s) > longestText {
		s = string([]rune(s[:min(len(s), 4*longestText)])[:longestText]) + "…"
	}
	return strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Bidi_Control, r) || unicode.IsControl(r) && r != '\n' && r != '\t' {
			return utf8.RuneError
		}
		return r
	}, strings.ToValidUTF8(s, "\uFFFD"))
}

// columnsOf packs the records of a run, with the fields that no View shows. index numbers the machines from 1.
func columnsOf(result *run.Result, fields map[uint64][]sim.Field, clocks *wallclock.Clocks, index map[sim.NodeID]int, names *nodenames.Names) *columns {
	c := &columns{formAt: map[[6]int]int{}, fieldAt: map[string]int{}, strings: texts{seen: map[string]int{}}}
	before := uint64(0)
	records := result.Trace.Records()
	for i := range records {
		r := &records[i]
		at := uint64(r.At) / 1000
		c.at = binary.AppendUvarint(c.at, at-before)
		before = at
		form := [6]int{int(r.Kind), int(r.Fate), index[r.Node], index[r.Peer], int(r.Type), c.disk(result.Displayed[r.Seq])}
		c.form = binary.AppendUvarint(c.form, uint64(c.number(form)))
		back := uint64(0)
		if r.Cause != 0 {
			back = r.Seq - r.Cause
		}
		c.cause = binary.AppendUvarint(c.cause, back)
		text := names.In(r.Text)
		if r.Kind == sim.KindDeliver || r.Kind == sim.KindMiss { // the send has said it
			text = ""
		}
		if r.Kind == sim.KindInvoke || r.Kind == sim.KindReturn {
			text = calls.NameWaits(text)
		}
		c.text = binary.AppendUvarint(c.text, c.strings.ref(clocks.In(text)))
		for _, f := range merged(r.Fields, fields[r.Seq]) {
			c.change(r.Seq, f.Name, clocks.In(f.Value()))
		}
	}
	return c
}

// disk numbers the unsynced files among a record's items; 0 if they have not changed. They nearly follow from the
// kinds of records, so they take much less room in a form than as an item.
func (c *columns) disk(items []display.Item) int {
	i := slices.IndexFunc(items, func(x display.Item) bool { return x.Kind == display.Unsynced })
	if i < 0 {
		return 0
	}
	files := shorten(items[i].Text)
	if !slices.Contains(c.unsynced, files) {
		c.unsynced = append(c.unsynced, files)
	}
	return 1 + slices.Index(c.unsynced, files)
}

// merged has the fields of a view and further ones, which replace those of the same name.
func merged(view, further []sim.Field) []sim.Field {
	replaced := func(f sim.Field) bool {
		return slices.ContainsFunc(further, func(other sim.Field) bool { return other.Name == f.Name })
	}
	return append(slices.DeleteFunc(slices.Clone(view), replaced), further...)
}

// number is the place of a form, which is new or not.
func (c *columns) number(form [6]int) int {
	i, known := c.formAt[form]
	if !known {
		i = len(c.formAt)
		c.formAt[form] = i
		c.forms = append(c.forms, form[:]...)
	}
	return i
}

func (c *columns) change(seq uint64, field, value string) {
	i, known := c.fieldAt[field]
	if !known {
		i = len(c.fields)
		c.fieldAt[field] = i
		c.fields = append(c.fields, field)
	}
	c.changes = binary.AppendUvarint(c.changes, seq-c.last)
	c.changes = binary.AppendUvarint(c.changes, uint64(i))
	c.changes = binary.AppendUvarint(c.changes, c.strings.ref(value))
	c.last = seq
}
