package export

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"distsim/internal/report/historypage"
	"distsim/internal/text/phrase"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// JepsenKey is the format jepsen for one key of a key-value store, written as a register with plain
// values. Knossos's cas-register needs that: it has no keys, and takes [key value] for a value.
func JepsenKey(key string) Format {
	return Format{Name: "jepsen", is: isJepsen, Shows: "the history of one key in EDN, for Knossos", Values: true, write: func(w io.Writer, r *Run) error {
		one, err := onKey(r.Result.Operations, key)
		if err != nil {
			return err
		}
		x := *r.Result
		x.Operations = one
		return writeJepsen(w, &x, ofKey, table{{keyword("key"), key}})
	}}
}

// onKey selects the operations on a key, if a register has them all.
func onKey(h []history.Op, key string) (one []history.Op, err error) {
	var keys []string
	for _, o := range h {
		op, _ := o.Input.(ops.Op)
		switch {
		case !historypage.IsOf[ops.Op, ops.Result](&o):
			return nil, errors.New("--key needs a key-value store whose reads return one value")
		case op.Key != key:
			keys = append(keys, op.Key)
		case op.Kind == ops.Append:
			return nil, fmt.Errorf("the run has %v %s, and Knossos's registers have no append; leave out --key and use simctl check", o.ID, plain(o.Call()))
		default:
			one = append(one, o)
		}
	}
	if len(one) == 0 {
		slices.Sort(keys)
		return nil, fmt.Errorf("the run has no operation on key %q; its keys are: %s", key, phrase.Cut(plain(strings.Join(slices.Compact(keys), ", ")), 200))
	}
	return one, nil
}

// ofKey spells an absent key as nil, so a delete is a write of nil. A cas that expects "" matches
// an absent key, so "" is nil too.
func ofKey(o *history.Op, answered bool) (keyword, edn) {
	value := func(s string) edn {
		if s == "" {
			return nil
		}
		return s
	}
	switch op := o.Input.(ops.Op); op.Kind {
	case ops.Get:
		if out, ok := o.Output.(ops.Result); ok && answered {
			return "read", value(out.Value)
		}
		return "read", nil
	case ops.CAS:
		return "cas", vector{value(op.Expect), value(op.Value)}
	default:
		return "write", value(op.Value)
	}
}
