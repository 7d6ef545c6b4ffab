package simtest

import (
	"fmt"
	"strings"

	"distsim/sim"
)

// NodeView holds the view fields of one node, for assertions.
type NodeView struct {
	t    T
	node sim.NodeID
	view *sim.View
}

// View returns the current view of a node, which must be up and have a View method.
//
//	simtest.View(t, w, n1).Want("role", "leader", "term", 3, "vote", n1)
func View(t T, w *sim.World, node sim.NodeID) NodeView {
	t.Helper()
	v := NodeView{t, node, w.ViewOf(node)}
	if len(v.view.Fields) == 0 {
		errorf(t, "%v has no view: it is down, or has no View method", node)
	}
	return v
}

// Want takes pairs of a field name and a value, and fails the test for each field that differs. Values
// are compared as text. The name term also matches raft.term.
func (v NodeView) Want(pairs ...any) {
	v.t.Helper()
	if len(v.view.Fields) == 0 {
		return // View has said so
	}
	for i := 0; i < len(pairs); i += 2 {
		name := fmt.Sprint(pairs[i])
		if i+1 == len(pairs) {
			errorf(v.t, "View(%v).Want: no value for %s", v.node, name)
			return
		}
		want := fmt.Sprint(pairs[i+1])
		switch field, ok := v.view.Get(name); {
		case !ok:
			errorf(v.t, "%v has no view field %s, want %s (%v)", v.node, name, want, v)
		case field.Value() != want:
			errorf(v.t, "%v: %s is %s, want %s (%v)", v.node, name, field.Value(), want, v)
		}
	}
}

// Get returns a field as text, or "" if there is no such field.
func (v NodeView) Get(name string) string {
	field, ok := v.view.Get(name)
	if !ok {
		return ""
	}
	return field.Value()
}

// String lists the fields: role=leader term=3.
func (v NodeView) String() string {
	fields := make([]string, len(v.view.Fields))
	for i, f := range v.view.Fields {
		fields[i] = f.Name + "=" + f.Value()
	}
	return strings.Join(fields, " ")
}
