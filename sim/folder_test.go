package sim

import "testing"

// A crash leaves nil of a file that was never synced, and does not write over what was read before.
func TestCrashGivesFilesFreshMemory(t *testing.T) {
	var before []byte
	w := New(Config{})
	defer w.Close()
	id := w.AddServer(Go(func(p *Proc) {
		f := p.File("f")
		if b := f.Bytes(); b != nil {
			t.Errorf("incarnation %d reads %q, want nil", p.Incarnation(), b)
		}
		f.Append([]byte{'0' + byte(p.Incarnation())})
		if before == nil {
			before = f.Bytes()
		}
		p.SyncDir()
	}))
	w.RunUntil(1)
	w.Crash(id, LoseAll)
	w.Restart(id)
	w.RunUntil(2)
	equal(t, "incarnation", w.Incarnation(id), 2)
	equal(t, "what the first one read", string(before), "1")
}
