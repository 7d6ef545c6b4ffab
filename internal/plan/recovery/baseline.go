package recovery

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/plan/sites"
	"distsim/internal/text/english"
	"distsim/sim"
)

// A Baseline is what a run without faults has learned. Nothing changes it afterwards.
type Baseline struct {
	// Unfit says why the probe or the clients cannot run again and again; "": they can.
	Unfit string

	// Ended says why the run has ended before its schedule has, if the load is not to blame; "": it has not.
	Ended    string
	FailedAt sim.Time // of the violation that has ended it; 0: there is none

	Round     time.Duration // the longest that one pass of the load has taken
	RoundWork uint64        // what the last round has cost

	Idle     time.Duration // the length of each idle time
	IdleWork uint64        // what one idle time has cost
	Pace     time.Duration // the pause between two rounds
	Passes   int           // how many rounds have passed in a row after each idle time
	Calls    int           // the fewest requests of the load in one of those rounds
	Rounds   int           // how many rounds there were in all
	End      sim.Time      // when the schedule has ended
	Outage   time.Duration // the longest that is affordable; 0: not measured
	Spins    bool          // servers work without a pause while their back ends are down, so Outage limits every outage

	Routines []*Routine
	Random   int              // how many kinds of requests are no routines because they seem to have a random word
	Healthy  []sim.NodeID     // the servers whose health checks pass
	Rates    map[string][]int // has each Request.Key; for those of servers, their number in the second half of each idle time

	// Of clients, without a probe.
	Reliable []string // the kinds of operations that have always succeeded
	Streak   int      // so many successes of those in a row show that the service works

	Requests []*Request      // in the order of their first appearance
	Timeouts []time.Duration // after which callers of a frozen back end have given up

	// Of a probe, for the fault matrix.
	Sites   []sites.Site
	Rare    []sites.Use  // the requests without a site, such as those of a migration; see sites.Rare
	Servers []sim.NodeID // without the jobs that have completed
	Names   map[sim.NodeID]string

	CallsEnd   bool // servers have had HTTP requests, and have ended each
	Width      int  // how many connections to the back ends wait at once, at most; 0: no limit was found
	WidthLimit int  // the largest Width that the run has looked for; 0: it has not looked
}

// A Request is a kind of request.
type Request struct {
	Key  string
	Name string // its first words, which are the same in all seeds
	Text string // of the first one
	Type string // as in faults.Connection

	From, To []sim.NodeID
	Contains string // words that are in all of them; may be empty

	Opening bool          // it only begins connections
	Gap     time.Duration // the longest wait for one under load; 0: there was none

	Period time.Duration // the longest time between two, if idle servers repeat it often enough to aim faults at it

	// Only baselines of semantics 3 have these.
	Repeats  []sim.NodeID // the servers that repeat it
	Answered bool         // each request has had a reply
}

// A Routine is a kind of request that the servers repeat without faults, and so must repeat after them.
type Routine struct {
	Request

	Accepted bool          // a success is a reply that is no error; otherwise it has no such replies, and sending it counts
	Periodic bool          // it needs no load
	Every    time.Duration // the longest time between two successes
	Last     sim.Time      // the last success

	// In the second half of an idle time.
	Count      int  // the successes
	Tasks      int  // their distinct senders and receivers, and with FixedTexts their distinct texts
	FixedTexts bool // both idle times have the same texts

	// Of one that is not periodic.
	InEachRound bool
	InRound     Tally // zero unless all rounds have the same
}

// A Tally counts the successful requests of one kind in a round.
type Tally struct {
	Requests int
	Copies   int // the most that have the same sender, receiver and text
}

// Wait is how long healed servers are idle before the probe runs again. If the baseline has failed, they get to the age
// at which it has, so that a seed shows that failure.
func (b *Baseline) Wait() time.Duration {
	const usual = 65 * time.Second // outlasts a timer of a minute
	return min(b.Idle, usual) + time.Duration(b.FailedAt)
}

// CheapRound is the most work of a round that can follow each fault several times.
const CheapRound = 100_000

// IsCheap reports whether a round is.
func (b *Baseline) IsCheap() bool { return b.RoundWork <= CheapRound }

// UsualPool is the number of connections that most pools have at most.
const UsualPool = 10

// Resets is how often the fault matrix fails one request, to drain a pool that loses a connection each time. Each takes a round.
func (b *Baseline) Resets() int {
	const largePool = 25
	if b.RoundWork <= 2*CheapRound { // a round that fails ends about halfway
		return largePool
	}
	return UsualPool
}

// QuickPasses is how often the probe must pass in a row after each episode.
func (b *Baseline) QuickPasses() int {
	const cheapPasses = 3
	if b.IsCheap() {
		return min(b.Passes, cheapPasses)
	}
	return 1
}

// RoundLimit is after how long a probe is killed. It may have no timeout of its own.
func (b *Baseline) RoundLimit() time.Duration { return max(LeastRoundLimit, 3*b.Round) }

// LeastRoundLimit is that of a quick probe.
const LeastRoundLimit = 10 * time.Second

// FailedRounds is how many rounds may fail before they come to the request that a fault waits for.
const FailedRounds = 3

// SiteOf returns the site with a selector. For one that the baseline lacks, it assumes that each round sends the request.
func (b *Baseline) SiteOf(s *sites.Selector) sites.Site {
	if i := slices.IndexFunc(b.Sites, func(x sites.Site) bool { return x.Equal(s) }); i >= 0 {
		return b.Sites[i]
	}
	return sites.Site{Selector: *s, Rounds: 1, After: b.Round}
}

// Window is for how long a fault waits for the request of a site.
func (b *Baseline) Window(s *sites.Site) time.Duration {
	const margin = 10 * time.Second
	if s.Period > 0 {
		return 2*s.Period + margin
	}
	window := time.Duration(max(s.Rounds, 1)+FailedRounds)*(b.RoundLimit()+b.Pace) + 2*s.After + margin
	for _, rest := range b.Rests(s) {
		window += rest + b.RoundLimit()
	}
	return window
}

// Rests lists the idle times to try before a round, for a site that needs one.
func (b *Baseline) Rests(s *sites.Site) []time.Duration {
	const longestRest = 11 * time.Minute // outlasts a timeout of ten minutes, and fits into the longest fault
	if !s.AfterIdle {
		return nil
	}
	return slices.Compact([]time.Duration{b.Wait(), max(b.Wait(), min(b.Idle, longestRest))})
}

// Routine is that of a Request.Key, or nil.
func (b *Baseline) Routine(key string) *Routine {
	if i := slices.IndexFunc(b.Routines, func(r *Routine) bool { return r.Key == key }); i >= 0 {
		return b.Routines[i]
	}
	return nil
}

// Lacks reports whether a routine of another baseline has ended in this one, or with partly whether some of its tasks have.
func (b *Baseline) Lacks(r *Routine, partly bool) bool {
	own := b.Routine(r.Key)
	if own == nil {
		return true
	}
	needsLoad := r.Periodic && !own.Periodic && r.Every <= b.Idle/2
	return needsLoad || r.Accepted && !own.Accepted || partly && own.Tasks < r.Tasks
}

// Wait is the longest time until the next one comes under load; 0 if that is not known.
func (r *Request) Wait() time.Duration {
	if r.Period > 0 && (r.Gap == 0 || r.Period < r.Gap) {
		return r.Period
	}
	return r.Gap
}

// ByServer reports whether servers send it, and not clients.
func (r *Request) ByServer() bool { return r.From[0].IsServer() }

// Periodic lists the requests that idle servers repeat.
func (b *Baseline) Periodic() []*Request {
	return slices.DeleteFunc(slices.Clone(b.Requests), func(r *Request) bool { return r.Period == 0 })
}

// Callers lists the servers that ask other servers.
func (b *Baseline) Callers() (all []sim.NodeID) {
	for _, r := range b.Requests {
		if r.ByServer() {
			all = append(all, r.From...)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Backends lists the servers that other servers ask, and that ask none themselves.
func (b *Baseline) Backends() (all []sim.NodeID) {
	for _, r := range b.Requests {
		if r.ByServer() {
			all = append(all, r.To...)
		}
	}
	slices.Sort(all)
	callers := b.Callers()
	return slices.DeleteFunc(slices.Compact(all), func(id sim.NodeID) bool { return slices.Contains(callers, id) })
}

// String says what the checks compare with, in one line.
func (b *Baseline) String() string {
	parts := []string{fmt.Sprintf("one pass of the load takes %v", b.Round.Round(time.Millisecond))}
	if b.Passes > 1 {
		parts = append(parts, fmt.Sprintf("it succeeds %d times in a row, %v apart", b.Passes, b.Pace))
	}
	if n := len(b.Routines); n > 0 {
		parts = append(parts, "the servers repeat "+english.Plural(n, "request")+", which must resume after faults")
	}
	if b.Random > 0 {
		parts = append(parts, english.Plural(b.Random, "request")+" with a random word can stop unnoticed")
	}
	if n := len(b.Healthy); n > 0 {
		parts = append(parts, english.Plural(n, "passing health check"))
	}
	if b.Width > 0 {
		parts = append(parts, fmt.Sprintf("at most %d connections wait at once", b.Width))
	}
	if len(b.Timeouts) > 0 {
		var texts []string
		for _, d := range b.Timeouts {
			texts = append(texts, d.String())
		}
		parts = append(parts, "callers give up after "+strings.Join(texts, ", "))
	}
	return strings.Join(parts, "; ")
}
