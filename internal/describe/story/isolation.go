package story

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"distsim/internal/text/english"
)

// The anomalies of transactions have the names that Adya's thesis and Elle give them.

// isolationHeadlines are those of the anomalies that are not cycles. %t is the transaction whose result is
// impossible, and %u the other one.
var isolationHeadlines = map[string]string{
	"G1a":                "aborted read (G1a): %t reads a write that failed",
	"G1b":                "intermediate read (G1b): %t sees unfinished work",
	"lost-update":        "lost update: %t and %u update the same version",
	"internal":           "internal inconsistency: %t contradicts itself",
	"duplicate-elements": "duplicate elements: %t reads an element twice",
	"incompatible-order": "incompatible order: two reads of a list disagree",
	"future-read":        "future read: %t reads its own later write",
	"garbage-read":       "garbage read: %t reads a value that was never written",
}

// meanings define those anomalies.
var meanings = map[string]string{
	"G1a":                "G1a is a read of a value that an aborted transaction wrote.",
	"G1b":                "G1b is a read of a state that another transaction changed again before it committed.",
	"lost-update":        "In a lost update, two transactions read the same version of a key, and both write to it.",
	"internal":           "An internal anomaly is a read that contradicts an earlier read or write of the same transaction.",
	"duplicate-elements": "Each element is appended once, so no list can contain it twice.",
	"incompatible-order": "Lists only grow, so of any two reads of a list, one must be a prefix of the other.",
	"future-read":        "A future read returns a value that the same transaction writes only in a later step.",
	"garbage-read":       "A garbage read returns a value that no transaction wrote.",
}

// cycles define those without the suffixes -process and -realtime, and name the weakest levels that forbid them.
var cycles = map[string]struct{ shape, forbidden string }{
	"G0":            {"of overwrites (ww)", "every level forbids it"},
	"G1c":           {"of reads (wr) and possibly overwrites (ww)", "even read committed forbids it"},
	"G-single":      {"with exactly one missed write (rw)", "even snapshot isolation forbids it"},
	"G-nonadjacent": {"with several missed writes (rw), no two in a row", "even snapshot isolation forbids it"},
	"G2-item":       {"with two missed writes (rw) in a row", "snapshot isolation allows it, serializability does not"},
}

// variant splits the name of a cycle into its base and the order that it depends on, if any.
func variant(name string) (base, order string) {
	if base, ok := strings.CutSuffix(name, "-realtime"); ok {
		return base, "real-time order"
	}
	if base, ok := strings.CutSuffix(name, "-process"); ok {
		return base, "session order"
	}
	return name, ""
}

// cycleMeaning defines a cycle, and says why it is impossible.
func cycleMeaning(name string) string {
	const impossible = "No order fits, as each transaction would have to precede itself."
	base, order := variant(name)
	switch c, known := cycles[base]; {
	case !known:
		return impossible
	case order == "":
		return fmt.Sprintf("%s %s is a cycle %s; %s.", impossible, name, c.shape, c.forbidden)
	default:
		return fmt.Sprintf("%s %s is a cycle %s; only levels that respect %s forbid it.", impossible, name, c.shape, order)
	}
}

// headline names the transactions if there is room, and otherwise counts them.
func (c Cycle) headline(name string) string {
	var ids []string
	for _, e := range c[:min(len(c), mostSteps)] {
		ids = append(ids, e.From)
	}
	miss := c[max(0, slices.IndexFunc(c, func(e Edge) bool { return e.Kind == "rw" }))]
	if lost := c.missing(); lost != nil {
		miss = *lost
	}
	form := c.headlineForm(name)
	text := strings.NewReplacer("%a", english.And(ids), "%r", miss.From, "%w", miss.To).Replace(form)
	if len(ids) == len(c) && utf8.RuneCountInString(text) <= longestHeadline {
		return text
	}
	if c.missing() != nil {
		text, _, _ = strings.Cut(text, ")")
		return text + ")"
	}
	return strings.NewReplacer("%a", fmt.Sprint(len(c), " transactions"), "%r", "a transaction", "%w", "another").Replace(form)
}

// headlineForm uses a common name, such as write skew, only for a cycle of exactly that shape. %a stands for all
// transactions, %r for one that missed a write, and %w for the writer.
func (c Cycle) headlineForm(name string) string {
	base, _ := variant(name)
	oneKey := !slices.ContainsFunc(c, func(e Edge) bool { return e.Key != c[0].Key })
	switch {
	case cycles[base].shape == "":
		return "no order explains %a"
	case c.missing() != nil && c.missing().Lost:
		return "lost write (" + name + "): no read has %w's append"
	case c.missing() != nil && name == "G0":
		return "partial commit (G0): no read has a part of %w"
	case c.missing() != nil:
		return "lost write or stale read (" + name + ") of %w"
	case c.is("rw", "rw") && !oneKey:
		return "write skew (" + name + "): %a miss each other's write"
	case c.is("rw", "wr") && !oneKey:
		return "read skew (" + name + "): %r sees part of %w"
	case c.is("rw", "ww") && oneKey:
		return "lost update (" + name + "): %r overwrites %w"
	case c.is("rw", "realtime"):
		return "stale read (" + name + "): %r misses %w"
	case c.is("rw", "process"):
		return name + ": %r misses its client's write"
	case c.is("rw", "wr", "rw", "wr"):
		return "long fork (" + name + "): readers see different orders"
	case base == "G-single":
		return name + ": %r misses an earlier write"
	case name == "G0" && slices.ContainsFunc(c, func(e Edge) bool { return e.Inferred }):
		return "G0: no order of the writes of %a fits the reads"
	case name == "G0":
		return "write cycle (G0): %a overwrite each other"
	case name == "G1c":
		return "circular information flow (G1c) through %a"
	}
	return name + ": no order explains %a"
}
