package story

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// headlines of histories, by the anomaly that a verdict begins with. %c is the client whose
// answer is impossible, %d the one of the other answer, %k what it asked about.
var headlines = map[string]string{
	"stale read":               "%c reads an old value of %k",
	"stale compare-and-swap":   "%c swaps an old value of %k",
	"non-monotonic read":       "%c sees %k go back in time",
	"lost write":               "an acknowledged write to %k is lost",
	"lost append":              "an acknowledged append to %k is lost",
	"lost update":              "lost update: %c overwrites a value that it did not read",
	"lost beginning":           "the beginning of %k is lost",
	"reordered appends":        "appends to %k are out of order",
	"applied twice":            "one append to %k takes effect twice",
	"double application":       "one transaction takes effect twice",
	"double compare-and-swap":  "two swaps of one value of %k succeed",
	"phantom value":            "%c reads a value of %k that was never written",
	"aborted read":             "%c reads a write to %k that failed",
	"read from the future":     "%c reads %k before it is written",
	"impossible answer":        "%c gets a result that no state explains",
	"unexplainable answer":     "no order of operations explains the result of %c",
	"fractured read":           "%c sees half of a transaction",
	"money not conserved":      "money appears or vanishes",
	"overdraft":                "a balance is below zero",
	"unfounded refusal":        "%c is refused despite sufficient funds",
	"two holders":              "%c and %d hold %k at the same time",
	"released twice":           "one grant of %k is released twice",
	"released by another":      "%c releases %k, which it does not hold",
	"released without a grant": "%c releases %k, which it does not hold",
	"stale release":            "%c releases %k, which it does not hold",
	"busy although free":       "%c is refused %k although it is free",
	"free although held":       "%k looks free to %c although it is held",
	"holder refused":           "%c holds %k but is told that it does not",
	"not the holder":           "%c is told that it holds %k, but does not",
	"granted to its holder":    "%c is granted %k, which it holds already",
	"wrong holder":             "%c sees a former holder of %k",
	"stale inspect":            "%c sees a former holder of %k",
	"token not increasing":     "a fencing token of %k does not increase",
	"phantom token":            "%c sees a token of %k that was never granted",

	"own write not read":             "%c does not see its own write to %k",
	"writes out of order":            "%c sees a later write, but not the earlier one to %k",
	"write without what it followed": "%c sees a write, but not the write it depends on",
	"causality broken":               "%c sees an effect, but not its cause",
	"no common order":                "clients see writes in different orders",
	"replicas differ":                "the replicas of %k never converge",
	"resurrected value":              "a deleted value of %k reappears",
	"several values":                 "%c sees several values of %k at once",

	"duplicate item":   "%c sees an item of %k twice",
	"lost remove":      "an item that was removed is in %k",
	"counter too low":  "%c reads a count of %k below the least possible",
	"counter too high": "%c reads a count of %k above the greatest possible",

	"inconsistent offsets": "one offset of %k holds two messages",
	"duplicate message":    "one message to %k has two offsets",
	"unseen message":       "no poll returns an acknowledged message to %k",
	"nonmonotonic send":    "the offsets of %c's sends to %k go backward",
	"nonmonotonic poll":    "%c goes backward in the log of %k",
	"poll skip":            "%c skips a message of %k",
	"wrong start":          "%c polls from one offset of %k, and is served from another",
	"uncommitted offset":   "%c is told an offset of %k that was never committed",

	"event counted twice": "a read model counts an event twice",
}

// headline says what is impossible in a few words.
func headline(v sim.Violation, ops []history.Op) string {
	anomaly, _, _ := strings.Cut(v.Detail, ":")
	if text, ok := isolationHeadlines[anomaly]; ok && len(ops) > 0 && isTxn(ops[0]) {
		return strings.NewReplacer("%t", ops[0].ID.String(), "%u", ops[min(1, len(ops)-1)].ID.String()).Replace(text)
	}
	if text, ok := headlines[anomaly]; ok && len(ops) > 0 {
		switch {
		case strings.HasPrefix(v.Detail, "lost update: at the end"): // %c only reads
			text = "an acknowledged update of %k is undone"
		case anomaly == "lost update" && strings.Contains(v.Detail, ", but the stream was at version "): // nothing is overwritten
			text = "lost update: %c appends without reading the latest event"
		case anomaly == "two holders" && len(ops) == 1:
			text = "%c is granted a lock that is already held"
		}
		key := subject(ops)
		if key == "" { // a system with one value
			text = strings.NewReplacer(" of %k", "", " to %k", "", "%k", "the value").Replace(text)
		} else if isKafka(ops[0]) && strings.Trim(key, "0123456789") == "" { // it would read as an offset
			key = "key " + key
		}
		other := ops[min(1, len(ops)-1)]
		return strings.NewReplacer("%c", fmt.Sprint("c", ops[0].ID.Client), "%d", fmt.Sprint("c", other.ID.Client), "%k", key).Replace(text)
	}
	if s, ok := serviceOf(v); ok {
		return s.headline
	}
	if v.Headline != "" {
		return v.Headline
	}
	if claim, _, _ := strings.Cut(v.Detail, "\n"); v.Property == "check" && strings.Contains(claim, ", but ") { // its first clause alone is harmless
		return printable(claim)
	}
	return clause(sentence(v))
}

// sentence is what an invariant says. A panic names its node instead of its package.
func sentence(v sim.Violation) string {
	switch {
	case (v.Property == "exit" || v.Property == "deadlock" || v.Property == "race") && len(v.Nodes) == 1 && v.Stack != "":
		return v.Nodes[0].String() + ": " + v.Detail
	case v.Property != "panic" && beginsWithProgram(v): // whose name must not get a capital
		return v.Nodes[0].String() + ": " + v.Detail
	case v.Stack == "" || v.Property != "panic":
		return v.Detail
	}
	who := "panic: "
	if len(v.Nodes) > 0 {
		who = v.Nodes[0].String() + " panics: "
	}
	if name, rest, ok := strings.Cut(v.Detail, ": "); ok && !strings.Contains(name, " ") {
		return who + rest
	}
	return who + v.Detail
}

// subject is what all of the operations were about: k1 of get(k1) and put(k1,"x"). It is ""
// unless they have exactly one key in common.
func subject(ops []history.Op) string {
	var common []string
	for i, op := range ops {
		keys := keysOf(op)
		if i > 0 {
			keys = slices.DeleteFunc(keys, func(key string) bool { return !slices.Contains(common, key) })
		}
		common = keys
	}
	if len(common) != 1 {
		return ""
	}
	return fit(printable(common[0]), 20)
}

func isKafka(op history.Op) bool {
	_, ok := op.Input.(ops.Kafka)
	return ok
}

// keysOf lists the keys of an operation that may have several, or else the first argument of its call.
func keysOf(op history.Op) (keys []string) {
	switch in := op.Input.(type) {
	case ops.Txn:
		for _, s := range in.Steps {
			keys = append(keys, s.Key)
		}
	case ops.Kafka:
		out, _ := op.Output.(ops.KafkaResult)
		keys = append([]string{in.Key}, in.Keys...)
		for _, o := range in.Offsets {
			keys = append(keys, o.Key)
		}
		for _, m := range out.Messages {
			keys = append(keys, m.Key)
		}
	default:
		if strings.HasPrefix(fmt.Sprintf("%T", in), "spec.RegisterOp[") { // its arguments are values
			return nil
		}
		keys = []string{keyOf(op.Call())}
	}
	slices.Sort(keys)
	return slices.DeleteFunc(slices.Compact(keys), func(key string) bool { return key == "" })
}

// keyOf is the first argument of a call.
func keyOf(call string) string {
	_, inside, _ := strings.Cut(call, "(")
	return inside[:max(0, strings.IndexAny(inside, ",)"))]
}

// asides are what a sentence says in brackets.
var asides = lazyregexp.New(` \([^()]*\)`)

// clause is the beginning of a sentence that is too long for a headline: as many of its
// clauses as fit.
func clause(detail string) string {
	detail = asides.ReplaceAllString(printable(detail), "")
	for len([]rune(detail)) > longestHeadline {
		i := strings.LastIndexAny(detail, ",;")
		if i < longestHeadline/3 {
			break
		}
		detail = strings.TrimSpace(detail[:i])
	}
	return detail
}

func beginsWithProgram(v sim.Violation) bool {
	exits := v.Evidence.Exits
	return len(v.Nodes) > 0 && len(exits) > 0 && strings.HasPrefix(v.Detail, exits[0].Program+" ")
}
