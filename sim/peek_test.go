package sim

import "testing"

// wordy is a node with a field that is costly to show.
type wordy struct{ shown int }

func (*wordy) Step(*Env, NodeID, Message) {}

func (n *wordy) View(v *View) {
	v.Text("parole", "none")
	v.Text("role", "leader")
	if v.Wants("log.entries") {
		n.shown++
		v.Text("log.entries", "many")
	}
}

func TestPeekAtSparesOtherFields(t *testing.T) {
	w, n := New(Config{}), &wordy{}
	id := w.AddServer(func() Node { return n })
	w.RunUntil(0)
	equal(t, "role", w.PeekAt(id, "role").Text, "leader")
	equal(t, "a field that is not there", w.PeekAt(id, "tries"), Field{})
	equal(t, "entries shown for others", n.shown, 0)
	equal(t, "entries", w.PeekAt(id, "entries").Text, "many")
	equal(t, "fields of a peek", len(w.Peek(id).Fields), 3)
	equal(t, "fields of a view", len(w.ViewOf(id).Fields), 3)
}
