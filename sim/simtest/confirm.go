package simtest

import (
	"errors"
	"testing"

	"distsim/internal/guests"
	"distsim/internal/hunt"
)

// confirm puts a violation of determinism first if further runs of a failure do not all repeat it.
func (r *runner) confirm(t testing.TB, o *Outcome, a attempt) {
	if o.rerun == nil || !o.mayRerun() || o.hangsForGood() {
		return
	}
	var difference string
	var err error
	repeat := func() {
		defer r.silence(t)()
		difference, err = hunt.Confirm(o.Result, o.rerun)
	}
	failed, _ := r.failsTest(t, a, func() bool { return apart(repeat) })
	switch {
	case failed:
		o.asserted = true
	case errors.As(err, new(guests.Trouble)): // the failure stands
	case err != nil:
		o.unsteady(err.Error())
	case difference != "":
		o.unsteady(difference)
	}
}
