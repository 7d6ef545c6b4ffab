package host

import "slices"

// sigcont is the timer that lets a frozen process go on.
type sigcont struct{}

func (sigcont) TypeName() string { return "guest.sigcont" }

// freezes keep the process from running. Its events wait, while the network and the disk go on.
type freezes struct {
	waited  []*func() // one for each fault in force
	overdue bool      // it would have run meanwhile
}

// Freeze implements guests.Freezer.
func (n *node) Freeze(waited func()) (thaw func()) {
	if !n.Running() || n.spec.Console != nil {
		return nil
	}
	f := &n.freezes
	f.waited = append(f.waited, &waited)
	n.kernel.Frozen(true)
	return func() {
		f.waited = slices.DeleteFunc(f.waited, func(x *func()) bool { return x == &waited })
		if len(f.waited) > 0 {
			return
		}
		n.kernel.Frozen(false)
		if f.overdue {
			n.kernel.Interrupt(sigcont{})
		}
	}
}

// postpones reports whether a step that is due has to wait.
func (f *freezes) postpones() bool {
	for _, waited := range f.waited {
		(*waited)()
	}
	f.overdue = len(f.waited) > 0
	return f.overdue
}
