package evidencetest

import (
	"cmp"
	"regexp"
	"slices"

	"distsim/internal/evidence"
	"distsim/sim"
)

// path says why the links from a sentence do not lead to the violation; "" if they do.
func (c *reader) path(p *evidence.Proof) string {
	id := sim.NodeID(p.Node)
	switch p.Link {
	case evidence.Named:
		return unless(slices.Contains(c.named, id), "the violation does not name %v", id)
	case evidence.Probe:
		return unless(id.IsClient(), "%v is no client", id)
	case evidence.CarriesID:
		r := c.trace.At(p.Via[0])
		return unless((r.Node == id || r.Peer == id) && shareID(c.headline, c.packetAt(r.Seq).title), "#%d has no id of the violation", r.Seq)
	}
	if p.From == nil {
		return "its path ends before the violation"
	}
	return cmp.Or(c.link(p), c.path(p.From))
}

// link checks that from one sentence to the next.
func (c *reader) link(p *evidence.Proof) string {
	from := p.From
	if p.Link == evidence.Serves {
		r := c.trace.At(p.Via[0])
		return unless(slices.Contains(from.Records, r.Seq) && uint32(r.Peer) == p.Node, "it is not the server of #%d", r.Seq)
	}
	switch waiter := c.thread(from.Node, from.Thread); p.Link {
	case evidence.Holds:
		return unless(waiter != nil && waiter.Holder == p.Thread, "thread %d does not wait for it", from.Thread)
	case evidence.Blocks:
		k := c.socketOf(c.packetAt(p.Via[0]))
		return unless(k != nil && (k.Reader == from.Thread || k.Writer == from.Thread), "thread %d is not blocked on it", from.Thread)
	}
	earlier, later := c.trace.At(p.Via[0]), c.trace.At(p.Via[1])
	if !slices.Contains(p.Records, earlier.Seq) && !slices.Contains(p.Records, later.Seq) {
		return "its link is about other records"
	}
	switch p.Link {
	case evidence.During:
		returned := func(r sim.Record) bool { return ends(earlier)(r) && r.Seq < later.Seq }
		return unless(earlier.Node == later.Node && earlier.Seq < later.Seq && !c.has(earlier.Seq, returned), "#%d is not sent during #%d", later.Seq, earlier.Seq)
	case evidence.SharesID:
		return unless(shareID(withoutPorts(earlier.Text), withoutPorts(later.Text)), "#%d and #%d share no id", earlier.Seq, later.Seq)
	case evidence.Descends:
		r := later
		for r.Seq > earlier.Seq && r.Cause != 0 && r.Kind != sim.KindTimer {
			r = c.trace.At(r.Cause)
		}
		return unless(r.Seq == earlier.Seq, "#%d does not lead to #%d", earlier.Seq, later.Seq)
	}
	return "it has no link"
}

var (
	identifier = regexp.MustCompile(`[\pL\d]+(?:[.#][\pL\d]+)*`)
	digit      = regexp.MustCompile(`\d`)
	ports      = regexp.MustCompile(`\(port \d+→.*`)
)

func withoutPorts(text string) string { return ports.ReplaceAllString(text, "") }

func shareID(a, b string) bool {
	return slices.ContainsFunc(identifier.FindAllString(a, -1), func(id string) bool {
		return digit.MatchString(id) && slices.Contains(identifier.FindAllString(b, -1), id)
	})
}
