package page

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"encoding/json"
	"slices"

	"distsim/internal/describe/conns"
	"distsim/internal/describe/nodenames"
	"distsim/internal/describe/story"
	"distsim/internal/describe/wallclock"
	"distsim/internal/guests/guesttrace"
	"distsim/sim"
)

// document is what the page reads first: src/data.ts has the same.
type document struct {
	Title    string    `json:"title"`
	Shows    string    `json:"shows"`
	Replay   string    `json:"replay"`
	Debug    string    `json:"debug,omitempty"`
	Why      string    `json:"why,omitempty"`
	Whole    string    `json:"whole,omitempty"`
	Holds    []string  `json:"holds"` // properties that were kept
	Open     []string  `json:"open"`  // properties that could not be decided
	Stories  []summary `json:"stories"`
	Nodes    []string  `json:"nodes"`             // servers, then clients; numbered from 1 in records
	Regions  []string  `json:"regions,omitempty"` // of those, if the run has any
	Servers  int       `json:"servers"`           // how many of the nodes
	Records  int       `json:"records"`
	Kinds    []string  `json:"kinds"`
	Fates    []string  `json:"fates"`
	Types    []string  `json:"types"`
	Fields   []string  `json:"fields"`
	Forms    []int     `json:"forms"`
	Beliefs  []belief  `json:"beliefs"`
	Faults   []fault   `json:"faults"`
	Walls    []wall    `json:"walls"`
	Findings []uint64  `json:"findings"` // records after which something was found violated

	Clocks    []clockChange       `json:"clocks,omitempty"`
	Conflicts map[string][]uint64 `json:"conflicts,omitempty"` // by property: the records that invoke the operations of its violation
	Note      string              `json:"note,omitempty"`      // what the player cannot show

	Own      []string            `json:"own,omitempty"`      // the fields that no View shows
	Unsynced []string            `json:"unsynced,omitempty"` // lists of files, numbered from 1 in forms
	Erased   map[uint64][]string `json:"erased,omitempty"`   // by the record of a crash

	Drawings map[string]drawing `json:"drawings,omitempty"` // by property
	OverTime bool               `json:"overTime,omitempty"` // the run fails only because a step has reached its limit of time
	Verdict  string             `json:"verdict,omitempty"`  // only of a page without a run

	// Answers has, by the record that ends an operation of a guest, the node that answered it; 0: unknown.
	Answers map[uint64]int `json:"answers,omitempty"`

	Parts [][2]uint64 `json:"parts,omitempty"` // a later segment or transmission of a guest's message, and its first
	Pairs [][2]uint64 `json:"pairs,omitempty"` // the first of a request, and that of a reply to it
}

// belief is story.Belief in few bytes: node, record, role, leader, flags and lock. Flags: 1
// leads, 2 stands for election, 4 down, 8 paused.
type belief [6]any

type fault struct {
	From  uint64 `json:"from"` // records
	To    uint64 `json:"to"`   // 0: the end
	Kind  string `json:"kind"`
	Words string `json:"words"`
	Text  string `json:"text"` // as a plan has it
	Nodes []int  `json:"nodes"`
}

// wall is a story.Partition with nodes by number.
type wall struct {
	From    uint64      `json:"from"`
	To      uint64      `json:"to"`
	Sides   [][]int     `json:"sides"`
	Neither []int       `json:"neither,omitempty"`
	Cuts    []story.Cut `json:"cuts,omitempty"`
}

// pack is the run as the page reads it: a document and the columns, deflated.
func pack(r *Run) ([]byte, error) {
	t := r.Result.Trace
	nodes := slices.Concat(r.Result.Servers, guesttrace.Involved(t, r.Result.Clients))
	index := map[sim.NodeID]int{}
	byName := map[string]int{}
	doc := &document{Title: r.Title, Shows: r.Shows, Replay: r.Replay, Debug: r.Debug, Why: r.Why, Whole: r.Whole, Servers: len(r.Result.Servers),
		Records: int(t.Len), Holds: []string{}, Open: []string{}, Beliefs: []belief{}, Faults: []fault{}, Walls: []wall{}, Findings: []uint64{}}
	names := nodenames.Of(t)
	for i, id := range nodes {
		index[id], byName[id.String()] = i+1, i+1
		doc.Nodes = append(doc.Nodes, names.In(id.String()))
		if t.Regions != nil {
			doc.Regions = append(doc.Regions, t.Regions[id])
		}
	}
	doc.verdicts(r)
	doc.summaries(r)
	doc.erasures(t)
	doc.names(t)
	doc.answers(t, index)
	doc.pairs(t)
	doc.scenes(story.New(t, r.Result.Servers, r.Result.Clients), t, index, byName)
	doc.nameNodes(names)
	clocks := wallclock.Of(t)
	doc.Clocks = clockChanges(t, clocks, index)
	full, note := withDisplay(r)
	doc.Note = note
	shown := itemsOf(full, clocks, index)
	data, err := doc.encode(columnsOf(full, doc.ownFields(t, full.Fields), clocks, index, names), shown)
	if err != nil || len(full.Fields) == 0 || len(data) <= roomForFields {
		return data, err
	}
	doc.Note = "The fields of nodes without a View would make this report too large. 'simctl replay -i' shows them."
	smaller, err := doc.encode(columnsOf(full, nil, clocks, index, names), shown)
	if len(data) > len(smaller)*5/4+roomForFields {
		return smaller, err
	}
	return data, nil
}

// roomForFields is how many bytes the fields of nodes without a View may take, beside a quarter of the other data.
const roomForFields = 24 << 10

// encode deflates the document and the columns.
func (d *document) encode(c *columns, shown *items) ([]byte, error) {
	d.Forms, d.Fields = c.forms, append([]string{}, c.fields...)
	d.Unsynced = c.unsynced
	head, err := json.Marshal(d)
	if err != nil {
		return nil, err
	}
	return deflate(head, c.at, c.form, c.cause, c.text, c.changes, []byte(c.strings.all.String()), shown.data, []byte(shown.strings.all.String()))
}

// pairs fills in which packets are one message, and which messages answer which.
func (d *document) pairs(t *sim.Trace) {
	if len(t.Packets) == 0 {
		return
	}
	traffic := conns.Of(t, t.Len)
	for _, p := range t.Packets {
		if m := traffic.MessageOf(p.Record); m != nil && m.Sent.Seq != p.Record {
			d.Parts = append(d.Parts, [2]uint64{p.Record, m.Sent.Seq})
		}
	}
	for _, m := range traffic.Messages {
		for _, x := range m.Exchanges {
			if !m.ToServer && !x.Housekeeping {
				d.Pairs = append(d.Pairs, [2]uint64{x.Asked.Sent.Seq, m.Sent.Seq})
			}
		}
	}
	d.Pairs = slices.Compact(d.Pairs)
}

// nameNodes puts names into the descriptions of faults.
func (d *document) nameNodes(names *nodenames.Names) {
	for i := range d.Faults {
		names.Replace(&d.Faults[i].Words, &d.Faults[i].Text)
	}
	for _, w := range d.Walls {
		for i := range w.Cuts {
			names.Replace(&w.Cuts[i].From, &w.Cuts[i].To)
		}
	}
}

func (d *document) verdicts(r *Run) {
	d.Conflicts, d.OverTime = map[string][]uint64{}, r.Result.IsOverTime()
	for _, p := range r.Result.Properties {
		switch {
		case p.Vacuous: // it gets no check mark
		case p.Finding == nil:
			d.Holds = append(d.Holds, p.Name)
		case !p.Verdict.Broken():
			d.Open = append(d.Open, p.Name)
		default:
			d.Findings = append(d.Findings, p.Finding.Seq)
			for _, op := range namedOperations(p.Finding, r.Result.Operations) {
				d.Conflicts[p.Name] = append(d.Conflicts[p.Name], op.Invoked)
			}
		}
	}
}

func (d *document) erasures(t *sim.Trace) {
	d.Erased = map[uint64][]string{}
	for _, e := range t.Erased {
		d.Erased[e.Crash] = append(d.Erased[e.Crash], shorten(e.Words))
	}
}

// summaries adds the stories, and draws the violations of isolation.
func (d *document) summaries(r *Run) {
	for _, s := range r.Stories {
		for _, p := range r.Result.Properties {
			if p.Name == s.Property && p.Finding != nil && s.Meaning != "" {
				s = d.draw(s, p.Finding.Ops)
			}
		}
		told := summaryOf(s, r.Account)
		told.addSource(r.Result)
		d.Stories = append(d.Stories, told)
	}
}

func (d *document) answers(t *sim.Trace, index map[sim.NodeID]int) {
	if !guesttrace.EvidenceOf(t).Packets {
		return
	}
	d.Answers = map[uint64]int{}
	for _, r := range t.Records() {
		if r.Kind == sim.KindReturn {
			d.Answers[r.Seq] = index[guesttrace.AnsweredBy(t, &r)]
		}
	}
}

// names are the tables that records index.
func (d *document) names(t *sim.Trace) {
	for k := sim.Kind(0); k <= sim.KindWipe; k++ {
		d.Kinds = append(d.Kinds, k.String())
	}
	for f := sim.Delivered; f <= sim.Overflow; f++ {
		d.Fates = append(d.Fates, f.String())
	}
	for _, n := range t.Names {
		d.Types = append(d.Types, n.Name)
	}
}

// scenes are what machines believed, and what faults did to them.
func (d *document) scenes(s *story.Teller, t *sim.Trace, index map[sim.NodeID]int, byName map[string]int) {
	for _, b := range s.Beliefs() {
		flags := 0
		for i, set := range []bool{b.Leads, b.Stands, b.Down, b.Paused} {
			if set {
				flags |= 1 << i
			}
		}
		d.Beliefs = append(d.Beliefs, belief{index[b.Node], b.Record, shorten(b.Role), index[b.Leader], flags, shorten(b.Lock)})
	}
	for _, f := range s.Faults() {
		x := fault{From: f.Struck.Fault, To: f.Ended, Kind: f.Kind, Words: f.Words, Nodes: []int{}}
		if r := t.At(f.Struck.Fault); r != nil {
			x.Text = shorten(r.Text)
		}
		for _, id := range f.Nodes {
			x.Nodes = append(x.Nodes, index[id])
		}
		d.Faults = append(d.Faults, x)
	}
	for _, p := range s.Partitions() {
		d.Walls = append(d.Walls, wallOf(p, byName))
	}
}

func wallOf(p story.Partition, byName map[string]int) wall {
	numbers := func(names []string) (out []int) {
		for _, name := range names {
			out = append(out, byName[name])
		}
		return out
	}
	w := wall{From: p.From, To: p.To, Neither: numbers(p.Neither), Cuts: p.Cuts}
	for _, side := range p.Sides {
		w.Sides = append(w.Sides, numbers(side))
	}
	return w
}

// deflate packs parts behind their lengths.
func deflate(parts ...[]byte) ([]byte, error) {
	head := []byte{}
	for _, p := range parts {
		head = binary.LittleEndian.AppendUint32(head, uint32(len(p)))
	}
	return compress(append([][]byte{head}, parts...)...)
}

// compress deflates parts as one stream. Each begins a new block, with codes that fit it.
func compress(parts ...[]byte) ([]byte, error) {
	var out bytes.Buffer
	z, err := flate.NewWriter(&out, flate.BestCompression)
	if err != nil {
		return nil, err
	}
	for _, p := range parts {
		if _, err := z.Write(p); err != nil {
			return nil, err
		}
		if err := z.Flush(); err != nil {
			return nil, err
		}
	}
	err = z.Close()
	return out.Bytes(), err
}
