package lesson

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/describe/causalslice"
	"distsim/internal/describe/story"
	"distsim/internal/lazyregexp"
	"distsim/internal/run"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// maxSteps is how many steps a lesson may name for one run. The verdict is one more.
const maxSteps = 6

// stepLine matches step n3 send vote yes as "n3 votes yes": node, kind of record, words and caption.
var stepLine = lazyregexp.New(`^step +(?:([nc]\d+) +)?([a-z]+)((?: +\S+)*?) +as +["“](.+)["”]$`)

// addStep attaches a step line to the story or run directive above it.
func (p *parser) addStep(line string) error {
	if !stepLine.MatchString(line) {
		return fmt.Errorf(`%q: want step NODE KIND WORDS as "CAPTION", such as step n3 send vote yes as "n3 votes yes"`, line)
	}
	show, ok := p.lesson.lastRun()
	if !ok {
		return errors.New("a step must follow `story`, `run SCENARIO`, `beside CHANGE` or another step")
	}
	steps := &show.steps
	if show.beside != "" {
		steps = &show.besideSteps
	}
	if strings.Count(*steps, "\n") == maxSteps {
		return fmt.Errorf("a run can show %d steps; show it a second time for more", maxSteps)
	}
	*steps += line + "\n"
	p.lesson.replaceLast(show)
	return nil
}

// addBeside attaches a second run to the story or run directive above it.
func (p *parser) addBeside(changes string) error {
	show, ok := p.lesson.lastRun()
	switch {
	case !ok:
		return errors.New("`beside` must follow `story`, `run SCENARIO` or their steps")
	case changes == "":
		return errors.New("want beside CHANGE, such as beside set spread=150ms")
	case show.beside != "":
		return errors.New("only two runs fit side by side; show the third with `story with CHANGE`")
	}
	show.beside = changes
	p.lesson.replaceLast(show)
	return nil
}

// lastRun returns the last item if it shows a run.
func (l *Lesson) lastRun() (Show, bool) {
	items := l.lastItems()
	if len(items) == 0 {
		return Show{}, false
	}
	show, _ := items[len(items)-1].(Show)
	word, _, _ := strings.Cut(show.What, " ")
	return show, word == "story" || word == "run"
}

func (l *Lesson) replaceLast(item Item) {
	items := l.lastItems()
	items[len(items)-1] = item
}

func (l *Lesson) lastItems() []Item {
	if len(l.Parts) == 0 {
		return nil
	}
	return l.Parts[len(l.Parts)-1].Items
}

// summary is a run as a lesson shows it: the named steps, or else those that the simulator picks,
// and then the verdict. It is nil if the run is inconclusive.
func summary(r *run.Result, property, steps string) (*story.Story, error) {
	s := storyOf(r, property)
	if s == nil {
		return nil, nil
	}
	if probe := livenessClient(r); probe != 0 && !involves(s, probe.String()) {
		without := *r
		without.Clients = r.Clients[:len(r.Clients)-1]
		r, s = &without, storyOf(&without, property)
	}
	verdict := &s.Steps[len(s.Steps)-1]
	if s.Property == "" { // the counts include properties and faults that a lesson does not introduce
		verdict.Text, verdict.Note = "The run ends without a violation", ""
	}
	if steps == "" {
		return s, nil
	}
	named, err := findSteps(r, steps, verdict.Record)
	s.Steps = append(named, *verdict)
	if len(r.Clients) > maxClients {
		hideOtherClients(r, s.Steps)
	}
	return s, err
}

// maxClients is how many clients fit on the map of a step.
const maxClients = 8

// hideOtherClients redraws the maps with only the clients that take part in a step.
func hideOtherClients(r *run.Result, steps []story.Step) {
	clients := slices.DeleteFunc(slices.Clone(r.Clients), func(id sim.NodeID) bool {
		return !slices.ContainsFunc(steps, func(step story.Step) bool {
			record := r.Trace.At(step.Record)
			return record.Node == id || record.Peer == id
		})
	})
	teller := story.New(r.Trace, r.Servers, clients)
	for i := range steps {
		steps[i].Map = teller.Map(steps[i].Record)
	}
}

// livenessClient is the client that the liveness check added to the run, or 0.
func livenessClient(r *run.Result) sim.NodeID {
	if r.Liveness == nil || len(r.Clients) == 0 {
		return 0
	}
	last, records := r.Clients[len(r.Clients)-1], r.Trace.Records()
	if i := slices.IndexFunc(records, func(x sim.Record) bool { return x.Node == last }); i >= 0 && records[i].At == 0 {
		return 0 // it belongs to the workload
	}
	return last
}

// involves reports whether a summary needs the client of the liveness check.
func involves(s *story.Story, client string) bool {
	return s.Property == faults.ProgressProperty || causalslice.Mentions(s.Detail, client) ||
		slices.ContainsFunc(s.Steps, func(step story.Step) bool {
			return causalslice.Mentions(step.Text, client) || strings.HasPrefix(step.Text, client+"#") // a transaction
		})
}

// findSteps finds the first matching record for each step line, each after the one before, up to record end.
func findSteps(r *run.Result, lines string, end uint64) ([]story.Step, error) {
	teller := story.New(r.Trace, r.Servers, r.Clients)
	rest := r.Trace.Records()[:end]
	var steps []story.Step
	for line := range strings.Lines(lines) {
		m := stepLine.FindStringSubmatch(strings.TrimSpace(line))
		node, kind, words, caption := m[1], m[2], strings.Fields(m[3]), m[4]
		i := slices.IndexFunc(rest, func(x sim.Record) bool {
			return x.Kind.String() == kind && (node == "" || x.Node.String() == node) && hasWords(r.Trace, &x, words)
		})
		if i < 0 {
			return nil, fmt.Errorf("`%s` matches no record between the previous step and the verdict; "+
				"kinds include send, deliver, timer, crash, boot, pause, resume, fault and heal, and 'simctl replay --trace' prints the trace", m[0])
		}
		steps = append(steps, story.Step{AtNS: int64(rest[i].At), Record: rest[i].Seq, Text: caption, Map: teller.Map(rest[i].Seq)})
		rest = rest[i+1:]
	}
	return steps, nil
}

// hasWords reports whether each word occurs in a record's peer, type, text or changed view fields (NAME=VALUE).
func hasWords(t *sim.Trace, r *sim.Record, words []string) bool {
	name := t.NameOf(&r.Core)
	text := fmt.Sprintf("%v %s %s %s", r.Peer, name, phrase.Bare(name), r.Text)
	for _, f := range r.Fields {
		text += " " + f.Name + "=" + f.Value()
	}
	return !slices.ContainsFunc(words, func(word string) bool { return !causalslice.Mentions(text, word) })
}
