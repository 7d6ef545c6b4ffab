package run

import "distsim/checker"

// noteDropped adds to each liveness failure that a connection stays dropped, although the other faults have healed.
func (t *attempt) noteDropped(findings []Finding) {
	dropped := t.guard.Account().Dropped
	for i := range findings {
		if f := &findings[i]; f.Verdict == checker.Stalled && dropped != "" {
			f.Detail += "; note that " + dropped
		}
	}
}
