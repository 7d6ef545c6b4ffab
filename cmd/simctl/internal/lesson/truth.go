package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/whatif"
	"distsim/internal/describe/story"
	"distsim/internal/kernel/role"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/history"
)

// truths are the ways to ask a run. Each gets the rest of the line.
var truths = map[string]func(t *told, rest string) (string, error){
	"holds":     (*told).holds,
	"leaders":   (*told).leaders,
	"leader":    (*told).leader,
	"takeovers": (*told).takeovers,
	"field":     (*told).field,
	"count":     (*told).count,
	"answer":    (*told).answer,
	"answered":  (*told).answered,
	"figure":    (*told).figure,
	"often":     (*told).often,
	"least":     (*told).least,
}

// isTruth reports whether a line of code asks a run.
func isTruth(code string) bool {
	word, _, _ := strings.Cut(code, " ")
	return word == "about" || truths[word] != nil
}

// told is a run that is asked.
type told struct {
	session *Session
	changes string // that made it of the first run
	about   string // the property
	branch  *whatif.Branch
	run     *scenarios.Run
	beliefs []story.Belief
}

// ask is what the first run says, or that with the changes behind "with", and which run and instant that is.
func (s *Session) ask(question string) (says string, asked Evidence, err error) {
	question, changes, _ := strings.Cut(question, " with ")
	word, rest, _ := strings.Cut(question, " ")
	f := truths[word]
	if f == nil {
		return "", asked, fmt.Errorf("%q is not a query; use one of %s", word, strings.Join(slices.Sorted(maps.Keys(truths)), ", "))
	}
	e, run, err := s.single(changes)
	if err != nil {
		return "", asked, err
	}
	x := run.Result
	if word != "often" && word != "least" {
		asked = e.evidenceFor(x, word, strings.TrimSpace(rest))
	}
	says, err = f(&told{s, changes, e.about, e.Branch, run, story.New(x.Trace, x.Servers, x.Clients).Beliefs()}, strings.TrimSpace(rest))
	return says, asked, err
}

// holds says whether a property does, or everything: yes or no.
func (t *told) holds(property string) (string, error) {
	if property == "" {
		property = t.about
	}
	if property == "" || property == "everything" {
		violated := slices.ContainsFunc(t.run.Report.Properties, scenarios.PropertyReport.IsViolated)
		return decided("the run", t.run.Report.Verdict == "holds", violated)
	}
	for _, p := range t.run.Report.Properties {
		if p.Name == property {
			return decided(p.Name, p.Verdict == "holds", p.IsViolated())
		}
	}
	return "", fmt.Errorf("the run has no property %q", property)
}

var errInconclusive = errors.New("inconclusive, so neither yes nor no is right; choose another seed or a smaller run")

// decided is yes for what holds, no for what is violated, and otherwise an error.
func decided(subject string, holds, violated bool) (string, error) {
	if !holds && !violated {
		return "", fmt.Errorf("%s is %w", subject, errInconclusive)
	}
	return yes(holds), nil
}

// try runs an experiment that starts from the asked run, which must have the property.
func (t *told) try(changes string) (Outcome, error) {
	if _, err := t.holds(""); err != nil && !errors.Is(err, errInconclusive) {
		return Outcome{}, err
	}
	if t.changes != "" {
		changes = t.changes + ", " + changes
	}
	return t.session.try(changes)
}

// often says whether the promise is broken never, sometimes or always, over 20 seeds.
func (t *told) often(over string) (string, error) {
	o, err := t.try(over)
	switch {
	case err != nil:
		return "", err
	case o.Broken == 0:
		return "never", nil
	case o.Broken < o.Of:
		return "sometimes", nil
	}
	return "always", nil
}

// least is the first value of a parameter with which no run breaks the promise: spread=0s,20ms over 20 seeds.
func (t *told) least(text string) (string, error) {
	m, err := readMeasure(text)
	if err != nil {
		return "", err
	}
	for _, value := range m.values {
		o, err := t.try(m.with(value))
		if err != nil {
			return "", err
		}
		if o.Broken == 0 {
			return value, nil
		}
	}
	return "none of them", nil
}

// figure is a measure of the run, such as longest in doubt; of many samples the median.
func (t *told) figure(name string) (string, error) {
	var known []string
	for _, m := range t.run.Report.Measures {
		if m.Name != name {
			known = append(known, m.Name)
			continue
		}
		switch {
		case m.Quotient != nil:
			x, _ := m.Float()
			return decimal(x), nil
		case m.Sampled != nil:
			return span(m.P50), nil
		case m.Counted != nil && m.Counted.Value != nil:
			return strconv.FormatInt(*m.Counted.Value, 10), nil
		case m.Took != nil && m.Took.Value != nil:
			return span(*m.Took.Value), nil
		}
		return "never", nil
	}
	return "", fmt.Errorf("the run does not measure %q; it measures %s", name, cmp.Or(strings.Join(known, ", "), "nothing"))
}

// decimal is a number with as many digits as matter.
func decimal(x float64) string {
	if x >= 10 {
		return strconv.FormatFloat(x, 'f', 0, 64)
	}
	return strconv.FormatFloat(x, 'f', 2, 64)
}

// span is a time for people.
func span(ns int64) string {
	switch d := time.Duration(ns); {
	case ns < 0:
		return "never"
	case d < 10*time.Millisecond:
		return d.Round(100 * time.Microsecond).String()
	case d < time.Second:
		return d.Round(time.Millisecond).String()
	default:
		return d.Round(100 * time.Millisecond).String()
	}
}

func yes(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}

// readInstant reads 800ms.
func readInstant(text string) (sim.Time, error) {
	d, err := time.ParseDuration(text)
	if err != nil || d < 0 {
		return 0, fmt.Errorf("%q is not a time; want at 800ms", text)
	}
	return sim.Time(d), nil
}

// checkRoles returns an error if the queries about leaders cannot tell which servers lead. They can if some
// server takes a leader's role, or if all roles in the run are known.
func (t *told) checkRoles() error {
	var shown []string
	for _, b := range t.beliefs {
		if !b.Node.IsClient() && b.Role != "" && !slices.Contains(shown, b.Role) {
			shown = append(shown, b.Role)
		}
	}
	has := func(kind role.Kind) bool {
		return slices.ContainsFunc(shown, func(name string) bool { return role.Of(name) == kind })
	}
	known := strings.Join(role.Leader.Names(), ", ")
	switch {
	case len(shown) == 0:
		return fmt.Errorf("cannot tell which servers lead, because no server's View has a field \"role\"; "+
			"the known roles of a leader are %s; show one of them, or ask for any field with `count NAME=VALUE at 1s`", known)
	case has(role.Custom) && !has(role.Leader):
		return fmt.Errorf("cannot tell which servers lead, because their roles are %s; "+
			"the known roles of a leader are %s; show one of them, or ask with `count role=NAME at 1s`", strings.Join(shown, ", "), known)
	}
	return nil
}

// leading lists the servers that believed they led at an instant, written at 800ms.
func (t *told) leading(at string) ([]sim.NodeID, error) {
	until, err := readInstant(strings.TrimPrefix(at, "at "))
	if err != nil {
		return nil, err
	}
	if err := t.checkRoles(); err != nil {
		return nil, err
	}
	last := map[sim.NodeID]story.Belief{}
	for _, b := range t.beliefs {
		if r := t.run.Result.Trace.At(b.Record); r != nil && r.At <= until {
			last[b.Node] = b
		}
	}
	var out []sim.NodeID
	for _, id := range t.run.Result.Servers {
		if b := last[id]; b.Leads && !b.Down {
			out = append(out, id)
		}
	}
	return out, nil
}

// leaders counts them.
func (t *told) leaders(at string) (string, error) {
	who, err := t.leading(at)
	return strconv.Itoa(len(who)), err
}

// leader names them: n1, or n1 and n3, or none.
func (t *told) leader(at string) (string, error) {
	who, err := t.leading(at)
	names := make([]string, len(who))
	for i, id := range who {
		names[i] = id.String()
	}
	if len(names) == 0 {
		return "none", err
	}
	return strings.Join(names, " and "), err
}

// takeovers counts how often a server came to lead.
func (t *told) takeovers(rest string) (string, error) {
	if rest != "" {
		return "", fmt.Errorf("takeovers counts those of the whole run; remove %q", rest)
	}
	if err := t.checkRoles(); err != nil {
		return "", err
	}
	n := 0
	led := map[sim.NodeID]bool{}
	for _, b := range t.beliefs {
		if b.Leads && !b.Down && !led[b.Node] {
			n++
		}
		led[b.Node] = b.Leads && !b.Down
	}
	return strconv.Itoa(n), nil
}

// answer is what an operation returned.
func (t *told) answer(op string) (string, error) {
	for _, o := range t.run.Result.Operations {
		if o.ID.String() == op {
			switch o.Outcome {
			case history.OK:
				return fmt.Sprint(o.Output), nil
			case history.Failed:
				return "refused", nil
			}
			return "no answer", nil
		}
	}
	return "", fmt.Errorf("the run has no operation %q", op)
}

// answered counts the operations that were, or those of some clients.
func (t *told) answered(clients string) (string, error) {
	if len(t.run.Result.Operations) == 0 {
		return "", errors.New("the clients of this run record no operations, so their answers cannot be counted; ask for a field with `field NODE NAME at 1s`")
	}
	for name := range strings.FieldsSeq(clients) {
		if _, err := nodeNamed(name, t.run.Result.Clients); err != nil {
			return "", err
		}
	}
	n := 0
	for _, o := range t.run.Result.Operations {
		if o.Outcome == history.OK && (clients == "" || slices.Contains(strings.Fields(clients), sim.Client(o.ID.Client).String())) {
			n++
		}
	}
	return strconv.Itoa(n), nil
}
