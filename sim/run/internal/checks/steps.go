package checks

import (
	"cmp"
	"slices"
	"time"

	"distsim/internal/recovery"
	"distsim/sim"
)

// stepsOf has a step for each periodic request, for the first use of each other request in a round, and for a later use.
func (x *watch) stepsOf(b *recovery.Baseline, round span) (steps []recovery.Step) {
	index := wordIndex{x.order, map[[2]string][]*kind{}}
	for _, r := range b.Requests {
		k := x.kinds[r.Key]
		if !r.ByServer() {
			continue
		}
		word := index.rarest(k)
		if r.Period > 0 {
			steps = append(steps, recovery.Step{Request: r, From: k.sent[len(k.sent)-1].from, Contains: word, At: r.Period})
			continue
		}
		for _, use := range distinctUses(k.within(round)) {
			skip := packetsBefore(use, r.To, index.having(k.Type, word), round)
			steps = append(steps, recovery.Step{Request: r, From: use.from, Contains: word, Skip: skip, At: time.Duration(use.at - round.From)})
		}
	}
	slices.SortStableFunc(steps, func(a, b recovery.Step) int { return cmp.Compare(a.At, b.At) })
	return withoutRepeats(steps)
}

// withoutRepeats leaves one step of a packet, and none without a word after one with a word, such as the run of a
// statement that has just been prepared.
func withoutRepeats(steps []recovery.Step) (kept []recovery.Step) {
	previous := map[sim.NodeID]recovery.Step{}
	for _, s := range steps {
		if s.Request.Period == 0 {
			before, follows := previous[s.From]
			previous[s.From] = s
			if follows && (s.At == before.At || s.Contains == "" && before.Contains != "") {
				continue
			}
		}
		kept = append(kept, s)
	}
	return kept
}

// distinctUses are the first of the requests of a kind, and the first after their last pause, as when a worker repeats what a
// handler has done. Those of a poll, with many pauses, are all alike.
func distinctUses(all []sending) []sending {
	const mostPauses = 2
	var afterPauses []sending
	for i := 1; i < len(all); i++ {
		if all[i].at-all[i-1].at > sim.Time(recovery.Lead) {
			afterPauses = append(afterPauses, all[i])
		}
	}
	if n := len(afterPauses); n > 0 && n <= mostPauses {
		return []sending{all[0], afterPauses[n-1]}
	}
	return all[:min(len(all), 1)]
}

// packetsBefore counts those with requests of some kinds that the sender of a request has sent to some peers earlier in its round.
func packetsBefore(use sending, peers []sim.NodeID, kinds []*kind, round span) int {
	packets := map[sending]bool{}
	for _, k := range kinds {
		for _, earlier := range k.within(span{round.From, use.at - 1}) {
			if earlier.from == use.from && slices.Contains(peers, earlier.to) {
				packets[earlier] = true
			}
		}
	}
	return len(packets)
}

// A wordIndex finds the kinds of requests whose packets have a word.
type wordIndex struct {
	all   []*kind
	found map[[2]string][]*kind // by type and word
}

func (x wordIndex) having(typ, word string) []*kind {
	key := [2]string{typ, word}
	if _, known := x.found[key]; !known {
		x.found[key] = slices.DeleteFunc(slices.Clone(x.all), func(k *kind) bool { return k.pushed || k.Type != typ || !k.has(word) })
	}
	return x.found[key]
}

// rarest is the word of a kind that the fewest others have. A word of a request that has come only once may be random.
func (x wordIndex) rarest(k *kind) string {
	const mostWords = 24
	words := []string{k.Contains}
	if len(k.sent) > 1 {
		words = append(words, k.words[:min(len(k.words), mostWords)]...)
	}
	return slices.MinFunc(words, func(a, b string) int { return cmp.Compare(len(x.having(k.Type, a)), len(x.having(k.Type, b))) })
}
