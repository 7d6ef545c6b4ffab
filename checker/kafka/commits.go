package kafka

import (
	"fmt"
	"math"
	"sort"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim/history/ops"
)

// commit is an offset of one key in a commit that did not fail.
type commit struct {
	offset int64
	by     *op
}

// committedOffsets checks the one promise that Maelstrom's documentation makes: after a commit of offset n, a
// new consumer starts at n+1 or lower. So a listing may be stale, or leave a key out.
func (s *store) committedOffsets() checker.Result {
	records, listings := s.recordCommits(), s.succeeded(ops.ListOffsets)
	for _, list := range listings {
		for _, listed := range list.out.Offsets {
			highest := highestUntil(records[listed.Key], list.Returned)
			skipped, ok := s.log(listed.Key).between(highest.offset, listed.Offset)
			if !ok {
				continue
			}
			named, commits := []*op{list, skipped.by}, "no commit of that key had begun"
			if highest.by != nil {
				named, commits = append(named, highest.by), fmt.Sprintf("the highest commit so far was %v", highest.by)
			}
			return violated("uncommitted offset", listed.Key, fmt.Sprintf("%v returned %v, although %s and %s, so a consumer that starts there loses a message",
				list, listed, commits, skipped.claim()), named...)
		}
	}
	return holds("none of %s lets a consumer skip an uncommitted message", english.Plural(len(listings), "listing"))
}

// recordCommits returns, for each key and by invocation, the commits that are higher than all before them.
func (s *store) recordCommits() map[string][]commit {
	records := map[string][]commit{}
	for _, o := range s.ops {
		if o.in.Kind != ops.CommitOffsets {
			continue
		}
		for _, c := range o.in.Offsets {
			if before := records[c.Key]; len(before) == 0 || c.Offset > before[len(before)-1].offset {
				records[c.Key] = append(before, commit{c.Offset, o})
			}
		}
	}
	return records
}

// highestUntil returns the highest of the records that had begun at a moment, or one below all offsets.
func highestUntil(records []commit, moment uint64) commit {
	n := sort.Search(len(records), func(i int) bool { return records[i].by.Invoked > moment })
	if n == 0 {
		return commit{offset: math.MinInt64}
	}
	return records[n-1]
}
