package shrink

// A search can afford only dozens or hundreds of costly runs. It spends them where they pay most: first on what makes
// the later runs shorter, and on other seeds only while much is left.

// costlyBudget is the default for costly runs: about two minutes of CPU time.
const costlyBudget = 120_000_000

// costlyRecords is how many records of a costly run weigh as much as one of another. Most are those of its
// transport, and their number changes by chance with every removal.
const costlyRecords = 20

// ownWorkload reports whether runs are costly and their clients choose the operations. Removing a fault then changes
// which operations there are, so a plan with fewer faults is better whatever it weighs.
func (s *searcher) ownWorkload() bool { return s.best.Seen.Costly && s.Listed == nil }

// many reports whether the best plan has more faults than a reader wants to see.
func (s *searcher) many() bool { return len(s.best.Plan.Faults) > handful }

// frugal is the search for a failure whose runs are costly. A rerun ends at its violation or at searcher.limit, and only
// the result is confirmed in a whole run. While many faults are left, it merges neighbors and amplifies a few.
func (s *searcher) frugal() {
	if s.ownWorkload() {
		s.thinOut()
	} else {
		s.listFew()
	}
	s.whileGaining(s.share(50), s.share(25), s.excerpts)
	if s.many() {
		s.within(s.share(20), s.merge)
		s.within(s.share(50), s.amplify)
	}
	s.younger()
	if s.ownWorkload() {
		s.cutOff()
		s.within(s.share(25), s.backwards)
	}
	s.within(s.share(60), s.descend)
	if !s.small(&s.best) && (s.many() || s.best.Seen.Took < s.maxRunCost) { // a few leaps hardly ever remove operations
		s.within(s.share(50), s.leap)
	}
	s.within(s.share(90), s.descend)
}

// cutOff drops the faults and operations that come after the failure.
func (s *searcher) cutOff() { s.tryUpTo(cut(s.best.Plan, s.best.Seen), 1, 0) }

// listFew begins with the operations, since each that goes makes the later runs shorter.
func (s *searcher) listFew() {
	s.cutOff()
	s.within(s.share(25), s.smallerWorlds)
	s.list()
	s.within(s.share(50), s.fewerOperations)
	s.within(s.share(25), s.fewerFaults)
	if s.small(&s.best) { // the rest is polish
		s.until = min(s.until, s.spent+costlyBudget/8)
	}
	if s.many() {
		s.within(s.share(30), s.races)
	}
}

// thinOut removes most faults of a plan with few runs:
//
//  1. It keeps only one episode, or the faults that the summary of the failure shows (System.Blamed).
//  2. It drops those that had no effect, and finds the last one that is needed by bisection.
//  3. It aims that fault at an earlier write, sync or message of the sort that it had followed, or at one in a calmer run.
//  4. It keeps only the faults that belong with that one; see aroundLast.
//  5. It widens a race with a stall that delays every visit of a line at which a node stalled just before it crashed.
func (s *searcher) thinOut() {
	s.oneEpisode()
	s.onlyBlamed()
	s.within(s.share(25), s.trim)
	s.within(s.share(25), func() { s.aimWhile(s.crowded) })
	s.within(s.share(30), s.parts)
	s.within(s.share(20), s.fewerFaults)
	if s.many() {
		s.within(s.share(25), s.races)
	}
	s.within(s.share(60), func() { s.aimWhile(s.many) })
}
