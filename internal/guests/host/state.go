package host

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distsim/internal/doubt"
	"distsim/internal/guests"
	"distsim/internal/guests/observed"
	"distsim/internal/guests/system/wire"
)

// A State says how a guest shows its state; see guest.State.
type State struct {
	Type, Prefix string
	Fields       map[string]string
}

// A stateText is the latest JSON of a guest's state, until that is decoded.
type stateText struct {
	data []byte
	at   time.Duration
	cut  bool // its line was too long
}

// noteState keeps the object of a line that has the prefix.
func (l *logs) noteState(line []byte) {
	_, rest, _ := bytes.Cut(line, l.statePrefix)
	rest = bytes.TrimSpace(rest)
	if bytes.HasPrefix(rest, []byte("{")) {
		l.state = stateText{data: bytes.Clone(rest), at: l.now(), cut: len(line) >= maxLine}
	}
}

// observed takes an event of a Go guest's observer.
func (n *node) observed(event []byte) {
	switch rest := event[1:]; string(event[:1]) {
	case wire.StateError:
		n.RejectState(string(rest))
	case wire.StateUnread:
		n.machine.UnreadState = string(rest)
		if n.state != nil {
			n.raise(doubt.New(doubt.Note, "", "has states that the invariants did not see, since %s", rest))
		}
	default:
		n.logs.state = stateText{data: bytes.Clone(event), at: n.kernel.Now()}
	}
}

// showState ends a step. While a sync is under way the latest state stays hidden, since a crash may still undo it.
func (n *node) showState() {
	if n.spec.Unfit != nil {
		n.RejectState(n.spec.Unfit.Error())
		return
	}
	text := n.logs.state
	if text.data == nil || n.disk.Syncing() {
		return
	}
	n.logs.state = stateText{}
	state, err := observed.Decode(text.data, text.at)
	switch {
	case err != nil && text.cut:
		err = fmt.Errorf("a line of state has more than %d bytes; print less, such as only the last index and term of a log", maxLine)
	case err == nil && n.spec.State.Prefix != "":
		state.Printed = true
		err = state.Select(n.spec.State.Fields)
	}
	if err != nil {
		n.RejectState(err.Error())
		return
	}
	state.Show(n.state, n.logs.set)
	if value, shown := state.Fields[valueField]; shown {
		n.reportApplied(n.logs.textOf(positionField), observed.Text(value))
	}
	n.state = state
	n.machine.ShowedState = true
}

// StateFields implements observed.Node.
func (n *node) StateFields() []string { return slices.Sorted(maps.Keys(n.spec.State.Fields)) }

// State implements observed.Node.
func (n *node) State() *observed.State { return n.state }

// RejectState implements observed.Node.
func (n *node) RejectState(why string) { n.reject("State", why) }

// reject ends the test, since some fields of its Program do not suit the guest.
func (n *node) reject(fields, why string) {
	what := "does not fit its Program." + fields + ": " + why
	if n.account.Trouble == nil {
		n.account.Trouble = unfitState{guests.Trouble(fmt.Sprintf("%s on %v %s", n.spec.Name, n.proc.ID(), what))}
	}
	n.abort(what)
}

// unfitState ends a test as trouble of the machine does, but is a mistake in the test.
type unfitState struct{ guests.Trouble }

func (u unfitState) Error() string { return string(u.Trouble) }
func (u unfitState) Unwrap() error { return u.Trouble }

// MayShow implements guests.Viewer.
func (n *node) MayShow(name string) bool {
	names := n.StateFields()
	for _, p := range n.spec.Patterns {
		names = slices.AppendSeq(append(names, p.Match.SubexpNames()...), maps.Keys(p.Set))
	}
	return slices.ContainsFunc(names, func(full string) bool { return strings.HasSuffix("."+full, "."+name) })
}
