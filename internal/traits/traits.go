// Package traits is what the stages of a test may ask about the nodes of a run: what the run costs, what evidence it
// leaves, and which faults it can take.
//
// A stage asks the question that its decision depends on, and never whether the nodes are handlers or programs. So if one
// kind of node gains an ability, one answer changes, and every stage uses it. [Handlers] has the answers of handlers,
// and package guests those of programs. A world and the result of a run are each a [Kind].
//
// The planners and the phases of a run ask too. A changed answer that changes their events needs a rule of package semantics.
package traits

// A Kind answers for all nodes of a run together. If those differ, it gives the answer that is safe for each.
type Kind interface {
	Cost() Cost
	Evidence() Evidence
	Takes() Faults
}

// Cost says how freely a stage may repeat a run.
type Cost struct {
	// Costly runs take so long that a budget pays for dozens, not for thousands. Their counted work covers all that the
	// nodes compute, so it bounds a search without the help of a clock.
	Costly bool

	// Lingers says that a broken system goes on retrying until its timeouts, which costs more than the failure did.
	// A rerun therefore ends at its violation, and begins only if the budget has room for all of it.
	Lingers bool

	// Surcharge is the percentage by which a default budget raises the nodes' counted work, to match their CPU time.
	Surcharge uint64

	// Explanation is the default budget, in records, of the reruns that explain a failure.
	Explanation uint64
}

// Evidence says what a report can learn from a run.
type Evidence struct {
	// Memory says that the nodes live in this process. A rerun can read their fields and check that they leave sent
	// messages alone, and a debugger of this process stops in their code. A step that hangs cannot be ended.
	Memory bool

	// Messages says that the trace names the protocol's own messages and timers. Otherwise it has those of a
	// transport, of which there are several for each message of the protocol.
	Messages bool

	// Packets says that the trace has connections, lookups of names and log lines, from which a report must infer what
	// the protocol did. The transport resends a packet that is lost.
	Packets bool

	// Stacks says that the threads of a node can be asked what they wait for. Findings then have those stacks, which
	// are long and are part of the cause.
	Stacks bool

	// Causes says that one property fails for many unrelated causes, which the evidence tells apart. Shrinking and
	// replays must then keep the cause, and not only the property.
	Causes bool
}

// Faults says what a planner or a search may do to the nodes, beyond crashes, partitions and the faults of clocks.
type Faults struct {
	Orders      bool // a plan can fix the order of single messages, as rounds and pinned schedules do
	Connections bool // there are connections to hold, reset or drop
	Processes   bool // there are processes to signal, and threads to stall
	Sectors     bool // a crash can keep single sectors of a file

	// Workloads says that a plan can list the operations of the clients, and end a client between two of them.
	// Otherwise the clients choose their operations, and the rest of the system may expect all of them.
	Workloads bool

	// StrandsLocks says that a client which is ended keeps its lock, so that ending it can stall correct code.
	StrandsLocks bool
}

// Handlers is the Kind of a run whose nodes are all Go values in this process.
type Handlers struct{}

// Cost implements Kind.
func (Handlers) Cost() Cost { return Cost{Explanation: 5_000_000} }

// Evidence implements Kind.
func (Handlers) Evidence() Evidence { return Evidence{Memory: true, Messages: true} }

// Takes implements Kind.
func (Handlers) Takes() Faults { return Faults{Orders: true, Workloads: true} }
