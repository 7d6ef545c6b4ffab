package traffic

import (
	"cmp"
	"slices"

	"distsim/internal/guests"
)

// A session follows the transaction and the advisory locks of a client of PostgreSQL. In doubt it forgets a lock.
type session struct {
	open       bool // a transaction is
	began      int  // the request that began the latest transaction, or ended it: AND CHAIN begins the next
	savepoints []string
	holds      []hold          // one for each grant
	latest     *guests.Session // segments share it while nothing changes
}

type hold struct {
	guests.Lock
	xact  bool // it ends with its transaction
	level int  // the number of savepoints before it
}

func (s *session) drop(which func(hold) bool) { s.holds = slices.DeleteFunc(s.holds, which) }

func (s *session) unlockAll() { s.drop(func(h hold) bool { return !h.xact }) }

// rollBack releases what the transaction has locked since it had that many savepoints.
func (s *session) rollBack(level int) {
	s.drop(func(h hold) bool { return h.xact && h.level >= level })
	s.savepoints = s.savepoints[:level]
}

// onRow reads the results of the calls in a statement.
func (s *session) onRow(x *portal, request int, row reader) {
	calls := x.command().calls
	if calls == nil {
		return
	}
	results := row.successes()
	for _, call := range calls {
		lock := guests.Lock{Key: call.key(x.values), Request: request, Shared: call.shared}
		succeeded := call.column < len(results) && results[call.column]
		switch {
		case call.unlocks && succeeded:
			s.unlock(lock)
		case succeeded && len(s.holds) < maxEntries:
			s.holds = append(s.holds, hold{lock, call.xact, len(s.savepoints)})
		}
	}
}

// successes reports for each column of a row whether it is true or void, as text or binary.
func (r *reader) successes() []bool {
	return counted(r, func(int) bool {
		size := r.int(4)
		value := string(r.take(int(size)))
		return size == 0 || value == "t" || value == "\x01"
	})
}

// unlock takes back the latest grant. If there is none under that key, it may be one that was written differently.
func (s *session) unlock(lock guests.Lock) {
	ofKind := func(h hold) bool { return !h.xact && h.Shared == lock.Shared }
	for i, h := range slices.Backward(s.holds) {
		if ofKind(h) && h.Key == lock.Key {
			s.holds = slices.Delete(s.holds, i, i+1)
			return
		}
	}
	s.drop(func(h hold) bool {
		return ofKind(h) && !(numericKey.MatchString(h.Key) && numericKey.MatchString(lock.Key))
	})
}

// onComplete handles a command that has succeeded.
func (s *session) onComplete(c command, tag string, request int) {
	switch {
	case c.unlocks || tag == "DISCARD ALL":
		s.unlockAll()
	case c.verb == setsSavepoint && len(s.savepoints) < maxEntries:
		s.savepoints = append(s.savepoints, c.name)
	case c.verb == releasesSavepoint:
		s.release(max(0, s.level(c.name)-1))
	case c.verb == returnsToSavepoint:
		s.rollBack(s.level(c.name))
	case !s.open && (tag == "BEGIN" || tag == "START TRANSACTION"):
		s.open, s.began = true, request
	case tag == "COMMIT" || tag == "ROLLBACK" || tag == "PREPARE TRANSACTION":
		s.open, s.began = false, request
		s.rollBack(0)
	}
}

// level counts the savepoints up to the latest with a name. It is 0 for an unknown one.
func (s *session) level(name string) int {
	level := len(s.savepoints)
	for level > 0 && s.savepoints[level-1] != name {
		level--
	}
	return level
}

// release forgets the savepoints above a level. Their locks stay.
func (s *session) release(level int) {
	s.savepoints = s.savepoints[:level]
	for i := range s.holds {
		s.holds[i].level = min(s.holds[i].level, level)
	}
}

// onError aborts the transaction, back to its latest savepoint. The command may have unlocked before it failed.
func (s *session) onError(c command, code string) {
	const inFailedTransaction = "25P02" // so it has not run
	s.rollBack(len(s.savepoints))
	if code != inFailedTransaction && c.mayUnlock() {
		s.unlockAll()
	}
}

// onReady returns what the client holds now.
func (s *session) onReady(status uint64, request int) *guests.Session {
	now := &guests.Session{}
	s.open = status != 'I'
	if s.open {
		s.began = cmp.Or(s.began, request)
		now.Transaction = s.began
	} else {
		s.rollBack(0)
	}
	listed := map[guests.Lock]bool{}
	for _, h := range s.holds {
		if lock := (guests.Lock{Key: h.Key, Shared: h.Shared}); !listed[lock] {
			listed[lock] = true
			now.Locks = append(now.Locks, h.Lock)
		}
	}
	if s.latest == nil || s.latest.Transaction != now.Transaction || !slices.Equal(s.latest.Locks, now.Locks) {
		s.latest = now
	}
	return s.latest
}
