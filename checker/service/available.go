package service

import (
	"cmp"
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// lock is the attempts to take one lock.
type lock struct {
	name      string
	granted   *history.Op // the last grant to a client
	doubtful  *history.Op // the first attempt of a client after that with an unknown outcome
	audit     *history.Op // the last attempt of an audit
	audits    int
	available bool // an audit took it
}

// available checks that an audit took each lock. Any of its attempts counts, as one may block the next.
func available(h []history.Op) checker.Result {
	const property = "lock-available"
	locks, attempts := locksOf(h)
	found := unused[ops.Lock](h)
	for _, l := range locks {
		switch {
		case l.available:
		case l.audit != nil:
			return result(property, attempts, l.stuck())
		case found == nil:
			found = unaudited(h, tryLock, l.name)
		}
	}
	taken := func(l *lock) bool { return l.granted != nil || l.doubtful != nil }
	return result(property, attempts, cmp.Or(found, vacuousUnless(slices.ContainsFunc(locks, taken))))
}

func locksOf(h []history.Op) (locks []*lock, attempts int) {
	byName := map[string]*lock{}
	for i := range h {
		if o := &h[i]; takes(o) {
			name := o.Input.(ops.Lock).Name
			if byName[name] == nil {
				byName[name] = &lock{name: name}
				locks = append(locks, byName[name])
			}
			byName[name].add(o)
			attempts++
		}
	}
	return locks, attempts
}

func (l *lock) add(o *history.Op) {
	switch {
	case o.Audit:
		l.audit, l.audits, l.available = o, l.audits+1, l.available || holds(o)
	case holds(o):
		l.granted, l.doubtful = o, nil
	case o.Outcome == history.Unknown && l.doubtful == nil:
		l.doubtful = o
	}
}

func (l *lock) stuck() *finding {
	text := fmt.Sprintf("%s is not available after the faults have healed; the audit could not take it in %s, of which the last is %v",
		lockName(l.name), english.Plural(l.audits, "attempt"), l.audit)
	if l.granted != nil {
		text += fmt.Sprintf("; the last known grant is %v", l.granted)
	}
	if l.doubtful != nil {
		text += fmt.Sprintf("; %s may have taken it", named(l.doubtful))
	}
	return stalled("stuck lock", text, l.audit, l.granted, l.doubtful)
}
