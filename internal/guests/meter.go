package guests

import "time"

// A Meter makes the guests of a run measure their real CPU time, and pause whenever they have computed for about 10ms.
// Such a run is no function of its plan and cannot be replayed. It is only an experiment about another run.
type Meter struct {
	// Charges makes each pause last as long in virtual time as the computing before it. Otherwise a pause only lets
	// other goroutines and threads run.
	Charges bool

	// Computed is the CPU time before those pauses, by the name of the server, or "" for the test. The run fills it in.
	Computed map[string]time.Duration
}

// Add enters one pause.
func (m *Meter) Add(server string, cpu time.Duration) {
	if m.Computed == nil {
		m.Computed = map[string]time.Duration{}
	}
	m.Computed[server] += cpu
}
