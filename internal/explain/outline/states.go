package outline

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/describe/causalslice"
	"distsim/internal/describe/values"
	"distsim/internal/lazyregexp"
	"distsim/internal/run"
	"distsim/internal/run/extent"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

var (
	numbers = lazyregexp.New(`\b\d[\d.]*([nµm]?s)?\b`)
	opaque  = lazyregexp.New(`\d{9}|^[0-9a-f]{8,16}$|bytes #|\d(ns|µs|ms|s)\b`) // a hash or a time
	nested  = lazyregexp.New(`[[{][^][{}]*[]}]`)
	keys    = lazyregexp.New(`\[[^]]*]`)
	logs    = lazyregexp.New(`(?i)(log|entries)(\[|$)`)
)

// readValues repeats the run to read the fields of its nodes in the last steps, at its restarts, and on the way
// into a stall, which may be nil.
func (b *builder) readValues(s *stall) {
	lastSteps := 300
	if b.result.Plan.Calm { // it has probably been shrunk, so its nodes are small
		lastSteps = 3000
	}
	if b.subject.Run == nil || !b.result.Evidence().Memory || b.finding.Property == run.HangProperty {
		return
	}
	reader := &values.Reader{}
	for seq := b.last; seq > 0; seq-- {
		r := b.trace.At(seq)
		restarts := r.Kind == sim.KindCrash || r.Kind == sim.KindBoot
		if restarts || extent.IsStep(&r.Core) && len(reader.Steps) < lastSteps {
			reader.Steps = append(reader.Steps, seq)
		}
	}
	if s != nil {
		reader.Steps = append(reader.Steps, s.wanted()...)
	}
	slices.Sort(reader.Steps)
	if r, err := b.subject.Run(b.result.Plan, run.Options{Observer: reader}); err == nil && r.Hash == b.result.Hash {
		b.values = reader.Result
	}
}

// changesOf are those of a step's View, or else of its node's fields, without hashes, and without times unless they go back.
func (b *builder) changesOf(r *sim.Record) (all []values.Change) {
	for _, f := range r.Fields {
		if was := b.teller.ValueBefore(r, f.Name); was != f.Value() {
			all = append(all, values.OfTexts(phrase.LastName(f.Name), was, f.Value()))
		}
	}
	if len(r.Fields) == 0 {
		all = b.values.Steps[r.Seq].Changes
	}
	return withoutHashes(all)
}

func withoutHashes(all []values.Change) []values.Change {
	return slices.DeleteFunc(slices.Clone(all), func(c values.Change) bool {
		return (opaque.MatchString(c.From+" "+c.To) || opaque.MatchString(c.To)) && !goesBack(c)
	})
}

// goesBack reports whether a large number has decreased by so little that it is no hash, but a time or a counter.
func goesBack(c values.Change) bool {
	from, err1 := strconv.ParseInt(c.From, 10, 64)
	to, err2 := strconv.ParseInt(c.To, 10, 64)
	return err1 == nil && err2 == nil && from-from/10_000 < to && to < from
}

// changes is changesOf in a few words.
func (b *builder) changes(r *sim.Record) string { return listed(b.changesOf(r), values.Change.String) }

// listed prints a few changes. Of too many it leaves out the deep ones, if there are others.
func listed(all []values.Change, text func(values.Change) string) string {
	const most, longest = 3, 60
	shown := all
	if shallow := slices.DeleteFunc(slices.Clone(all), isDeep); len(all) > most && len(shallow) > 0 {
		shown = shallow
	}
	var texts []string
	for _, c := range shown[:min(len(shown), most)] {
		c.From, c.To = values.Shorten(c.From, longest), values.Shorten(c.To, longest)
		texts = append(texts, text(c))
	}
	if more := len(all) - len(texts); more > 0 {
		texts = append(texts, english.Plural(more, "more field"))
	}
	return strings.Join(texts, ", ")
}

// isDeep reports whether a field is so far inside its node that it probably belongs to a library.
func isDeep(c values.Change) bool { return strings.Count(keys.ReplaceAllString(c.Field, ""), ".") >= 3 }

// preferring moves some changes to the front.
func preferring(all []values.Change, first func(values.Change) bool) []values.Change {
	rest := slices.DeleteFunc(slices.Clone(all), first)
	return append(slices.DeleteFunc(slices.Clone(all), func(c values.Change) bool { return !first(c) }), rest...)
}

// addChange has a row for some changes of a step, with what began it.
func (b *builder) addChange(r *sim.Record, all []values.Change, rank rank) {
	if len(all) > 0 {
		b.add(r.Seq, fmt.Sprintf("%v: %s", r.Node, listed(all, values.Change.String)), b.occasion(r, b.typeOf), rank)
	}
}

// occasion says what began a step, with some words for its message.
func (b *builder) occasion(r *sim.Record, message func(*sim.Record) string) string {
	switch {
	case r.Kind == sim.KindBoot:
		return "at its restart"
	case r.Kind == sim.KindTimer && b.trace.NameOf(&r.Core) != "sim.wake":
		return "on timer " + message(r)
	case r.Kind == sim.KindDeliver && r.Peer != r.Node:
		return fmt.Sprintf("on %s from %v", message(r), r.Peer)
	}
	return ""
}

// addStates tells the changes of state that bear on the violation.
func (b *builder) addStates() {
	switch {
	case !b.hasView():
		b.addItemChanges()
	case !b.addWords() && !b.hasLeader():
		b.addItemMessages()
	}
	b.addSnapshots()
}

// lastChanges are those of the step that violates an invariant, if the user's node has no View.
func (b *builder) lastChanges() string {
	r := b.trace.At(b.end().Record)
	violates := slices.Contains(b.finding.Nodes, r.Node) && len(b.finding.Ops) == 0 && b.stall == nil
	if !violates || !b.values.Custom || b.hasView() || r.Kind == sim.KindBoot || b.changes(r) == "" {
		return ""
	}
	return b.names.In(fmt.Sprintf("%v: %s", r.Node, b.changes(r)))
}

func (b *builder) hasView() bool {
	return slices.ContainsFunc(b.trace.Records(), func(r sim.Record) bool { return r.Node.IsServer() && len(r.Fields) > 0 })
}

// A word is a change of a server's View in more than its numbers: a decision, a holder, a member.
type word struct {
	at *sim.Record
	values.Change
}

// key is what the same word has in common on all replicas.
func (w word) key() string { return numbers.ReplaceAllString(w.Change.String(), "0") }

// wordsOf lists those of a trace up to a record. A field that is a list changes by item.
func wordsOf(t *sim.Trace, last uint64) (all []word) {
	views := map[string]string{}
	for _, r := range t.Records()[:min(last, t.Len)] {
		for _, f := range r.Fields {
			place, name := r.Node.String()+f.Name, phrase.LastName(f.Name)
			was, known := views[place]
			views[place] = f.Text
			if !known || name == "role" || r.Node.IsClient() || opaque.MatchString(f.Text) {
				continue
			}
			gone, come := lacking(was, f.Text), lacking(f.Text, was)
			if come != "" || gone != "" && r.Kind == sim.KindBoot {
				all = append(all, word{t.At(r.Seq), values.Change{Field: name, From: gone, To: come}})
			}
		}
	}
	return all
}

// lacking joins the items of a list that another lacks, even with other numbers.
func lacking(list, other string) string {
	others := strings.Split(numbers.ReplaceAllString(other, "0"), ", ")
	return strings.Join(slices.DeleteFunc(strings.Split(list, ", "), func(item string) bool {
		return item == "" || item == "-" || slices.Contains(others, numbers.ReplaceAllString(item, "0"))
	}), ", ")
}

// addWords tells each word once, unless all runs without one of the faults have it too. Of many it tells
// the last ones about the violation. It reports whether it has told any.
func (b *builder) addWords() bool {
	const most = 5
	usual := map[string]int{}
	for i, twin := range b.needs.twins {
		for _, w := range wordsOf(twin, twin.Len) {
			if usual[w.key()] == i {
				usual[w.key()]++
			}
		}
	}
	seen := map[string]bool{}
	news := slices.DeleteFunc(wordsOf(b.trace, b.last), func(w word) bool {
		known := seen[w.key()] || len(b.needs.twins) > 0 && usual[w.key()] == len(b.needs.twins)
		seen[w.key()] = true
		return known
	})
	if len(news) > most {
		news = slices.DeleteFunc(news, func(w word) bool { return !b.bearsOnViolation(w) })
	}
	news = news[max(len(news)-most, 0):]
	told := len(news) > 0
	for len(news) > 0 {
		at, changes := news[0].at, []values.Change(nil)
		for len(news) > 0 && news[0].at == at {
			changes, news = append(changes, news[0].Change), news[1:]
		}
		b.addChange(at, changes, ofState)
	}
	return told
}

// bearsOnViolation reports whether a word is of a field that the violation names, or mentions its item or its clients.
func (b *builder) bearsOnViolation(w word) bool {
	text := w.From + " " + w.To
	if len(b.finding.Ops) == 0 {
		return b.mentionsItem(text) || slices.ContainsFunc(b.finding.Fields, func(p sim.Place) bool { return phrase.LastName(p.Field) == w.Field })
	}
	first := b.last
	for _, op := range b.finding.Ops {
		first = min(first, cmp.Or(op.Returned, op.Invoked))
	}
	isClient := func(id sim.NodeID) bool {
		return causalslice.Mentions(strings.NewReplacer("/", " ", "#", " ").Replace(text), id.String())
	}
	return w.at.Seq > first && slices.ContainsFunc(b.finding.Nodes, isClient)
}

// addItemChanges tells the first steps in which a server changes the item of the violation in its fields.
// Replicas that follow are left out.
func (b *builder) addItemChanges() {
	const most = 5
	shown, latest := 0, ""
	for seq := uint64(1); seq <= b.last && shown < most; seq++ {
		r := b.trace.At(seq)
		about := slices.DeleteFunc(slices.Clone(b.values.Steps[seq].Changes), func(c values.Change) bool {
			return !b.mentionsItem(c.Field) && b.listsItem(c.From) == b.listsItem(c.To)
		})
		if len(about) == 0 || !r.Node.IsServer() {
			continue
		}
		if now := b.itemState(about[0]); now != latest {
			b.addChange(r, about, ofState)
			shown, latest = shown+1, now
		}
	}
}

// addItemMessages is for servers whose Views do not show the item. Of each type of message between them, it tells the last
// about the item that has changed a View, and a timer that has changed that View just before.
func (b *builder) addItemMessages() {
	const most = 3
	var types []int32
	var changed *sim.Record // the earliest that is told so far
	for seq := b.last; seq > 0; seq-- {
		switch r := b.trace.At(seq); {
		case len(r.Fields) == 0:
		case changed != nil && r.Node == changed.Node && r.Kind == sim.KindTimer:
			b.addChange(r, b.changesOf(r), ofState)
			changed = nil
		case r.Kind == sim.KindDeliver && r.Peer.IsServer() && len(types) < most && !slices.Contains(types, r.Type) && b.mentionsItem(r.Text):
			b.addDelivery(r, ofState)
			types, changed = append(types, r.Type), r
		}
	}
}

// listsItem reports whether a value is the item, or a collection with the item as a key or an element.
func (b *builder) listsItem(value string) bool {
	if strings.HasPrefix(value, "{") || strings.HasPrefix(value, "[") {
		value = value[1:]
	}
	for nested.MatchString(value) {
		value = nested.ReplaceAllString(value, " ")
	}
	return b.mentionsItem(value)
}

// itemState is what a change leaves of the item, in words that are the same on all replicas.
func (b *builder) itemState(c values.Change) string {
	switch {
	case c.To == "" || !b.mentionsItem(c.Field) && !b.listsItem(c.To):
		return "absent"
	case c.From == "" || !b.mentionsItem(c.Field):
		return "present"
	}
	return c.To
}

// addRemovals tells the last steps in which a server's log, by the name of its field, has lost an entry that the violation
// names. It knows an entry by the ID of its operation, or else by any item.
func (b *builder) addRemovals() {
	const most = 3
	if !b.values.Custom || b.stall != nil { // the summary knows the built-in protocols, and a stall has its own rows
		return
	}
	items := b.items()
	if ids := slices.DeleteFunc(slices.Clone(items), func(item string) bool { return !strings.Contains(item, "#") }); len(ids) > 0 {
		items = ids
	}
	for seq, shown := b.last, 0; seq > 0 && shown < most; seq-- {
		r, all := b.trace.At(seq), b.values.Steps[seq].Changes
		removals := slices.DeleteFunc(slices.Clone(all), func(c values.Change) bool {
			return !logs.MatchString(c.Field) || !slices.ContainsFunc(items, func(item string) bool {
				keeps := func(x values.Change) bool { return logs.MatchString(x.Field) && causalslice.Mentions(x.To, item) }
				return causalslice.Mentions(c.From, item) && !slices.ContainsFunc(all, keeps)
			})
		})
		if len(removals) > 0 && r.Node.IsServer() {
			b.addChange(r, removals, ofEffect)
			shown++
		}
	}
}
