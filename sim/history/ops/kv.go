package ops

import (
	"fmt"

	"distsim/sim/history"
)

// Kind says what an operation does to its key.
type Kind uint8

const (
	Get    Kind = iota + 1 // read the value
	Put                    // write Value
	Append                 // write the old value followed by Value
	Delete                 // remove the key
	CAS                    // write Value if the key holds Expect; Result.OK says whether it did
)

// String names the kind as plans spell it.
func (k Kind) String() string {
	if k < Get || k > CAS {
		return fmt.Sprintf("kind(%d)", uint8(k))
	}
	return [...]string{"get", "put", "append", "delete", "cas"}[k-1]
}

// ParseKind reads what Kind.String prints.
func ParseKind(s string) (Kind, bool) {
	for k := Get; k <= CAS; k++ {
		if k.String() == s {
			return k, true
		}
	}
	return 0, false
}

// ReadOnly reports whether the kind never changes state.
func (k Kind) ReadOnly() bool { return k == Get }

// Op is one operation on one key. An absent key reads as "" with Found false,
// and a CAS whose Expect is "" matches an absent key too.
type Op struct {
	Kind   Kind
	Key    string
	Value  string // Put, Append, CAS
	Expect string // CAS
}

// String prints the operation as a call: put(k1,"a"), cas(k1,"a","b").
func (o Op) String() string {
	switch o.Kind {
	case Put, Append:
		return fmt.Sprintf("%v(%s,%q)", o.Kind, printed(o.Key), o.Value)
	case CAS:
		return fmt.Sprintf("cas(%s,%q,%q)", printed(o.Key), o.Expect, o.Value)
	default:
		return fmt.Sprintf("%v(%s)", o.Kind, printed(o.Key))
	}
}

// Result is the answer to an Op.
//
//	Get          Found and Value; neither when the key is absent
//	Put, Append, Delete  OK
//	CAS          OK when it wrote; otherwise Found and Value as Get would answer, or Refused
type Result struct {
	Value string
	Found bool
	OK    bool
}

// Refused is the answer to a CAS that did not write and does not say what it found.
func Refused() Result { return Result{Value: "refused"} }

// String prints a value read in quotes, a success as ok and an absent key as nil.
func (r Result) String() string {
	switch {
	case r.OK:
		return "ok"
	case r == Refused():
		return "refused"
	case r.Found:
		return fmt.Sprintf("%q", r.Value)
	default:
		return "nil"
	}
}

// KV is the vocabulary of key-value stores: put: {key: k1, value: x}.
func KV() Vocabulary {
	return Vocabulary{Op{Kind: Get}, Op{Kind: Put}, Op{Kind: Append}, Op{Kind: Delete}, Op{Kind: CAS}}
}

// Verb is the kind.
func (o Op) Verb() string { return o.Kind.String() }

// Fields shows those that the kind has.
func (o Op) Fields(v Fields) Operation {
	v.Name("key", &o.Key)
	if o.Kind == CAS {
		v.Name("expect", &o.Expect)
	}
	if !o.Kind.ReadOnly() && o.Kind != Delete {
		v.Name("value", &o.Value)
	}
	return o
}

// Check says what is wrong with the operation by itself, or nil.
func (o Op) Check() error {
	switch {
	case o.Kind < Get || o.Kind > CAS:
		return fmt.Errorf("the operation is missing: want get, put, append, delete or cas")
	case o.Value != "" && (o.Kind == Get || o.Kind == Delete):
		return fmt.Errorf("a %v takes no value", o.Kind)
	case o.Expect != "" && o.Kind != CAS:
		return fmt.Errorf("a %v takes no expect", o.Kind)
	}
	return Need(o, "key", o.Key, "k1")
}

// Listed leaves out a value that is the operation's name: whoever edits the plan may
// rename it. A CAS with neither expects what its client saw last.
func (o Op) Listed(id history.ID) Operation {
	if o.Value == id.String() && (o.Kind != CAS || o.Expect != "") {
		o.Value = ""
	}
	return o
}
