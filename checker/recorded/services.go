package recorded

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/checker"
	"distsim/internal/advice"
	"distsim/internal/jepsen"
	"distsim/internal/text/english"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

type judgeFunc = func([]history.Op) ([]checker.Result, error)

// A combination is the guarantees of a service that a history is checked for.
type combination struct {
	judges []judgeFunc
	fs     []string
	timed  bool
}

func (all *combination) model(name string) *Model {
	return &Model{
		Name:      name,
		Shows:     strings.Join(all.fs, ", "),
		fs:        all.fs,
		service:   all,
		prepare:   prepareService,
		translate: translateService,
		judge:     judgeService,
	}
}

// judge asks each checker. One may have a property that an earlier one has too.
func (all *combination) judge(h []history.Op, who advice.Audience) (results []checker.Result, err error) {
	for _, judge := range all.judges {
		more, err := judge(h)
		if err != nil {
			return nil, err
		}
		for _, r := range more {
			if r.Wordings != nil {
				r.Detail = r.Wordings[who]
			}
			if !slices.ContainsFunc(results, func(o checker.Result) bool { return o.Property == r.Property && o.Detail == r.Detail }) {
				results = append(results, r)
			}
		}
	}
	return results, nil
}

func readsService(f string) bool {
	return f == jepsen.Effects || f == jepsen.Decisions || f == jepsen.AcceptedTokens
}

// prepareService finds the audit of a file: the reads that begin after all other operations have ended.
func prepareService(h *History, calls *pile, _ Format) error {
	var quiet uint64
	for c := range calls.all {
		if !readsService(c.f) && !c.final {
			quiet = max(quiet, c.invoked, c.returned)
		}
	}
	for c := range calls.all {
		c.final = c.final || readsService(c.f) && c.invoked > quiet
	}
	if h.Model.service.timed {
		return h.checkTimes(calls)
	}
	return nil
}

// checkTimes refuses a file without times, or with times that cannot be nanoseconds.
func (h *History) checkTimes(calls *pile) error {
	const want = `%s needs the time of every line, as "time" in nanoseconds or as an RFC 3339 date`
	var last time.Duration
	for i, t := range h.times {
		if c := calls.at(i); t.from.line == 0 || t.to.line == 0 && c.endLine > 0 {
			return c.errorf(want+", and this operation lacks one", h.Model.Name)
		}
		last = max(last, h.since(t.from), h.since(t.to))
	}
	if last < time.Duration(calls.n)*time.Microsecond && calls.n > 1 {
		return calls.at(0).errorf(want+", but in that unit the whole history lasts only %v", h.Model.Name, last)
	}
	return nil
}

// since is the time from the beginning of the file; 0 for a line without one.
func (h *History) since(s stamp) time.Duration {
	if s.line == 0 {
		return 0
	}
	return time.Duration(s.time - h.began.time)
}

func translateService(h *History, c *call, o *history.Op) (err error) {
	asked := jepsen.Call{F: c.f, Key: c.key.json(), Value: c.request.json()}
	if o.Input, err = jepsen.Input(asked); err != nil {
		return c.errorf("%v", err)
	}
	o.Audit = c.final
	if h.Model.service.timed {
		t := h.times[len(h.Ops)]
		o.InvokedAt, o.ReturnedAt = h.since(t.from), h.since(t.to)
	}
	if c.outcome != history.OK {
		return nil
	}
	_, o.Output, err = jepsen.Output(asked, o.Input, &jepsen.Event{Type: "ok", Call: jepsen.Call{F: c.f, Value: c.response.json()}})
	if _, bare := o.Output.(jepsen.Reply); bare {
		err = jepsen.ErrNoGrant
	}
	if err != nil {
		return c.errorf("%v, but line %d has %s", err, c.endLine, brief(c.response.orNil()))
	}
	return nil
}

// json spells a value as JSON. A keyword becomes a string, and a set a list.
func (v Value) json() jepsen.JSON {
	if v == absent {
		return ""
	}
	return jepsen.Encode(v.plain())
}

func (v Value) plain() any {
	switch kind := v.kind(); {
	case kind == kindNil:
		return nil
	case kind == kindList || kind == kindSet:
		list := []any{}
		for item := range v.each {
			list = append(list, item.plain())
		}
		return list
	case kind == kindMap:
		object, items := map[string]any{}, v.items()
		for i := 1; i < len(items); i += 2 {
			object[items[i-1].text()] = items[i].plain()
		}
		return object
	case kind != kindString && json.Valid([]byte(v)):
		return json.RawMessage(v)
	}
	return v.text()
}

// judgeService checks a file, and makes one result of all if they hold.
func judgeService(h *History, _ checker.Budget) ([]checker.Result, error) {
	results, err := h.Model.service.judge(withEnds(h.Ops), advice.HistoryFile)
	if err != nil {
		return nil, err
	}
	var tested, idle []string
	for i := range results {
		switch r := &results[i]; {
		case r.Verdict == checker.Stalled:
			r.Detail += "; the last read of the file counts as the audit, so it must come after all retries and timers"
		case r.Vacuous:
			idle = append(idle, r.Property)
		default:
			tested = append(tested, r.Property)
		}
	}
	if slices.ContainsFunc(results, func(r checker.Result) bool { return r.Verdict != checker.Holds }) {
		return results, nil
	}
	return []checker.Result{allHold(tested, idle, history.Count(h.Ops).OK)}, nil
}

func allHold(tested, idle []string, succeeded int) checker.Result {
	if len(tested) == 0 {
		return checker.Result{Property: strings.Join(idle, ", "), Detail: "no operations of the file could have violated this property, so the history is inconclusive"}
	}
	r := passed("no violation in " + english.Plural(succeeded, "successful operation"))
	r.Property, r.Checked = strings.Join(tested, ", "), succeeded
	if len(idle) > 0 {
		r.Detail += "; not tested: " + strings.Join(idle, ", ")
	}
	return r
}

// withEnds adds what a file does not say about locks. A client holds none after its last line, as it may have died. A lock
// whose last acquire was granted is not stuck, so that one can stand for an audit.
func withEnds(h []history.Op) []history.Op {
	h = slices.Clone(h)
	lives, attempts := map[int]*history.Life{}, map[string][]*history.Op{}
	for i := range h {
		o := &h[i]
		in, ok := o.Input.(ops.Lock)
		if !ok {
			continue
		}
		o.Life = cmp.Or(lives[o.ID.Client], &history.Life{Ended: true})
		o.Life.EndedAt, lives[o.ID.Client] = max(o.InvokedAt, o.ReturnedAt), o.Life
		if in.Kind == ops.Acquire {
			attempts[in.Name] = append(attempts[in.Name], o)
		}
	}
	for _, all := range attempts {
		last := all[len(all)-1]
		out, _ := last.Output.(ops.LockResult)
		last.Audit = last.Audit || len(all) > 1 && out.Answer == ops.Granted
	}
	return h
}

// needsGuarantee is the error for an operation on a service in a file whose model is not given.
func needsGuarantee(f string) error {
	return fmt.Errorf("%s is an operation on a service, so name the guarantee to check with --model: %s", f, strings.Join(guaranteesOf(f), ", "))
}
