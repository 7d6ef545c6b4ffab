package story_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"distsim/internal/plan/faultkind"
	"distsim/internal/run"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// A claim is a form of sentence, and the condition under which it is true of a record. m holds
// the submatches.
type claim struct {
	pattern *regexp.Regexp
	holds   func(o *oracle, r *sim.Record, m []string) bool
}

// says makes a claim. In its pattern NODE is a node, and NODES a list of them.
func says(pattern string, holds func(o *oracle, r *sim.Record, m []string) bool) claim {
	expand := strings.NewReplacer("NODES", `([nc]\d+(?:(?:, | and )[nc]\d+)*)`, "NODE", `([nc]\d+)`)
	return claim{regexp.MustCompile(expand.Replace(pattern)), holds}
}

var nodeName = regexp.MustCompile(`\b[nc]\d+\b`)

func all(list string, holds func(node string) bool) bool {
	return !slices.ContainsFunc(nodeName.FindAllString(list, -1), func(node string) bool { return !holds(node) })
}

// sentence requires that a step's text is a true claim, and so is every claim in its note.
func (o *oracle) sentence(x step, r *sim.Record, f *run.Finding) {
	if property, ok := strings.CutPrefix(x.Note, "violates "); ok {
		same := func(f run.Finding) bool {
			return f.Property == property && f.Seq == r.Seq && strings.HasPrefix(f.Detail, x.Text)
		}
		o.require(slices.ContainsFunc(o.result.Findings, same), "is no violation of %s at this record", property)
		return
	}
	if m := elected.FindStringSubmatch(x.Text); m != nil {
		o.require(all(m[3], func(voter string) bool { return o.hasReceived(r, m[2], voter) }), "a message has not arrived")
		x.Text = m[1]
	}
	if at := details.FindStringIndex(x.Note); at != nil && r.Kind != sim.KindFault {
		for _, c := range detailClaims {
			o.require(!c.pattern.MatchString(x.Note[at[0]:]) || o.holds(c, x.Note[at[0]:], r), "the note is not true: %v", c.pattern)
		}
		x.Note = x.Note[:at[0]]
	}
	if x.Impossible && f != nil && isVerdict(x.Text, f) {
		o.require(x.AtNS == int64(f.At) || len(f.Ops) > 0, "the violation was at %v", f.At)
	} else if r.Kind == sim.KindFault && !strings.HasPrefix(x.Text, "No fault") && !strings.Contains(x.Text, "propert") {
		o.fault(x, r)
	} else if !slices.ContainsFunc(sentences, func(c claim) bool { return o.holds(c, x.Text, r) }) {
		o.require(false, "is not true of %+v", *r)
	}
	if r.Kind == sim.KindSend && o.dropped(r) {
		o.require(strings.Contains(x.Text, " is lost") || x.Note == "never arrives", "does not say that the message is dropped")
	}
	if f != nil && x.Note != "" && quotes(x.Note, f.Detail) {
		return
	}
	for _, c := range notes {
		o.require(!c.pattern.MatchString(x.Note) || o.holds(c, x.Note, r), "the note is not true: %v", c.pattern)
	}
}

// elected matches a row that names the messages that have led to it.
var elected = regexp.MustCompile(`^(.*), on (\w+) from ([n\d ]+)$`)

// hasReceived reports whether a message of a type and a sender has reached the node of a record by then.
func (o *oracle) hasReceived(r *sim.Record, typ, from string) bool {
	return o.find(func(x *sim.Record) bool {
		return x.Seq <= r.Seq && x.Kind == sim.KindDeliver && x.Node == r.Node && x.Peer.String() == from && o.isOfType(x, typ)
	}) != nil
}

func (o *oracle) isOfType(r *sim.Record, typ string) bool {
	name, _, _ := strings.Cut(o.result.Trace.NameOf(&r.Core), "[")
	return strings.HasSuffix(name, typ)
}

// firstChange matches the field and the beginning of the new value in "term 1→2, vote=n1".
var firstChange = regexp.MustCompile(`^([\w.]+)(?:=| .*?→ ?)([^,…]*)`)

// shows reports whether a step has made the first of some changes to its View. The fields of a step that changes no View are not in the trace.
func shows(r *sim.Record, changes string) bool {
	m := firstChange.FindStringSubmatch(changes)
	return m != nil && (len(r.Fields) == 0 || slices.ContainsFunc(r.Fields, func(f sim.Field) bool {
		return strings.HasSuffix("."+f.Name, "."+m[1]) && strings.Contains(f.Value(), m[2])
	}))
}

func (o *oracle) holds(c claim, text string, r *sim.Record) bool {
	m := c.pattern.FindStringSubmatch(text)
	return m != nil && c.holds(o, r, m)
}

// quotes reports whether a text is another one, or its beginning and an ellipsis.
func quotes(text, whole string) bool {
	text, whole = strings.ToLower(strings.Join(strings.Fields(text), " ")), strings.ToLower(strings.Join(strings.Fields(whole), " "))
	start, cut := strings.CutSuffix(text, "…")
	return text == whole || cut && strings.HasPrefix(whole, start)
}

func isVerdict(text string, f *run.Finding) bool {
	if f.Stack == "" || len(f.Nodes) == 0 {
		return quotes(strings.TrimPrefix(text, "Panic: "), f.Detail)
	}
	what, named := strings.CutPrefix(text, f.Nodes[0].String()+" panics: ")
	return named && strings.Contains(f.Detail, strings.TrimSuffix(what, "…"))
}

// isMessage reports whether a record is about a message that was sent with this text.
func (o *oracle) isMessage(r *sim.Record, from, to, text string) bool {
	sent := o.at(r.Message())
	name := o.result.Trace.NameOf(&sent.Core)
	name = name[strings.LastIndexAny(name, "./")+1:]
	return sent.Kind == sim.KindSend && sent.Node.String() == from && sent.Peer.String() == to &&
		(quotes(text, sent.Text) || quotes(text, name+" "+sent.Text) || text == name && strings.Trim(sent.Text, "{}") == "")
}

var decimals = regexp.MustCompile(`\.\d+(m?s)`)

// isOperation reports whether a record is of a client's call. Durations in it may be rounded.
func isOperation(r *sim.Record, client, call string) bool {
	_, recorded, _ := strings.Cut(r.Text, " ")
	recorded, _, _ = strings.Cut(recorded, " -> ")
	call = strings.Replace(call, ", wait ", ",", 1)
	return r.Node.String() == client && quotes(decimals.ReplaceAllString(call, "$1"), decimals.ReplaceAllString(recorded, "$1"))
}

func answered(r *sim.Record, answer string) bool {
	_, recorded, _ := strings.Cut(r.Text, " -> ")
	return r.Kind == sim.KindReturn && quotes(answer, recorded)
}

// turned reports whether nodes got a value of a view field at the instant of a record.
func (o *oracle) turned(nodes string, r *sim.Record, field, value, term string) bool {
	return all(nodes, func(node string) bool {
		now := o.state(node, r.Seq).fields
		changed := o.find(func(x *sim.Record) bool { return x.At == r.At && x.Node.String() == node && len(x.Fields) > 0 })
		return changed != nil && now[field] == value && (term == "" || now["term"] == term)
	})
}

// details matches the beginning of what an explanation adds to a note.
var details = regexp.MustCompile(`(^|; )(on \S+ from [nc]\d|on timer |late, sent|(a )?duplicate, sent|the crash erased |writes "|sends \S+ to |likewise |[\w.]+ [^;]*→ )`)

var detailClaims = []claim{
	says(`(late|duplicate), sent at ([\d.]+s)`, func(o *oracle, r *sim.Record, m []string) bool {
		at, _ := time.ParseDuration(m[2]) // 0 if malformed
		early := time.Duration(o.at(r.Cause).At) - at
		before := o.find(func(x *sim.Record) bool {
			return x.Seq < r.Seq && x.Kind == sim.KindDeliver && x.K == r.K && x.Type == r.Type && x.Node == r.Node && x.Peer == r.Peer
		})
		return r.Kind == sim.KindDeliver && early >= 0 && early < time.Millisecond && (before != nil) == (m[1] == "duplicate")
	}),
	says(`(?:^|; )on (\w+)\S* from NODE`, func(o *oracle, r *sim.Record, m []string) bool {
		return r.Kind == sim.KindDeliver && r.Peer.String() == m[2] && o.isOfType(r, m[1])
	}),
	says(`(?:^|; |, )([\w.]+) \w+ → (\w+)(?:$|[,;])`, func(_ *oracle, r *sim.Record, m []string) bool {
		named := func(f sim.Field) bool { return strings.HasSuffix("."+f.Name, "."+m[1]) }
		return slices.ContainsFunc(r.Fields, func(f sim.Field) bool {
			return strings.Contains(f.Value(), m[2]) && (named(f) || strings.Contains(f.Value(), " "))
		})
	}),
	says(`the crash erased`, func(_ *oracle, r *sim.Record, _ []string) bool { return r.Kind == sim.KindBoot && r.Inc > 1 }),
}

var message = says(`^NODE (sends to|receives from) (itself|[nc]\d+): (.*)$`, func(o *oracle, r *sim.Record, m []string) bool {
	m[3] = strings.Replace(m[3], "itself", m[1], 1)
	if m[2] == "sends to" {
		return r.Kind == sim.KindSend && o.isMessage(r, m[1], m[3], m[4])
	}
	return r.Kind == sim.KindDeliver && o.isMessage(r, m[3], m[1], m[4])
})

// longList matches a list of more than three elements, and captures the last three.
var longList = regexp.MustCompile(`\[[^\]]+ ([^\] ]+ [^\] ]+ [^\] ]+)\]`)

// transaction puts the reads of a record such as "c1#1 txn(r x, w y 1) -> x=2" beside their steps.
var transaction = says(`^(c\d+#\d+) (commits|aborts|gets no response): (.*)$`, func(o *oracle, r *sim.Record, m []string) bool {
	call, answer, _ := strings.Cut(r.Text, " -> ")
	call, named := strings.CutPrefix(call, m[1]+" txn(")
	steps, reads, outcome := strings.Split(strings.TrimSuffix(call, ")"), ", "), strings.Split(answer, ", "), "commits"
	switch {
	case r.Kind == sim.KindInvoke && o.answer(r) == nil:
		outcome = "gets no response"
	case strings.HasPrefix(answer, "failed"):
		outcome = "aborts"
	}
	for i, step := range steps {
		if key, ok := strings.CutPrefix(step, "r "); ok && outcome == "commits" {
			steps[i], reads = step+" = "+longList.ReplaceAllString(strings.TrimPrefix(reads[0], key+"="), "[… $1]"), reads[1:]
		}
	}
	return named && m[2] == outcome && quotes(m[3], strings.Join(steps, ", "))
})

var sentences = []claim{
	message,
	transaction,
	says(`^A message from NODE to NODE is lost: (.*)$`, func(o *oracle, r *sim.Record, m []string) bool {
		return o.isMessage(r, m[1], m[2], m[3]) && o.dropped(r)
	}),
	says(`^NODE (.* = .*)$`, func(_ *oracle, r *sim.Record, m []string) bool {
		for i := range m[2] { // the call and its result may contain " = " themselves
			if result, ok := strings.CutPrefix(m[2][i:], " = "); ok && isOperation(r, m[1], m[2][:i]) && answered(r, result) {
				return true
			}
		}
		return false
	}),
	says(`^NODE (.*) fails$`, func(_ *oracle, r *sim.Record, m []string) bool {
		return isOperation(r, m[1], m[2]) && answered(r, "failed")
	}),
	says(`^NODE (.*) gets no response$`, func(o *oracle, r *sim.Record, m []string) bool {
		return isOperation(r, m[1], m[2]) && o.answer(r) == nil
	}),
	says(`^NODE (.*) (?:gets \d+ responses?, but no result|does not get the lock within \S+)$`, func(o *oracle, r *sim.Record, m []string) bool {
		response := o.find(func(x *sim.Record) bool { return x.Seq > r.Seq && x.Kind == sim.KindDeliver && x.Node == r.Node })
		return isOperation(r, m[1], m[2]) && o.answer(r) == nil && response != nil
	}),
	says(`^The servers repeat the same steps every (\S+)$`, func(o *oracle, r *sim.Record, m []string) bool {
		return o.find(func(x *sim.Record) bool {
			return x.Seq > r.Seq && x.Kind == r.Kind && x.Node == r.Node && x.Type == r.Type && about(m[1], x.At-r.At)
		}) != nil
	}),
	says(`^The (audit|setup) tries again$`, func(o *oracle, r *sim.Record, m []string) bool {
		return r.Kind == sim.KindBoot && r.Inc > 1 && o.result.Trace.NodeNames[r.Node] == m[1]
	}),
	says(`^NODE invokes (.*)$`, func(_ *oracle, r *sim.Record, m []string) bool {
		return r.Kind == sim.KindInvoke && isOperation(r, m[1], m[2])
	}),
	says(`^NODE: (.*)$`, func(o *oracle, r *sim.Record, m []string) bool {
		return r.Node.String() == m[1] && o.find(func(x *sim.Record) bool { return x.Kind == sim.KindLog && x.Cause == r.Seq && quotes(m[2], x.Text) }) != nil
	}),
	says(`^NODE: .* (?:changes from .* to|is now) (.*)$`, func(_ *oracle, r *sim.Record, m []string) bool {
		return r.Node.String() == m[1] && slices.ContainsFunc(r.Fields, func(f sim.Field) bool {
			return strings.Contains(f.Value(), strings.TrimSuffix(m[2], "…")) || f.Value() == "" && m[2] == "empty"
		})
	}),
	says(`^NODE: (.*)$`, func(_ *oracle, r *sim.Record, m []string) bool { return r.Node.String() == m[1] && shows(r, m[2]) }),
	says(`^NODE gets (\w+).* from NODE$`, func(o *oracle, r *sim.Record, m []string) bool {
		return r.Kind == sim.KindDeliver && r.Node.String() == m[1] && r.Peer.String() == m[3] && o.isOfType(r, m[2])
	}),
	says(`^NODE sends (\w+) to NODE$`, func(o *oracle, r *sim.Record, m []string) bool {
		return r.Node.String() == m[1] && o.find(func(x *sim.Record) bool {
			return x.Kind == sim.KindSend && x.Cause == r.Seq && x.Peer.String() == m[3] && o.isOfType(x, m[2])
		}) != nil
	}),
	says(`^The wall clocks? of NODES jumps? (back|forward) by (\S+)$`, func(o *oracle, r *sim.Record, m []string) bool {
		return r.Kind == sim.KindHeal && all(m[1], func(node string) bool {
			return o.find(func(x *sim.Record) bool {
				return x.Kind == sim.KindClock && x.At == r.At && x.Node.String() == node && (x.Due < 0) == (m[2] == "back") && about(m[3], max(x.Due, -x.Due))
			}) != nil
		})
	}),
	says(`^NODE drops (.*) from its (\S+)$`, func(_ *oracle, r *sim.Record, m []string) bool {
		return r.Node.String() == m[1] && slices.ContainsFunc(r.Fields, func(f sim.Field) bool { return f.Name == m[3] && !strings.Contains(f.Value(), m[2]) })
	}),
	says(`^NODES (?:becomes?|takes? over as) (\w+)(?: in term (\d+))?$`, func(o *oracle, r *sim.Record, m []string) bool { return o.turned(m[1], r, "role", m[2], m[3]) }),
	says(`^NODES starts? an election(?: in term (\d+))?$`, func(o *oracle, r *sim.Record, m []string) bool { return o.turned(m[1], r, "role", "candidate", m[2]) }),
	says(`^NODE enters the critical section of (.*)$`, func(o *oracle, r *sim.Record, m []string) bool { return o.turned(m[1], r, "section", m[2], "") }),
	says(`^NODE (?:steps down as|leaves the critical section of) (.*)$`, func(o *oracle, r *sim.Record, m []string) bool {
		has := func(s state) bool { return !s.down && (s.fields["role"] == m[2] || s.fields["section"] == m[2]) }
		return has(o.state(m[1], r.Seq-1)) && !has(o.state(m[1], r.Seq))
	}),
	says(`^NODE (re)?starts(?: as (\w+))?$`, func(o *oracle, r *sim.Record, m []string) bool {
		return r.Kind == sim.KindBoot && r.Node.String() == m[1] && (r.Inc > 1) == (m[2] != "") && (m[3] == "" || o.turned(m[1], r, "role", m[3], ""))
	}),
	says(`^NODE: timer (\S+) fires$`, func(o *oracle, r *sim.Record, m []string) bool {
		return r.Kind == sim.KindTimer && r.Node.String() == m[1] && strings.HasSuffix(o.result.Trace.NameOf(&r.Core), m[2])
	}),
	says(`^The state is the same as at (\S+), .* repeats every (\S+)$`, func(o *oracle, r *sim.Record, m []string) bool {
		lasso := o.result.Liveness.Lasso
		return r.Seq == lasso.ToSeq && m[1] == phrase.Seconds(int64(lasso.From)) && about(m[2], r.At-lasso.From)
	}),
	says(`^The partition heals$`, func(o *oracle, r *sim.Record, _ []string) bool {
		return r.Kind == sim.KindHeal && slices.ContainsFunc(o.result.Trace.Walls, func(w sim.Wall) bool { return w.Began == r.Cause })
	}),
	says(`^Nothing will ever happen again`, func(o *oracle, _ *sim.Record, _ []string) bool { return o.result.Liveness.Lasso.Still }),
	says(`^(All \d+ properties hold|The property holds|The run ends without a violation)$`, func(o *oracle, _ *sim.Record, _ []string) bool { return len(o.result.Findings) == 0 }),
	says(`^No fault is injected$`, func(o *oracle, _ *sim.Record, _ []string) bool {
		return o.find(func(r *sim.Record) bool { return r.Kind == sim.KindFault }) == nil
	}),
}

// answer is the record that completes an operation with a known outcome, or nil.
func (o *oracle) answer(op *sim.Record) *sim.Record {
	return o.find(func(r *sim.Record) bool {
		return r.Kind == sim.KindReturn && r.Node == op.Node && r.K == op.K && !strings.HasSuffix(r.Text, "-> unknown")
	})
}

func (o *oracle) end(fault *sim.Record) *sim.Record {
	return o.find(func(r *sim.Record) bool { return r.Kind == sim.KindHeal && r.Cause == fault.Seq })
}

// about reports whether a rounded duration is within 1% of the true one.
func about(text string, exact sim.Time) bool {
	d, err := time.ParseDuration(text)
	return err == nil && (d-time.Duration(exact)).Abs() <= time.Duration(exact)/100
}

func (o *oracle) apart(a, b string, r *sim.Record) bool {
	return all(a, func(x string) bool {
		return all(b, func(y string) bool { return o.isCut(x, y, r) && o.isCut(y, x, r) })
	})
}

var notes = []claim{
	message,
	says(`^via NODE(?:, the ([^,]+))?`, func(o *oracle, r *sim.Record, m []string) bool {
		response := o.at(r.Cause)
		return response.Kind == sim.KindDeliver && response.Peer.String() == m[1] && (m[2] == "" || o.state(m[1], response.Message()).fields["role"] == m[2])
	}),
	says(`^replies from (.*?)(?:, after .*)?$`, func(o *oracle, r *sim.Record, m []string) bool {
		invoked := o.find(func(x *sim.Record) bool { return x.Kind == sim.KindInvoke && x.Node == r.Node && x.K == r.K })
		return all(m[1], func(node string) bool {
			return o.find(func(x *sim.Record) bool {
				return invoked.Seq < x.Seq && x.Seq < r.Seq && x.Kind == sim.KindDeliver && x.Node == r.Node && x.Peer.String() == node
			}) != nil
		})
	}),
	says(`after NODE got (.*?)(?:; n\d+ has .*)?$`, func(o *oracle, r *sim.Record, m []string) bool {
		return o.find(func(x *sim.Record) bool { return x.Seq < r.Seq && x.Node.String() == m[1] && answered(x, m[2]) }) != nil
	}),
	says(`^never completes$`, func(o *oracle, r *sim.Record, _ []string) bool { return o.answer(r) == nil }),
	says(`^never arrives$`, func(o *oracle, r *sim.Record, _ []string) bool { return o.dropped(r) }),
	says(`^NODES (?:still believes? it is the|(?:has|have) not left it yet) ?(\w*)$`, func(o *oracle, r *sim.Record, m []string) bool {
		return all(m[1], func(node string) bool {
			s := o.state(node, r.Seq)
			return !s.down && (m[2] != "" && s.fields["role"] == m[2] || m[2] == "" && s.fields["section"] == o.state(r.Node.String(), r.Seq).fields["section"])
		})
	}),
	says(`(?:^|, |down )for (\d[\d.a-zµ]*s)\b`, func(o *oracle, r *sim.Record, m []string) bool {
		return r.Kind != sim.KindFault || o.end(r) != nil && about(m[1], o.end(r).At-r.At)
	}),
	says(`^[nc\d ]+( \| [nc\d ]+)+`, func(o *oracle, r *sim.Record, m []string) bool {
		sides := strings.Split(m[0], "|")
		for i, side := range sides {
			if !o.apart(side, strings.Join(sides[i+1:], " "), r) {
				return false
			}
		}
		return true
	}),
	says(`; ([^|]*) reach(?:es)? (?:both|all) sides`, func(o *oracle, r *sim.Record, m []string) bool {
		return all(strings.Replace(m[1], "all clients", fmt.Sprint(o.result.Clients), 1), func(node string) bool {
			return !slices.ContainsFunc(o.nodes, func(other string) bool { return o.isCut(node, other, r) || o.isCut(other, node, r) })
		})
	}),
	says(`^cuts ([n\d -]+)`, func(o *oracle, r *sim.Record, m []string) bool {
		return !slices.ContainsFunc(strings.Fields(m[1]), func(link string) bool {
			a, b, _ := strings.Cut(link, "-")
			return !o.apart(a, b, r)
		})
	}),
}

var role = regexp.MustCompile(`([nc]\d+), the (\w+),`)

// fault checks the sentence of a fault: its nodes, their roles, and the shape of a partition.
func (o *oracle) fault(x step, r *sim.Record) {
	if list, ok := strings.CutPrefix(x.Text, "The liveness check begins: "); ok { // the faults up to this record
		for _, words := range slices.Backward(strings.Split(list, "; ")) {
			for r.Seq > 1 && r.Kind != sim.KindFault {
				r = o.at(r.Seq - 1)
			}
			if !strings.HasSuffix(list, "…") {
				o.faultWords(words, r)
			}
			r = o.at(r.Seq - 1)
		}
		return
	}
	if nodes, ok := strings.CutPrefix(x.Text, "Clock skew begins on "); ok {
		o.require(all(nodes, func(node string) bool { return o.getsClockFault(node, r.At) }), "a node gets no clock fault at that time")
		return
	}
	if m := role.FindStringSubmatch(x.Text); m != nil {
		s := o.state(m[1], r.Seq-1)
		o.require(!s.down && s.fields["role"] == m[2], "%s is %+v", m[1], s)
	}
	o.faultWords(role.ReplaceAllString(x.Text, "$1"), r)
	if m := groupCount.FindStringSubmatch(x.Text); m != nil && !strings.HasSuffix(x.Note, "…") {
		o.require(fmt.Sprint(strings.Count(x.Note, "|")+1) == strings.Replace(m[1], "two", "2", 1), "the note has another number of sides")
	}
}

func (o *oracle) getsClockFault(node string, at sim.Time) bool {
	return slices.ContainsFunc(o.result.Trace.Records(), func(r sim.Record) bool {
		kind, _, _ := strings.Cut(r.Text, ":")
		return r.Kind == sim.KindFault && r.At == at && faultkind.Is(kind, faultkind.Clock) && slices.Contains(nodeName.FindAllString(r.Text, -1), node)
	})
}

var groupCount = regexp.MustCompile(`(?:splits in|splits into|separates) (two|\d+)`)

func (o *oracle) faultWords(text string, r *sim.Record) {
	inPlan := nodeName.FindAllString(r.Text, -1)
	if !strings.Contains(text, "each other") { // the other end may be implied
		o.require(all(text, func(node string) bool { return slices.Contains(inPlan, node) }), "names a node that %q does not", r.Text)
	}
	for _, c := range faultClaims {
		o.require(!c.pattern.MatchString(text) || o.holds(c, text, r), "is not true of %q", r.Text)
	}
}

// otherServers are those that a list does not name.
func (o *oracle) otherServers(list string) string {
	named := nodeName.FindAllString(list, -1)
	return fmt.Sprint(slices.DeleteFunc(slices.Clone(o.result.Servers), func(id sim.NodeID) bool { return slices.Contains(named, id.String()) }))
}

var faultClaims = []claim{
	says(`^NODE and NODE cannot reach each other$`, func(o *oracle, r *sim.Record, m []string) bool { return o.apart(m[1], m[2], r) }),
	says(`^NODES (?:is|are) isolated from the `, func(o *oracle, r *sim.Record, m []string) bool { return o.apart(m[1], o.otherServers(m[1]), r) }),
	says(`^NODES can(not)? (send|receive) (?:to|from|but not \w+) ?(.*)$`, func(o *oracle, r *sim.Record, m []string) bool {
		peers := strings.NewReplacer("the other servers", o.otherServers(m[1]), "the servers", o.otherServers(m[1])).Replace(m[4])
		return m[2] != "" && all(m[1], func(node string) bool {
			return all(peers, func(peer string) bool {
				return node == peer || m[3] == "send" && o.isCut(node, peer, r) || m[3] == "receive" && o.isCut(peer, node, r)
			})
		})
	}),
	says(`network splits in two$`, func(o *oracle, r *sim.Record, _ []string) bool {
		i := slices.IndexFunc(o.result.Trace.Walls, func(w sim.Wall) bool { return w.Began == r.Seq })
		return i >= 0 && len(o.result.Trace.Walls[i].Groups) == 2 && o.otherServers(fmt.Sprint(o.result.Trace.Walls[i].Groups)) == "[]"
	}),
	says(`^NODES crash`, func(o *oracle, r *sim.Record, m []string) bool {
		last := r.Seq
		for o.at(last+1).Seq != 0 && o.at(last+1).At == r.At && o.at(last+1).Kind != sim.KindHeal {
			last++
		}
		return all(m[1], func(node string) bool { return o.state(node, last).down })
	}),
}

var (
	savingMessage = regexp.MustCompile(`^(\S+)'s message to (\S+) at (\S+) \((.*)\) is delivered$`)
	shorterFault  = regexp.MustCompile(`^the ([a-z ]+?) (?:that began at (\S+) ends (\S+) earlier|ends \S+ after it began)$`)
)

// nearest checks the change that would have saved the run.
func (o *oracle) nearest(n *nearest) {
	if m := savingMessage.FindStringSubmatch(n.Text); m != nil {
		sent := o.find(func(r *sim.Record) bool {
			return r.Kind == sim.KindSend && int64(r.At) == n.AtNS && o.isMessage(r, m[1], m[2], m[4]) && o.find(func(x *sim.Record) bool { return x.Kind == sim.KindDeliver && x.Cause == r.Seq }) == nil
		})
		at, _ := time.ParseDuration(m[3])
		o.require(sent != nil && at == time.Duration(n.AtNS).Truncate(time.Millisecond), "no such message was sent then and dropped")
		return
	}
	m := shorterFault.FindStringSubmatch(n.Text)
	o.require(m != nil && o.find(func(r *sim.Record) bool {
		if r.Kind != sim.KindFault || !strings.HasPrefix(strings.ReplaceAll(r.Text, "_", " "), m[1]) {
			return false
		}
		end := o.end(r)
		if end == nil {
			return m[2] == "" && int64(r.At) == n.AtNS
		}
		began, _ := time.ParseDuration(m[2]) // 0 if malformed, which the comparisons reject
		earlier, _ := time.ParseDuration(m[3])
		return began == time.Duration(r.At).Truncate(time.Millisecond) && int64(end.At) == n.AtNS && earlier > 0 && earlier < time.Duration(end.At-r.At)
	}) != nil, "no fault began and ended then")
}
