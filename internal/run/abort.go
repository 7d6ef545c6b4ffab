package run

import (
	"fmt"
	"path"
	"strings"

	"distsim/checker"
	"distsim/internal/self"
	"distsim/sim"
)

// An alarm abandons a run without waiting for the watchdog: for an endless step, which violates HangProperty, or for a
// goroutine that uses an Env, which violates DeterministicProperty.
type alarm struct {
	property string
	node     sim.NodeID // 0: not known
	stack    string
}

// raise keeps the first alarm. The run's goroutine must end next, or be blocked.
func (p *pulse) raise(a *alarm) { p.alarm.CompareAndSwap(nil, a) }

// finding is for a world that has run up to the event of the alarm.
func (a *alarm) finding(w *sim.World) Finding {
	v := sim.Violation{Property: a.property, At: w.Now(), Seq: w.Trace().Len}
	var place string
	v.Stack, place = usersPart(a.stack)
	if a.property == HangProperty {
		v.Nodes = []sim.NodeID{a.node}
		v.Evidence.Symptom = "a step of … does not end"
		v.Detail = fmt.Sprintf("a step of %v does not end (%s): no message arrives and no time passes during a step, "+
			"so return, and retry with env.Arm", a.node, place)
	} else {
		v.Evidence.Symptom = "a goroutine uses the Env of a node"
		v.Detail = fmt.Sprintf("a goroutine uses the Env of a node (%s): do that in the step, "+
			"later with env.Arm, or in another client", place)
	}
	return Finding{Violation: v, Verdict: checker.Violated}
}

// usersPart is a stack from the call of the kernel on, and the file and line of that call.
func usersPart(stack string) (part, place string) {
	lines := strings.Split(stack, "\n")
	inKernel := false
	for i := 1; i+1 < len(lines); i += 2 {
		if strings.HasPrefix(lines[i], self.Prefix+"sim.") {
			inKernel = true
		} else if inKernel {
			place, _, _ = strings.Cut(path.Base(lines[i+1]), " +")
			return strings.Join(lines[i-2:], "\n"), place
		}
	}
	return stack, "see the stack"
}
