package primary

import (
	"cmp"
	"slices"

	"distsim/sim/history/ops"
)

// session is the latest update that a client process requested, and its result. Requests are
// numbered from 1; one without a number is executed whenever it arrives.
type session struct {
	process, n int
	result     ops.Result
}

// sessions lets a server recognize a retry. It is ascending by process, and is replicated with the
// store, so that a backup that takes over recognizes retries too.
type sessions []session

func (all sessions) find(process int) (int, bool) {
	return slices.BinarySearchFunc(all, process, func(s session, p int) int { return cmp.Compare(s.process, p) })
}

// of is the session of a process; the zero value if it has none.
func (all sessions) of(process int) session {
	if i, ok := all.find(process); ok {
		return all[i]
	}
	return session{}
}

// record keeps a request, unless a later one of its process is known.
func (all *sessions) record(s session) {
	switch i, ok := all.find(s.process); {
	case !ok:
		*all = slices.Insert(*all, i, s)
	case s.n > (*all)[i].n:
		(*all)[i] = s
	}
}
