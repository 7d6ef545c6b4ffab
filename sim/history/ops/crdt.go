package ops

import (
	"fmt"
	"strings"

	"distsim/sim/history"
)

// CRDTKind says what an operation does to a replicated data type: a counter, a set, or a map
// of registers. A key is of one type.
type CRDTKind uint8

const (
	Add     CRDTKind = iota + 1 // a counter: add Amount
	Total                       // a counter: read it
	Insert                      // a set: put Item in
	Members                     // a set: read all items
	Assign                      // a map: write Value to the register called Item
	Lookup                      // a map: read all registers
	Remove                      // a set or map: take Item out
)

var crdtKindNames = [...]string{"", "add", "total", "insert", "members", "assign", "lookup", "remove"}

// String names the kind in lower case.
func (k CRDTKind) String() string { return crdtKindNames[k] }

// ReadOnly reports whether the kind never changes state.
func (k CRDTKind) ReadOnly() bool { return k == Total || k == Members || k == Lookup }

// CRDT is one operation on one replicated data type.
type CRDT struct {
	Kind   CRDTKind
	Key    string
	Item   string // Insert, Assign, Remove
	Value  string // Assign
	Amount int64  // Add; negative: subtract
}

// String prints the operation as a call: add(k1,5), assign(k1,colour,"red").
func (c CRDT) String() string {
	switch c.Kind {
	case Add:
		return fmt.Sprintf("add(%s,%d)", printed(c.Key), c.Amount)
	case Insert, Remove:
		return fmt.Sprintf("%v(%s,%s)", c.Kind, printed(c.Key), printed(c.Item))
	case Assign:
		return fmt.Sprintf("assign(%s,%s,%q)", printed(c.Key), printed(c.Item), c.Value)
	default:
		return fmt.Sprintf("%v(%s)", c.Kind, printed(c.Key))
	}
}

// CRDTValue is the answer to a CRDT that reads. One that writes is answered by a Result.
//
//	Total    Total
//	Members  Items, sorted
//	Lookup   Items, sorted, and the Values of these registers
type CRDTValue struct {
	Kind   CRDTKind
	Total  int64
	Items  []string
	Values []string
}

// String prints 5, [a b] or {colour: "red"}.
func (v CRDTValue) String() string {
	switch v.Kind {
	case Total:
		return fmt.Sprint(v.Total)
	case Members:
		return fmt.Sprint(v.Items)
	}
	registers := make([]string, len(v.Items))
	for i := range v.Items {
		registers[i] = fmt.Sprintf("%s: %q", printed(v.Items[i]), v.Values[i])
	}
	return "{" + strings.Join(registers, ", ") + "}"
}

// CRDTs is the vocabulary of replicated data types: add: {key: k1, amount: 5}, insert: {key: k1, item: x}.
func CRDTs() Vocabulary {
	var voc Vocabulary
	for k := Add; k <= Remove; k++ {
		voc = append(voc, CRDT{Kind: k})
	}
	return voc
}

// Verb is the kind.
func (c CRDT) Verb() string { return c.Kind.String() }

// Fields shows those that the kind has.
func (c CRDT) Fields(v Fields) Operation {
	v.Name("key", &c.Key)
	switch c.Kind {
	case Add:
		v.Int("amount", &c.Amount)
	case Insert, Remove:
		v.Name("item", &c.Item)
	case Assign:
		v.Name("item", &c.Item)
		v.Name("value", &c.Value)
	}
	return c
}

// Check says what is wrong with the operation by itself, or nil.
func (c CRDT) Check() error {
	named := c.Kind == Insert || c.Kind == Assign || c.Kind == Remove
	switch {
	case c.Kind < Add || c.Kind > Remove:
		return fmt.Errorf("the operation is missing: want %s", strings.Join(crdtKindNames[1:], ", "))
	case c.Amount != 0 && c.Kind != Add:
		return fmt.Errorf("%v takes no amount; add does", c.Kind)
	case c.Value != "" && c.Kind != Assign:
		return fmt.Errorf("%v takes no value; assign does", c.Kind)
	case c.Item != "" && !named:
		return fmt.Errorf("%v takes no item", c.Kind)
	case c.Key != "" && named:
		return Need(c, "item", c.Item, "x")
	}
	return Need(c, "key", c.Key, "k1")
}

// Listed leaves out a value that is the operation's name, so that a
// plan whose operations are renamed stays consistent.
func (c CRDT) Listed(id history.ID) Operation {
	if c.Value == id.String() {
		c.Value = ""
	}
	return c
}
