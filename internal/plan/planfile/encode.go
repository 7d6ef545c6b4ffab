package planfile

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Encode writes a plan. The same plan always gives the same bytes. An error
// says what a file could not hold: Decode would refuse it.
func Encode(p faults.Plan) ([]byte, error) {
	if err := p.Check(); err != nil {
		return nil, fmt.Errorf("this plan cannot be written: %w", err)
	}
	w := writer{comments: p.Comments}
	w.line("version: %d", p.Version)
	w.line("scenario: %s", w.quote(p.Scenario))
	w.run(p)
	if p.Expect != nil {
		w.line("expect: {%s}", w.expect(p.Expect))
		w.unpinned(p.Expect.Unpinned)
	}
	if w.garbled {
		return nil, fmt.Errorf("this plan cannot be written: a string in it is not UTF-8")
	}
	text := w.String()
	return []byte(strings.Replace(text, blankSeal, w.quote(seal(text)), 1)), nil
}

// blankSeal stands for the seal until the text is complete. No other part of a plan has this byte.
const blankSeal = "\x00"

// run writes the keys that decide the run of a scenario.
func (w *writer) run(p faults.Plan) {
	if len(p.Params) > 0 {
		w.line("params: {%s}", w.params(p.Params))
	}
	w.line("seed: %d", p.Seed)
	if p.Semantics != 0 {
		w.line("semantics: %d", p.Semantics)
	}
	if !p.Date.IsZero() {
		w.line("date: %s", p.Date.UTC().Format(time.RFC3339Nano))
	}
	if p.FileSystem != "" {
		w.line("file_system: %s", p.FileSystem)
	}
	if p.Start != 0 {
		w.line("start: %v", p.Start)
	}
	if p.Settle != 0 {
		w.line("settle: %v", p.Settle)
	}
	if p.MinChaos != 0 {
		w.line("min_chaos: %v", p.MinChaos)
	}
	if p.MaxChaos != 0 {
		w.line("max_chaos: %v", p.MaxChaos)
	}
	if p.FullRecovery {
		w.line("full_recovery: true")
	}
	if p.Calm {
		w.line("calm: true")
	}
	w.faults(p.Faults)
	w.overrides(p.Overrides)
	w.workload(p.Workload, p.Quotas)
	if r := p.Reseed; r != nil {
		w.quote(r.After.Name)
		w.line("reseed: {after: {%s}, salt: %d}", identityText(r.After), r.Salt)
	}
}

func (w *writer) unpinned(p *faults.Plan) {
	if p == nil {
		return
	}
	var inner writer
	inner.run(*p)
	w.garbled = w.garbled || inner.garbled
	w.line(unpinnedLine)
	for line := range strings.Lines(inner.String()) {
		w.WriteString("  " + line)
	}
}

// writer builds the text line by line.
type writer struct {
	strings.Builder
	garbled  bool // a text was not UTF-8
	comments map[string]string
}

// comment is the end of the first line of a fault or an override.
func (w *writer) comment(of fmt.Stringer) string {
	if len(w.comments) == 0 || w.comments[of.String()] == "" {
		return ""
	}
	escaped := strconv.Quote(w.comments[of.String()])
	return " # " + escaped[1:len(escaped)-1]
}

func (w *writer) line(format string, args ...any) {
	fmt.Fprintf(w, format+"\n", args...)
}

// quote is quote that notices what escapes would hide.
func (w *writer) quote(s string) string {
	w.garbled = w.garbled || !utf8.ValidString(s)
	return quote(s)
}

func (w *writer) params(params []faults.Param) string {
	parts := make([]string, len(params))
	for i, p := range params {
		parts[i] = w.quote(p.Name) + ": " + w.quote(p.Value)
	}
	return strings.Join(parts, ", ")
}

// faults writes nothing for nil: then they are drawn.
func (w *writer) faults(entries []faults.Entry) {
	if entries == nil {
		return
	}
	if len(entries) == 0 {
		w.line("faults: []")
		return
	}
	w.line("faults:")
	for _, e := range entries {
		w.line("  - %v%s", e.Fault, w.comment(e))
		if e.After.Subject != 0 {
			w.quote(e.After.Name)
			w.line("    after: {%s}", identityText(e.After))
		} else {
			w.line("    at: %v", e.At)
		}
		if m := e.Moment; m.Of != 0 {
			w.line("    moment: {%v: %s}", m.Of, w.quote(cmp.Or(m.Name, "any")))
		}
		if e.For > 0 {
			w.line("    for: %v", e.For)
		}
	}
}

func (w *writer) overrides(list []faults.Override) {
	if len(list) == 0 {
		return
	}
	w.line("overrides:")
	for _, o := range list {
		w.quote(o.ID.Name)
		w.line("  - %s%s", identityText(o.ID), w.comment(o))
		w.line("    %s: %s", o.Outcome(), o.ValueText())
	}
}

func (w *writer) workload(load *faults.Workload, quotas []faults.Quota) {
	switch {
	case len(quotas) > 0:
		parts := make([]string, len(quotas))
		for i, q := range quotas {
			parts[i] = fmt.Sprintf("%v: %d", sim.Client(q.Client), q.Ops)
		}
		w.line("workload: {%s} # each of these clients is ended after so many operations", strings.Join(parts, ", "))
	case load == nil:
		w.line("workload: drawn")
	case len(load.Calls) == 0:
		w.line("workload: []")
	default:
		w.line("workload:")
		for _, c := range load.Calls {
			via := ""
			if c.Via != 0 {
				via = ", via: " + c.Via.String()
			}
			w.line("  - {op: %v, %s, at: %v%s}", c.ID, w.operation(c.Operation()), c.At, via)
		}
	}
}

// operation is what a client asks: put: {key: k1}.
func (w *writer) operation(op ops.Operation) string {
	var parts []string
	for _, f := range ops.FieldsOf(op) {
		if f.Name == "" {
			return w.quote(op.Verb()) + ": " + w.value(f.Value)
		}
		parts = append(parts, w.quote(f.Name)+": "+w.value(f.Value))
	}
	return w.quote(op.Verb()) + ": {" + strings.Join(parts, ", ") + "}"
}

// value is a field of an operation.
func (w *writer) value(v any) string {
	var parts []string
	switch v := v.(type) {
	case string:
		return w.quote(v)
	case []string:
		for _, name := range v {
			parts = append(parts, w.quote(name))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case []ops.Leg:
		for _, leg := range v {
			parts = append(parts, fmt.Sprintf("%s: %d", w.quote(leg.Account), leg.Amount))
		}
		return "{" + strings.Join(parts, ", ") + "}"
	default:
		return fmt.Sprint(v)
	}
}

func (w *writer) seeds(s *faults.Seeds) string {
	text := shareText(s.Near)
	if len(s.Failed) > 0 {
		text += ", failed: " + strings.ReplaceAll(fmt.Sprint(s.Failed), " ", ", ")
	}
	if s.Recipe != "" {
		text += fmt.Sprintf(", recipe: %s, every: %d", w.quote(s.Recipe), s.Every)
	}
	if len(s.Params) > 0 {
		text += ", params: {" + w.params(s.Params) + "}"
	}
	return "{" + text + "}"
}

func (w *writer) texts(all []string) string {
	quoted := make([]string, len(all))
	for i, text := range all {
		quoted[i] = w.quote(text)
	}
	return "[" + strings.Join(quoted, ", ") + "]"
}

func (w *writer) expect(e *faults.Expect) string {
	var parts []string
	say := func(key, text string) { parts = append(parts, key+": "+text) }
	if e.Verdict != "" {
		say("verdict", e.Verdict)
	}
	if len(e.Properties) > 0 {
		names := make([]string, len(e.Properties))
		for i, p := range e.Properties {
			names[i] = w.quote(p.Name) + ": " + p.Verdict
		}
		say("properties", "{"+strings.Join(names, ", ")+"}")
	}
	if len(e.Causes) > 0 {
		say("causes", w.texts(e.Causes))
	}
	if e.Near.Of > 0 {
		say("near", "{"+shareText(e.Near)+"}")
	}
	if f := e.Futures; f.Of > 0 {
		from := ""
		if f.After > 0 {
			from = fmt.Sprintf(", after: %d, hash: %s", f.After, w.quote(f.Hash))
		}
		say("futures", "{"+shareText(f.Near)+from+"}")
	}
	if s := e.Seeds; s != nil {
		say("seeds", w.seeds(s))
	}
	if len(e.Tested) > 0 {
		say("tested", w.texts(e.Tested))
	}
	if len(e.Idle) > 0 {
		say("idle", w.texts(e.Idle))
	}
	if len(e.Draws) > 0 {
		say("draws", w.texts(e.Draws))
	}
	if e.Original != "" {
		say("original", w.quote(e.Original))
	}
	if e.Hash != "" {
		say("hash", w.quote(e.Hash))
	}
	if e.Build != "" {
		say("build", w.quote(e.Build))
	}
	if e.Sealed && e.Hash != "" {
		if root, err := parse("", []byte(w.String())); err == nil && root != nil { // garbled text is told later
			say("plan", w.quote(fingerprint(root)))
			say("seal", blankSeal)
		}
	}
	if len(e.Files) > 0 {
		say("files", w.files(e.Files))
	}
	return strings.Join(parts, ", ")
}

// files has a line for each. If they are too many for one mapping, it is a list of mappings.
func (w *writer) files(digests map[string]string) string {
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(digests)) {
		lines = append(lines, "\n  "+w.quote(name)+": "+w.quote(digests[name]))
	}
	var parts []string
	for part := range slices.Chunk(lines, maxKeys) {
		parts = append(parts, "{"+strings.Join(part, ",")+"}")
	}
	if len(parts) == 1 {
		return parts[0]
	}
	return "[" + strings.Join(parts, ", ") + "]"
}

func shareText(n faults.Near) string {
	text := fmt.Sprintf("broken: %d, of: %d", n.Broken, n.Of)
	if n.Distinct {
		text += ", distinct: true"
	}
	return text
}

func sortErrors(es Errors) {
	slices.SortStableFunc(es, func(a, b *Error) int {
		if a.Line != b.Line {
			return a.Line - b.Line
		}
		return a.Column - b.Column
	})
}
