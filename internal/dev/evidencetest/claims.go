package evidencetest

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/describe/story"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/sim"
)

var (
	count     = regexp.MustCompile(`(\d+) times (?:since|from)|'s last (\d+) operations`)
	quotation = regexp.MustCompile("`([^`]*)`")
	functions = regexp.MustCompile(`runs (.*) any more`)
	releases  = regexp.MustCompile(`(?i)(^|; )(commit|rollback|end|abort)(;|$)`)
	lockKey   = regexp.MustCompile(`holds the advisory lock ([^:]*):`)
	again     = regexp.MustCompile(`request reached \S+ (?:twice|\d+ times), first at ([\d.]+)s`)
)

// claim says why a sentence is not true; "" if it is.
func (c *reader) claim(w *story.Wait) string {
	p := w.Evidence
	switch p.Claim {
	case "":
		return "it has no claim"
	case evidence.ThreadWaits:
		return unless(c.thread(p.Node, p.Thread) != nil, "its node has no thread %d", p.Thread)
	case evidence.OnlyLoopback:
		named := func(port uint16) bool { return strings.Contains(w.Text, guests.OnlyLoopback(port).String()) }
		return unless(slices.ContainsFunc(c.final.Node(p.Node).Loopback, named), "its node has no such port on localhost")
	case evidence.HoldsMutex:
		held := func(t guests.Thread) bool { return t.Holder == p.Thread }
		return unless(slices.ContainsFunc(c.final.Node(p.Node).Threads, held), "no thread waits for a mutex of %d", p.Thread)
	}
	if len(p.Records) == 0 {
		return "it has no records"
	}
	if m := count.FindStringSubmatch(w.Text); m != nil && m[1]+m[2] != strconv.Itoa(len(p.Records)) {
		return fmt.Sprintf("it has %d records", len(p.Records))
	}
	for _, seq := range p.Records {
		if why := c.record(w, c.trace.At(seq)); why != "" {
			return why
		}
	}
	return c.sequel(w, c.trace.At(p.Records[0]))
}

// kinds has what the records of a claim may be. Those of any other send packets.
var kinds = map[evidence.Claim][]sim.Kind{
	evidence.OperationOpen: {sim.KindInvoke}, evidence.OperationsFailed: {sim.KindReturn}, evidence.FunctionEnded: {sim.KindFault},
	evidence.Down: {sim.KindCrash, sim.KindHalt}, evidence.KeepsExiting: {sim.KindHalt}, evidence.Logged: {sim.KindLog},
	evidence.Unread: {sim.KindSend, sim.KindDeliver},
}

// record checks one of those that a sentence cites.
func (c *reader) record(w *story.Wait, r *sim.Record) string {
	claim, owner := w.Evidence.Claim, r.Node
	want, known := kinds[claim]
	switch {
	case known && !slices.Contains(want, r.Kind), !known && c.packetAt(r.Seq).Record == nil:
		return fmt.Sprintf("#%d is a %v", r.Seq, r.Kind)
	case claim == evidence.FunctionEnded:
		return ""
	case claim == evidence.OperationsFailed && !strings.Contains(r.Text, "-> failed") && !strings.Contains(r.Text, "-> unknown"):
		return fmt.Sprintf("#%d has succeeded", r.Seq)
	case claim == evidence.Repeated && strings.Contains(r.Text, ", resent"):
		return fmt.Sprintf("#%d is a retransmission", r.Seq)
	case claim == evidence.HoldsLocks:
		owner = r.Peer
	}
	return unless(uint32(owner) == w.Evidence.Node, "#%d is of %v", r.Seq, owner)
}

// sequel checks what a sentence says of the time after its first record.
func (c *reader) sequel(w *story.Wait, first *sim.Record) string {
	p := c.packetAt(first.Seq)
	switch w.Evidence.Claim {
	case evidence.OperationOpen:
		return unless(!c.has(first.Seq, ends(first)), "it has returned")
	case evidence.Down:
		return unless(!c.has(first.Seq, func(r sim.Record) bool { return r.Kind == sim.KindBoot && r.Node == first.Node }), "it has booted")
	case evidence.FunctionEnded:
		return c.stillRuns(w)
	case evidence.Connecting:
		return c.none(p, func(q packet) bool { return q.answers(p) && q.title == "SYN-ACK" && c.arrives(q) })
	case evidence.Unanswered:
		return cmp.Or(unless(c.socketOf(p) != nil, "it has closed the connection"), c.answered(p))
	case evidence.NoData:
		later := func(q packet) bool { return q.answers(p) && q.data && int64(q.At) > w.SinceNS }
		return cmp.Or(unless(c.socketOf(p) != nil, "it has closed the connection"), c.none(p, later))
	case evidence.Repeated:
		last := c.packetAt(slices.Max(w.Evidence.Records))
		return c.none(last, func(q packet) bool {
			again := q.Node == last.Node && q.Peer == last.Peer && q.title == last.title && q.At > last.At && c.breaksSilence(q, last)
			return again && strings.Contains(w.Text, "has not retried")
		})
	case evidence.NotSentAgain:
		return c.none(p, func(q packet) bool { return q.Node == p.Node && q.data && q.Cause != p.Cause && repeats(q, p, w.Text) })
	case evidence.LastRequest:
		return c.none(p, func(q packet) bool { return q.Node == p.Node && q.At > p.At && c.breaksSilence(q, p) })
	case evidence.Unread:
		return unless(c.socketOf(p) != nil && c.socketOf(p).Unread > 0, "its socket has no data")
	case evidence.HoldsLocks:
		return c.none(p, func(q packet) bool { return q.follows(p) && c.arrives(q) && releasesLocks(q, w.Text) })
	}
	return ""
}

func ends(invoke *sim.Record) func(sim.Record) bool {
	return func(r sim.Record) bool { return r.Kind == sim.KindReturn && r.Node == invoke.Node && r.K == invoke.K }
}

// none names the first packet after another that is of a sort; "" if there is none.
func (c *reader) none(p packet, sort func(packet) bool) string {
	later := c.after(p.Seq)
	if i := slices.IndexFunc(later, sort); i >= 0 {
		return fmt.Sprintf("see #%d, %s", later[i].Seq, later[i].Text)
	}
	return ""
}

func (c *reader) stillRuns(w *story.Wait) string {
	for name := range strings.SplitSeq(functions.FindStringSubmatch(w.Text)[1], " or ") {
		for _, t := range c.final.Node(w.Evidence.Node).Threads {
			if slices.ContainsFunc(t.Frames, func(f guests.Frame) bool { return f.Function == name }) {
				return t.Name + " does"
			}
		}
	}
	return ""
}

// answered is "" if some request in the step of a packet lacks its reply. Without numbers, any data after it is one.
func (c *reader) answered(p packet) string {
	open := map[int]bool{}
	for _, q := range c.after(p.Seq - 1) {
		for _, part := range c.partsOf(q) {
			if part.Role == guests.Request && q.follows(p) && q.Cause == p.Cause {
				open[part.Number] = true
			} else if part.Role == guests.Reply && q.answers(p) && open[part.Number] && c.arrives(q) {
				open[part.Number] = false
			}
		}
	}
	for _, lacks := range open {
		if lacks {
			return ""
		}
	}
	return c.none(p, func(q packet) bool { return q.answers(p) && q.data && c.arrives(q) && c.arrivedBefore(p, q) })
}

func (c *reader) arrivedBefore(p, q packet) bool {
	return c.has(p.Seq, func(r sim.Record) bool { return r.Kind == sim.KindDeliver && r.Cause == p.Seq && r.Seq < q.Seq })
}

func (c *reader) partsOf(p packet) []guests.Part {
	i, found := slices.BinarySearchFunc(c.trace.Packets, p.Seq, func(x guests.Packet, seq uint64) int { return cmp.Compare(x.Record, seq) })
	if !found {
		return nil
	}
	return c.trace.Packets[i].Parts
}

// repeats reports whether a packet has what a sentence quotes of an earlier one, or all of that one if the quotation is cut.
func repeats(q, p packet, sentence string) bool {
	m := quotation.FindStringSubmatch(sentence)
	if m == nil || strings.Contains(m[1], "…") {
		return m != nil && q.title == p.title && q.to == p.to
	}
	return strings.Contains("; "+q.title+"; ", "; "+m[1]+"; ") && q.to == p.to
}

// breaksSilence reports whether a packet is another attempt to connect like an earlier one, or else a request.
func (c *reader) breaksSilence(q, last packet) bool {
	if last.title == "SYN" {
		return q.title == "SYN" && q.Peer == last.Peer && q.to == last.to && q.from != last.from
	}
	toServer := c.trace.NameOf(&q.Core) == fmt.Sprint("tcp:", q.to)
	return toServer && q.data && !strings.HasPrefix(q.title, "[") && !strings.HasPrefix(q.title, "…")
}

func releasesLocks(q packet, sentence string) bool {
	if m := lockKey.FindStringSubmatch(sentence); m != nil {
		title := strings.ToLower(q.title)
		return strings.Contains(title, "advisory_unlock("+m[1]+")") || strings.Contains(title, "advisory_unlock_all")
	}
	return releases.MatchString(q.title)
}

// arrivesAgain checks the note that a request has reached its server more than once.
func (c *reader) arrivesAgain(step story.Step) string {
	m := again.FindStringSubmatch(step.Note)
	if m == nil {
		return ""
	}
	last := c.trace.At(step.Record)
	seconds, _ := strconv.ParseFloat(m[1], 64)
	isFirst := func(r sim.Record) bool {
		near := max(float64(r.At)/1e9-seconds, seconds-float64(r.At)/1e9) <= 0.001
		if !near || r.Kind != sim.KindDeliver || r.Node != last.Node || r.Peer != last.Peer {
			return false
		}
		first, next := c.packetAt(r.Cause), c.packetAt(last.Cause)
		return first.Record != nil && first.Seq != next.Seq && shareCommand(first, next)
	}
	return unless(slices.ContainsFunc(c.records[:last.Seq-1], isFirst), "no equal request arrived then")
}

func shareCommand(p, q packet) bool {
	return slices.ContainsFunc(strings.Split(p.title, "; "), func(command string) bool { return strings.Contains(q.title, command) })
}
