package replicated

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"distsim/checker"
	"distsim/internal/misuse"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// object is the part of a history that concerns one key.
type object struct {
	key    string
	writes []*history.Op // of every outcome, by invocation
	reads  []*history.Op // those that succeeded, by invocation
}

func input(o *history.Op) ops.CRDT {
	if at, ok := o.Input.(At); ok {
		return at.Op
	}
	return o.Input.(ops.CRDT)
}

func output(o *history.Op) ops.CRDTValue { return o.Output.(ops.CRDTValue) }

func byInvocation(a, b *history.Op) int { return cmp.Compare(a.Invoked, b.Invoked) }
func byCompletion(a, b *history.Op) int { return cmp.Compare(a.Returned, b.Returned) }

// split returns the objects of a history by key. An empty history has one object without a key.
func split(h []history.Op, write, read ops.CRDTKind) ([]*object, error) {
	return splitValid(h, func(o *history.Op) error { return validate(o, write, read) })
}

func splitValid(h []history.Op, validate func(*history.Op) error) ([]*object, error) {
	if len(h) == 0 {
		return []*object{{}}, nil
	}
	byKey := map[string]*object{}
	for i := range h {
		o := &h[i]
		if err := validate(o); err != nil {
			return nil, fmt.Errorf("operation %v: %w", o.ID, err)
		}
		in := input(o)
		if byKey[in.Key] == nil {
			byKey[in.Key] = &object{key: in.Key}
		}
		if obj := byKey[in.Key]; !in.Kind.ReadOnly() {
			obj.writes = append(obj.writes, o)
		} else if o.Outcome == history.OK {
			obj.reads = append(obj.reads, o)
		}
	}
	objects := slices.SortedFunc(maps.Values(byKey), func(a, b *object) int { return cmp.Compare(a.key, b.key) })
	for _, obj := range objects {
		slices.SortStableFunc(obj.writes, byInvocation)
		slices.SortStableFunc(obj.reads, byInvocation)
	}
	return objects, nil
}

func validate(o *history.Op, write, read ops.CRDTKind) error {
	in, isCRDT := o.Input.(ops.CRDT)
	_, isValue := o.Output.(ops.CRDTValue)
	switch ok := o.Outcome == history.OK; {
	case !isCRDT:
		return foreign(fmt.Errorf("input is a %T, want an ops.CRDT", o.Input), write, read)
	case in.Kind != write && in.Kind != read:
		return foreign(fmt.Errorf("%v is neither %v nor %v, the only operations that this checker knows", in, write, read), write, read)
	case ok && in.Kind == read && !isValue:
		return fmt.Errorf("output is a %T, want an ops.CRDTValue", o.Output)
	case ok && o.Returned < o.Invoked:
		return fmt.Errorf("returned at %d, before it was invoked at %d", o.Returned, o.Invoked)
	}
	return nil
}

// foreign marks an error about an operation of none of some kinds, so that another checker can take that operation.
func foreign(err error, kinds ...ops.CRDTKind) error {
	return misuse.Foreign{Err: err, Owns: func(input any) bool {
		in, isCRDT := input.(ops.CRDT)
		return isCRDT && slices.Contains(kinds, in.Kind)
	}}
}

// name is the key in a sentence.
func (obj *object) name(otherwise string) string { return cmp.Or(obj.key, otherwise) }

// label completes a result about the object.
func (obj *object) label(property string, r checker.Result) checker.Result {
	r.Property, r.Key, r.Checked = property, obj.key, len(obj.reads)
	r.Vacuous = r.Verdict == checker.Holds && len(obj.reads) == 0
	for _, w := range obj.writes {
		if w.Outcome != history.Failed {
			r.Checked++
		}
	}
	return r
}

func holds(format string, args ...any) checker.Result {
	return checker.Result{Verdict: checker.Holds, Detail: fmt.Sprintf(format, args...)}
}

func undecided(format string, args ...any) checker.Result {
	return checker.Result{Verdict: checker.Unknown, Detail: "undecided: " + fmt.Sprintf(format, args...)}
}

func violated(anomaly, sentence string, named ...*history.Op) checker.Result {
	r := checker.Result{Verdict: checker.Violated, Anomaly: anomaly, Detail: anomaly + ": " + sentence}
	r.Evidence.Anomaly = r.Anomaly
	for _, o := range named {
		r.Ops = append(r.Ops, *o)
	}
	return r
}

// call names an operation without its result, which may be long.
func call(o *history.Op) string { return o.ID.String() + " " + o.Call() }
