package txn

import (
	"fmt"

	"distsim/internal/text/english"
	"distsim/sim/history/ops"
)

// ignoredRead is a read that Options.IgnoreUnwritten skipped.
type ignoredRead struct {
	txn  node
	read *ops.TxnRead
}

// versionOfRegister is the version that a read returned. known is false if no committed transaction wrote it.
func (a *analysis) versionOfRegister(s step) (v version, known bool) {
	k := &a.keys[s.key]
	if s.read.Value == "" {
		k.addReader(s.txn)
		return initial, true
	}
	v = a.writeOf(s.key, s.read.Value)
	switch w := &a.writes[v]; {
	case v == initial && a.options.IgnoreUnwritten:
		a.ignored = append(a.ignored, ignoredRead{s.txn, s.read})
	case v == initial:
		a.found(garbageRead, func() string {
			return fmt.Sprintf("%v read %s, which no transaction wrote", a.id(s.txn), shortRead(*s.read))
		}, s.txn)
	case a.failed(w.txn):
		a.found(abortedRead, func() string {
			return fmt.Sprintf("%v read %s, but %v, which wrote it, aborted", a.id(s.txn), shortRead(*s.read), a.id(w.txn))
		}, s.txn, w.txn)
	case w.txn == s.txn:
		if v > k.local.lastWrite {
			a.readOwnFuture(s, v)
		}
		return v, true
	default:
		a.committed[w.txn] = true
		w.addReader(s.txn)
		return v, true
	}
	return initial, false
}

// linkUpdates links the readers of each version of a register to a transaction that read it too and then
// wrote the key. That write is later, or the two writers would form a cycle that read committed forbids.
func (a *analysis) linkUpdates(k *key) {
	for _, v := range k.unordered {
		if w := &a.writes[v]; w.update != initial {
			for _, reader := range w.readers {
				a.linkOverwrite(reader, v, a.finalWrite(w.update), 0)
			}
		}
	}
}

// finalWrite is the last write of v's transaction to its key.
func (a *analysis) finalWrite(v version) version {
	for a.writes[v].next != initial {
		v = a.writes[v].next
	}
	return v
}

// ignoredReads is the note on skipped reads that follows a pass, or "".
func (a *analysis) ignoredReads() string {
	if len(a.ignored) == 0 {
		return ""
	}
	first := a.ignored[0]
	return fmt.Sprintf("; ignored %s of a value that no transaction wrote (%v read %s)",
		english.Plural(len(a.ignored), "read"), a.id(first.txn), shortRead(*first.read))
}
