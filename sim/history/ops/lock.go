package ops

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"time"

	"distsim/sim/history"
)

// LockKind says what an operation asks of a lock.
type LockKind uint8

const (
	Try     LockKind = iota + 1 // take the lock if it is free
	Acquire                     // take the lock, and wait for it if need be
	Release                     // give it back
	Inspect                     // ask whether it is held, and under which token
)

var lockKindNames = [...]string{"", "try", "acquire", "release", "inspect"}

// String names the kind in lower case.
func (k LockKind) String() string { return lockKindNames[k] }

// Lock is one operation on one lock.
type Lock struct {
	Kind  LockKind
	Name  string        // of the lock
	Token uint64        // Release: the one it was granted with
	Wait  time.Duration // Acquire: how long at most
}

// String prints the operation as a call: acquire(l1,2s), release(l1,7).
func (l Lock) String() string {
	switch {
	case l.Kind == Release && l.Token != 0:
		return fmt.Sprintf("release(%s,%d)", printed(l.Name), l.Token)
	case l.Kind == Acquire:
		return fmt.Sprintf("acquire(%s,%v)", printed(l.Name), l.Wait)
	default:
		return fmt.Sprintf("%v(%s)", l.Kind, printed(l.Name))
	}
}

// LockAnswer says what became of an operation on a lock.
type LockAnswer uint8

const (
	Granted     LockAnswer = iota + 1 // Try, Acquire: the caller holds the lock, under Token
	Busy                              // Try: another holds it
	TimedOut                          // Acquire: it did not become free in time, and the caller waits no longer
	AlreadyHeld                       // Try, Acquire: the caller holds it already, and so is refused
	Released                          // Release: the caller held it, and no longer does
	NotOwner                          // Release: the caller does not hold it under that token
	Seen                              // Inspect: Token is the holder's, 0 if nobody holds it
	Renewed                           // Try, Acquire: the caller held it, and its lease begins anew; only for package checker/service
)

var lockAnswerNames = [...]string{"", "granted", "busy", "timed out", "already held", "released", "not owner", "seen", "renewed"}

// String names the answer in lower case.
func (a LockAnswer) String() string { return lockAnswerNames[a] }

// LockResult is the answer to an operation on a lock.
type LockResult struct {
	Answer LockAnswer
	Token  uint64 // Granted: larger than any before it; Seen; optionally AlreadyHeld and Renewed
}

// String prints the answer: granted 7, busy, free, held 7.
func (r LockResult) String() string {
	switch {
	case r.Answer == Seen && r.Token == 0:
		return "free"
	case r.Answer == Seen:
		return "held " + strconv.FormatUint(r.Token, 10)
	case (r.Answer == Granted || r.Answer == Renewed) && r.Token != 0:
		return r.Answer.String() + " " + strconv.FormatUint(r.Token, 10)
	default:
		return r.Answer.String()
	}
}

// Locks is the vocabulary of lock services: acquire: {lock: l1, wait: 2s}, release: {lock: l1}.
func Locks() Vocabulary {
	return Vocabulary{Lock{Kind: Try}, Lock{Kind: Acquire}, Lock{Kind: Release}, Lock{Kind: Inspect}}
}

// Verb is the kind.
func (l Lock) Verb() string { return l.Kind.String() }

// Fields shows those that the kind has.
func (l Lock) Fields(v Fields) Operation {
	v.Name("lock", &l.Name)
	switch l.Kind {
	case Acquire:
		v.Duration("wait", &l.Wait)
	case Release:
		token := int64(l.Token)
		v.Int("token", &token)
		l.Token = uint64(token)
	}
	return l
}

// Check says what is wrong with the operation by itself, or nil.
func (l Lock) Check() error {
	switch {
	case l.Kind < Try || l.Kind > Inspect:
		return errors.New("the operation is missing: want try, acquire, release or inspect")
	case l.Wait != 0 && l.Kind != Acquire:
		return fmt.Errorf("%v takes no wait; acquire does", l.Kind)
	case l.Wait < 0:
		return &FieldError{"wait", fmt.Sprintf("wait is %v; it cannot be negative", l.Wait)}
	case l.Token != 0 && l.Kind != Release:
		return fmt.Errorf("%v takes no token; release does", l.Kind)
	case l.Token > math.MaxInt64:
		return &FieldError{"token", fmt.Sprintf("token is %d; it cannot be negative, or more than %d", int64(l.Token), int64(math.MaxInt64))}
	}
	return Need(l, "lock", l.Name, "l1")
}

// Listed leaves the token out: a run of the list grants others.
func (l Lock) Listed(history.ID) Operation {
	l.Token = 0
	return l
}
