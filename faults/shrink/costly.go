package shrink

// A search can afford only a few hundred costly runs. It spends them where they pay most: first on what makes
// the later runs shorter, and on other seeds only while much is left.

// costlyBudget is the default for costly runs: about two minutes of CPU time.
const costlyBudget = 120_000_000

// costlyRecords is how many records of a costly run weigh as much as one of another. Most are those of its
// transport, and their number changes by chance with every removal.
const costlyRecords = 20

// frugal is the search for a failure whose runs are costly.
func (s *searcher) frugal() {
	s.tryUpTo(cut(s.best.Plan, s.best.Seen), 1, 0)
	if s.Listed != nil {
		s.within(s.share(25), s.smallerWorlds)
		s.list()
		s.within(s.share(50), s.fewerOperations)
	}
	s.within(s.share(25), s.fewerFaults)
	if s.Listed != nil && s.best.Small() { // the rest is polish
		s.until = min(s.until, s.spent+costlyBudget/8)
	}
	s.whileGaining(s.share(50), s.share(25), s.excerpts)
	if len(s.best.Plan.Faults) > handful {
		s.within(s.share(30), s.races)
	}
	if len(s.best.Plan.Faults) > handful {
		s.within(s.share(20), s.merge)
		s.within(s.share(50), s.amplify)
	}
	s.younger()
	s.within(s.share(60), s.descend)
	if !s.best.Small() {
		s.within(s.share(50), s.leap)
	}
	s.within(s.share(90), s.descend)
}
