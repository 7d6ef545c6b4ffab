package export

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"distsim/internal/run"
	"distsim/internal/text/phrase"
	"distsim/sim"
	"distsim/sim/history"
)

// Processes of the trace; the threads of the first two are machines.
const (
	serverTracks = 1 + iota
	clientTracks
	runTrack
)

// stepTakes is how long a step is drawn, which takes no time in fact: arrows need something to
// begin and end at.
const stepTakes = sim.Time(1000)

// traceEvent is an entry of the Trace Event Format, which Perfetto and Chrome read.
type traceEvent struct {
	Name  string            `json:"name"`
	Cat   string            `json:"cat,omitempty"`
	Phase string            `json:"ph"`
	At    json.Number       `json:"ts"` // µs
	Takes json.Number       `json:"dur,omitempty"`
	PID   int               `json:"pid"`
	TID   int               `json:"tid"`
	ID    string            `json:"id,omitempty"`
	Binds string            `json:"bp,omitempty"` // e: a flow ends at the slice around it
	Scope string            `json:"s,omitempty"`  // of an instant: t(hread), p(rocess) or g(lobal)
	Args  map[string]string `json:"args,omitempty"`
}

// track is where a machine's events go.
type track struct {
	pid, tid int
	at       sim.Time // of the latest step
	from, to sim.Time // where that is drawn
	stopped  sim.Time // since when it is down or paused
	state    string   // which of them
}

// perfetto draws a run.
type perfetto struct {
	w      io.Writer
	trace  *sim.Trace
	tracks map[sim.NodeID]*track
	sent   map[uint64]place // messages on their way
	open   map[uint64]string
	end    sim.Time
	begun  bool
	err    error
}

// place is a point of a track.
type place struct {
	pid, tid int
	at       sim.Time
}

// perfettoTrace writes machines as threads, steps and operations as slices, messages as arrows
// between them, and faults as intervals.
func perfettoTrace(w io.Writer, r *Run) error {
	x := r.Result
	p := &perfetto{w: w, trace: x.Trace, tracks: map[sim.NodeID]*track{}, sent: map[uint64]place{}, open: map[uint64]string{}, end: x.End}
	p.print(perfettoStart)
	p.nameTracks(r)
	records := x.Trace.Records()
	for i := range records {
		p.record(&records[i])
	}
	p.operations(x.Operations)
	p.finish(x)
	p.print("\n]}\n")
	return p.err
}

const perfettoStart = `{"displayTimeUnit":"ms","traceEvents":[`

func (p *perfetto) print(text string) {
	if p.err == nil {
		_, p.err = io.WriteString(p.w, text)
	}
}

// put writes an event.
func (p *perfetto) put(e traceEvent) {
	line, err := json.Marshal(e)
	if err != nil {
		p.err = err
	}
	separator := ",\n"
	if !p.begun {
		separator, p.begun = "\n", true
	}
	p.print(separator + string(line))
}

// µs is a time as the format counts.
func µs(t sim.Time) json.Number { return json.Number(fmt.Sprintf("%d.%03d", t/1000, t%1000)) }

func (p *perfetto) nameTracks(r *Run) {
	name := func(what string, pid, tid int, text string) {
		p.put(traceEvent{Name: what, Phase: "M", At: "0", PID: pid, TID: tid, Args: map[string]string{"name": text}})
	}
	name("process_name", runTrack, 0, plain(r.Title))
	name("process_name", serverTracks, 0, "servers")
	name("process_name", clientTracks, 0, "clients")
	for _, id := range r.Result.Servers {
		name("thread_name", serverTracks, p.of(id).tid, id.String())
	}
	for _, id := range r.Result.Clients {
		name("thread_name", clientTracks, p.of(id).tid, id.String())
		name("thread_name", clientTracks, p.of(id).tid+1, id.String()+" operations")
	}
}

// of is the track of a machine. A client has the next one for its operations.
func (p *perfetto) of(id sim.NodeID) *track {
	t := p.tracks[id]
	if t == nil {
		t = &track{pid: serverTracks, tid: id.Ordinal()}
		if id.IsClient() {
			t.pid, t.tid = clientTracks, 2*id.Ordinal()
		}
		p.tracks[id] = t
	}
	return t
}

func (p *perfetto) record(r *sim.Record) {
	switch r.Kind {
	case sim.KindDeliver, sim.KindTimer, sim.KindBoot:
		p.wake(r)
		p.slice(r, event(p.trace, r))
		if from, ok := p.sent[r.Cause]; ok && r.Kind == sim.KindDeliver {
			p.flow(r, from)
		}
	case sim.KindSend:
		p.send(r)
	case sim.KindMiss:
		delete(p.sent, r.Cause)
		p.instant(r, event(p.trace, r))
	case sim.KindCrash, sim.KindHalt, sim.KindPause:
		p.wake(r)
		t := p.of(r.Node)
		t.stopped, t.state = max(r.At, t.to), "down"
		if r.Kind == sim.KindPause {
			t.state = "paused"
		}
	case sim.KindResume:
		p.wake(r)
	case sim.KindLog, sim.KindClock, sim.KindWipe, sim.KindUpgrade:
		p.instant(r, event(p.trace, r))
	case sim.KindFault:
		p.open[r.Seq] = plain(r.Text)
		p.interval("b", r.Seq, r.At)
	case sim.KindHeal:
		if p.open[r.K] != "" {
			p.interval("e", r.K, r.At)
			delete(p.open, r.K)
		}
	}
}

// slice draws a step, behind the one before it.
func (p *perfetto) slice(r *sim.Record, name string) {
	t := p.of(r.Node)
	t.at, t.from = r.At, max(r.At, t.to)
	t.to = t.from + stepTakes
	p.put(traceEvent{Name: phrase.Cut(name, 200), Phase: "X", At: µs(t.from), Takes: µs(stepTakes), PID: t.pid, TID: t.tid, Args: p.args(r)})
	if len(r.Fields) > 0 {
		p.put(traceEvent{Name: phrase.Cut(changes(r), 200), Cat: "view", Phase: "i", At: µs(t.from), PID: t.pid, TID: t.tid, Scope: "t"})
	}
}

func (p *perfetto) args(r *sim.Record) map[string]string {
	args := map[string]string{"record": fmt.Sprint(r.Seq), "at": r.At.String()}
	if r.Text != "" {
		args["text"] = plain(r.Text)
	}
	return args
}

// send notes from where a message comes: the step that sends it or, if it had to wait, a slice of
// its own.
func (p *perfetto) send(r *sim.Record) {
	t := p.of(r.Node)
	if t.to == 0 || r.At != t.at {
		p.slice(r, event(p.trace, r))
	}
	if r.Fate.Gone() || r.Fate == sim.Down {
		p.instant(r, event(p.trace, r))
		return
	}
	p.sent[r.Seq] = place{t.pid, t.tid, t.from}
}

// flow draws the arrow of a message that arrives.
func (p *perfetto) flow(r *sim.Record, from place) {
	t, name, id := p.of(r.Node), plain(p.trace.NameOf(&r.Core)), fmt.Sprintf("%#x", r.Cause)
	p.put(traceEvent{Name: name, Cat: "message", Phase: "s", At: µs(from.at), PID: from.pid, TID: from.tid, ID: id})
	p.put(traceEvent{Name: name, Cat: "message", Phase: "f", At: µs(t.from), PID: t.pid, TID: t.tid, ID: id, Binds: "e"})
	delete(p.sent, r.Cause)
}

func (p *perfetto) instant(r *sim.Record, name string) {
	t := p.of(r.Node)
	p.put(traceEvent{Name: phrase.Cut(name, 200), Phase: "i", At: µs(r.At), PID: t.pid, TID: t.tid, Scope: "t", Args: p.args(r)})
}

// wake draws for how long a machine was down or paused.
func (p *perfetto) wake(r *sim.Record) {
	t := p.of(r.Node)
	if t.state != "" {
		p.stop(t, r.At)
	}
}

func (p *perfetto) stop(t *track, until sim.Time) {
	until = max(until, t.stopped)
	p.put(traceEvent{Name: t.state, Phase: "X", At: µs(t.stopped), Takes: µs(until - t.stopped), PID: t.pid, TID: t.tid})
	t.to, t.state = until, ""
}

// interval begins or ends a fault.
func (p *perfetto) interval(phase string, fault uint64, at sim.Time) {
	p.put(traceEvent{Name: phrase.Cut(p.open[fault], 200), Cat: "fault", Phase: phase, At: µs(at), PID: runTrack, ID: fmt.Sprintf("%#x", fault)})
}

// operations draws what clients ask beside their steps.
func (p *perfetto) operations(ops []history.Op) {
	next, until := map[int]sim.Time{}, make([]sim.Time, len(ops)) // when the client asks again
	for i, o := range slices.Backward(ops) {
		until[i] = p.end
		if at, again := next[o.ID.Client]; again {
			until[i] = at
		}
		next[o.ID.Client] = sim.Time(o.InvokedAt)
	}
	for i := range ops {
		p.operation(&ops[i], until[i])
	}
}

// operation draws one, as an interval by itself if its client asks again meanwhile. One that never ended
// lasts until then.
func (p *perfetto) operation(o *history.Op, until sim.Time) {
	from, to := sim.Time(o.InvokedAt), sim.Time(o.ReturnedAt)
	if to == 0 {
		to = max(from, until)
	}
	t := p.of(sim.Client(o.ID.Client))
	e := traceEvent{Name: phrase.Cut(plain(o.Call()), 200), Cat: o.Outcome.String(), Phase: "X", At: µs(from), Takes: µs(to - from), PID: t.pid, TID: t.tid + 1,
		Args: map[string]string{"operation": plain(o.String())}}
	if to > until {
		e.Phase, e.Takes, e.ID = "b", "", fmt.Sprintf("%#x", o.Invoked)
		p.put(e)
		e.Phase, e.At, e.Args = "e", µs(to), nil
	}
	p.put(e)
}

// finish ends what the run has left open, and marks what it found.
func (p *perfetto) finish(x *run.Result) {
	for _, s := range x.Trace.Struck {
		if p.open[s.Fault] != "" {
			p.interval("e", s.Fault, p.end)
			delete(p.open, s.Fault)
		}
	}
	for _, id := range append(append([]sim.NodeID{}, x.Servers...), x.Clients...) {
		if t := p.of(id); t.state != "" {
			p.stop(t, p.end)
		}
	}
	for i := range x.Findings {
		f := &x.Findings[i]
		p.put(traceEvent{Name: phrase.Cut(plain(f.Property+" "+f.Verdict.String()), 200), Cat: "finding", Phase: "i", At: µs(f.At), PID: runTrack, Scope: "g",
			Args: map[string]string{"detail": plain(f.Detail)}})
	}
}
