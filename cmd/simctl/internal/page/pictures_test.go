package page_test

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"distsim/internal/describe/story"
	"distsim/internal/dev/browsertest"
	"distsim/internal/kernel/display"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

//go:embed testdata/pictures.js
var picturesScript string

// presented are the lessons whose slides are read too. The slides have the same drawing as the player.
var presented = []string{"split-brain", "livelock", "fencing", "quorum", "two-phase-commit"}

// Every step of every lesson shows its nodes, messages and fields, on a laptop and on a phone.
func TestPicturesShowTheirSteps(t *testing.T) {
	all := lessons(t)
	tab := browsertest.Tab(t, 1280, 720)
	for _, l := range all {
		t.Run(l.Name, func(t *testing.T) {
			p := player{t, tab}
			for i, r := range runsOf(t, l) {
				p.resize(1280, 720)
				open(t, tab, r)
				found := p.flaws("player", r)
				if slices.Contains(presented, l.Name) {
					found = append(found, p.flaws("slide", r)...)
				}
				p.resize(390, 844)
				for _, flaw := range append(found, p.flaws("phone", r)...) {
					t.Errorf("run %d, %s", i+1, flaw)
				}
			}
		})
	}
}

func TestSpoiledPicturesAreNoticed(t *testing.T) {
	r := lessonRun(t, "livelock", 2)
	p := openPlayer(t, 1280, r)
	for rule, want := range map[string]string{
		".trail { stroke: none }":               "has no shaft",
		".marker { display: none }":             "has no head",
		".message { translate: 60px 60px }":     "does not begin at",
		".tag { opacity: 0 }":                   "has no label",
		".halo { display: none }":               "n1 is not marked",
		".says.vote { display: none }":          "does not show",
		".says text { font-size: 40px }":        "is cut",
		"[data-node=n1] { translate: 0 120px }": "covers",
	} {
		ask[int](p, `document.styleSheets[0].insertRule(%q)`, strings.Replace(rule, " }", " !important }", 1))
		if found := strings.Join(p.flaws("player", r), "\n"); !strings.Contains(found, want) {
			t.Errorf("with %s the flaws are %.300q, want %q", rule, found, want)
		}
		ask[chromedp.Void](p, `document.styleSheets[0].deleteRule(0)`)
	}
}

func (p player) resize(width, height int64) {
	p.Helper()
	browsertest.Do(p.T, p.tab, chromedp.EmulateViewport(width, height))
}

// flaws reads the picture of each step of the open run.
func (p player) flaws(where string, r page.Run) []string {
	p.Helper()
	var wants []wanted
	s := r.Stories[0]
	for i, step := range s.Steps {
		if s.Property == "" && i == len(s.Steps)-1 { // the verdict of a passing run is about no event
			step.Record = 0
		}
		wants = append(wants, wantedOf(r.Result, step))
	}
	text, err := json.Marshal(wants)
	must(p, err)
	return ask[[]string](p, "%s; pictures.flaws(%q, %s)", picturesScript, where, text)
}

// wanted is what the picture of a step must show, as the run's records have it.
type wanted struct {
	Marked []string      `json:",omitempty"`
	Arrows []wantedArrow `json:",omitempty"`
	Fields []wantedField `json:",omitempty"`
}

type wantedArrow struct {
	Record   uint64
	From, To string
	Lost     bool
	Label    string // a pattern
}

type wantedField struct{ Node, Pattern string }

var (
	nodeName = regexp.MustCompile(`\b[nc]\d+\b#?`)
	together = regexp.MustCompile(`(?i)timers fire together|at the same instant|start an election|each server|all 20|19 more`)
)

func wantedOf(r *run.Result, step story.Step) (w wanted) {
	caption := step.Text + " " + step.Note
	w.Marked = slices.DeleteFunc(nodeName.FindAllString(caption, -1), func(name string) bool { return strings.HasSuffix(name, "#") })
	if step.Record == 0 {
		return w
	}
	records := r.Trace.Records()
	own := &records[step.Record-1]
	if state, ok := map[sim.Kind]string{sim.KindCrash: "down", sim.KindPause: "paused"}[own.Kind]; ok {
		w.Fields = append(w.Fields, wantedField{own.Node.String(), state})
	}
	for _, event := range eventsOf(records, own, together.MatchString(caption)) {
		w.Marked = append(w.Marked, event.Node.String())
		w.Fields = append(w.Fields, fieldsOf(r, event)...)
		for i := range records {
			if x := &records[i]; x.Kind == sim.KindSend && x.Node != x.Peer && (x.Cause == event.Seq || x.Seq == event.Message()) {
				w.Arrows = append(w.Arrows, arrowOf(r.Trace, x))
			}
		}
	}
	return w
}

// eventsOf lists the timer, delivery or start in which a record was made, and with all also its like in that instant.
func eventsOf(records []sim.Record, x *sim.Record, all bool) (events []*sim.Record) {
	isEvent := func(x *sim.Record) bool {
		return x.Kind == sim.KindTimer || x.Kind == sim.KindDeliver || x.Kind == sim.KindBoot
	}
	if x.Kind == sim.KindResume {
		x = &records[x.Seq]
	} else if !isEvent(x) && x.Cause != 0 && records[x.Cause-1].Node == x.Node {
		x = &records[x.Cause-1]
	}
	if !isEvent(x) {
		return nil
	}
	for i := range records {
		if y := &records[i]; y == x || all && y.At == x.At && y.Kind == x.Kind && y.Type == x.Type {
			events = append(events, y)
		}
	}
	return events
}

func arrowOf(t *sim.Trace, send *sim.Record) wantedArrow {
	missed := slices.ContainsFunc(t.Records()[send.Seq:], func(x sim.Record) bool {
		return x.Kind == sim.KindMiss && x.Cause == send.Seq && x.Fate != sim.Late
	})
	a := wantedArrow{Record: send.Seq, From: send.Node.String(), To: send.Peer.String(), Lost: send.Fate.Gone() || missed}
	a.Label = regexp.QuoteMeta(phrase.Bare(t.NameOf(&send.Core)))
	if strings.HasPrefix(send.Text, "refused") || strings.HasPrefix(send.Text, "no vote") {
		a.Label = "refused"
	}
	if a.Lost {
		a.Label += ".* (lost|dropped)"
	}
	return a
}

// fieldsOf has what an event changes: a node's role, term, vote and lock, and what it displays or else has in its view.
func fieldsOf(r *run.Result, event *sim.Record) (fields []wantedField) {
	node := event.Node.String()
	add := func(text string) { fields = append(fields, wantedField{node, regexp.QuoteMeta(text)}) }
	for _, f := range event.Fields {
		name, value := f.Name[strings.LastIndex(f.Name, ".")+1:], f.Value()
		switch {
		case value == "" || value == "-":
		case name == "role":
			add(value)
		case name == "term" && f.Name != name: // of Raft
			add("term " + value)
		case name == "vote":
			add("vote: " + strings.Replace(value, node, "itself", 1))
		case name == "section":
			add("holds " + value)
		case !displays(r, event.Node) && event.Kind != sim.KindBoot && slices.Contains(r.Servers, event.Node):
			add(f.Name + "=" + value)
		}
	}
	for _, x := range r.Displayed[event.Seq] {
		vote, decision, _ := strings.Cut(x.Text, "\t")
		switch {
		case x.Text == "":
		case x.Kind == display.Value && x.Name == "node":
			add(x.Text)
		case x.Kind == display.Value && !strings.HasSuffix(x.Name, ".next") && !strings.HasSuffix(x.Name, ".match"): // the panel of logs has those
			add(x.Name + "=" + x.Text)
		case x.Kind == display.Transaction && event.Kind != sim.KindBoot:
			add(cmp.Or(decision, vote))
		case x.Kind == display.Lease || x.Kind == display.WallLease:
			add("token " + x.Text)
		}
	}
	return fields
}

// displays reports whether a node has a method Display, whose items replace its view in its box.
func displays(r *run.Result, node sim.NodeID) bool {
	for seq, items := range r.Displayed {
		if x := r.Trace.At(seq); x != nil && x.Node == node && slices.ContainsFunc(items, func(x display.Item) bool { return x.Kind != display.Timer && x.Kind != display.Unsynced }) {
			return true
		}
	}
	return false
}
