package recorded

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distsim/checker"
	"distsim/checker/levels"
	"distsim/checker/txn"
	"distsim/internal/advice"
	"distsim/internal/jepsen"
	"distsim/internal/lazyregexp"
	"distsim/internal/misuse"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// A Call is the Input of an operation from $SIM_HISTORY that has no type in package ops. Its fields are F, and Key
// and Value as JSON text, which is empty if the line has none.
type Call = jepsen.Call

// A Reply is the Output of a [Call]. Its field Value is JSON text.
type Reply = jepsen.Reply

// Checker returns the checker that has a name, for the operations that the clients of a simulated run append to
// $SIM_HISTORY. The names are those of simctl check; see [Choose].
//
//	judge, err := recorded.Checker("list-append:serializable")
//	cfg.Judge = judge
//
// It is safe for parallel runs. An operation that it does not know, or cannot read, is an error of the test and no
// verdict. Only the setup may have operations of its own, such as a migration.
func Checker(name string) (func([]history.Op) ([]checker.Result, error), error) {
	c, err := Choose(name)
	if err != nil {
		return nil, err
	}
	return func(h []history.Op) ([]checker.Result, error) {
		results, err := c.judgeRun(h)
		if err != nil {
			return nil, misuse.Workload{Err: err}
		}
		return results, nil
	}, nil
}

func (c Choice) judgeRun(h []history.Op) ([]checker.Result, error) {
	h, err := c.Model.own(h)
	if err != nil {
		return nil, err
	}
	if c.Model.service != nil {
		return c.Model.service.judgeRun(h)
	}
	results, err := c.judgeCalls(h)
	if wrong := new(callError); errors.As(err, &wrong) {
		o := &h[wrong.at.line-firstLine]
		err = fmt.Errorf("%v %s: %w", o.ID, brief(o.Call()), wrong.error)
	}
	if err != nil {
		return nil, errors.New(inWordsOfRun(err.Error(), h))
	}
	idle := history.Count(h).OK == 0 // as in a shrunk run; a test fails if all its runs are
	for i := range results {
		r := &results[i]
		r.Detail = inWordsOfRun(r.Detail, h)
		if idle {
			*r = checker.Result{Property: r.Property, Verdict: checker.Holds, Vacuous: true}
		}
	}
	return results, nil
}

// nameOf is the f of an input, or "" if no line stands for it.
func nameOf(input any) string {
	switch in := input.(type) {
	case Call:
		return in.F
	case ops.Op:
		return in.Kind.String()
	case ops.Submit:
		return jepsen.Submit
	case ops.Effects:
		return jepsen.Effects
	case ops.Atomic:
		return jepsen.Atomic
	case ops.Decisions:
		return jepsen.Decisions
	case ops.Lock:
		return strings.Replace(in.Kind.String(), ops.Try.String(), jepsen.Renew, 1)
	case ops.FencedWrite:
		return jepsen.FencedWrite
	case ops.AcceptedTokens:
		return jepsen.AcceptedTokens
	case ops.NextID:
		return jepsen.NextID
	}
	return ""
}

// own returns a history without the setup's other operations, or an error if another client has any.
func (m *Model) own(h []history.Op) ([]history.Op, error) {
	owns := func(input any) bool { return m.has(nameOf(input)) }
	foreign := func(o history.Op) bool { return !owns(o.Input) }
	if !slices.ContainsFunc(h, foreign) {
		return h, nil
	}
	for _, o := range h {
		if !foreign(o) {
			continue
		}
		if meant := suggestion(nameOf(o.Input), m.fs); !o.Setup || meant != "" {
			err := fmt.Errorf("%v %s is not an operation of the checker %s%s; record only %s, or choose another checker",
				o.ID, brief(o.Call()), m.Name, meant, strings.Join(m.fs, ", "))
			if o.Setup { // a test leaves out those that are Foreign
				return nil, err
			}
			return nil, misuse.Foreign{Err: err, Owns: owns}
		}
	}
	return slices.DeleteFunc(slices.Clone(h), foreign), nil
}

func (all *combination) judgeRun(h []history.Op) ([]checker.Result, error) {
	for i := range h {
		if reply, bare := h[i].Output.(Reply); bare {
			return nil, fmt.Errorf("%v %s returned %v, but %w", h[i].ID, h[i].Call(), reply, jepsen.ErrNoGrant)
		}
	}
	return all.judge(h, advice.Compose) // a Go test whose clients write lines reads the same words
}

// The messages of the models name lines. The operation at index i of a run is in line firstLine+i, which no value is likely to mention.
const firstLine = 1_000_000_000

var lineOfRun = lazyregexp.New(`line 10\d{8}\b`)

// inWordsOfRun names operations in place of lines, and arguments in place of flags.
func inWordsOfRun(text string, h []history.Op) string {
	if !strings.Contains(text, "line 1") && !strings.Contains(text, "--") {
		return text
	}
	for line := lineOfRun.FindString(text); line != ""; line = lineOfRun.FindString(text) {
		n, _ := strconv.Atoi(strings.TrimPrefix(line, "line "))
		if n-firstLine >= len(h) {
			break
		}
		text = strings.ReplaceAll(text, line, h[n-firstLine].ID.String())
	}
	return strings.NewReplacer("use --model ", "use the checker ", "total with --initial", "total in the name, as in bank:1000",
		"set with --initial", "set it in the name, as in multi-register:0", "; --negative-balances allows that", "").Replace(text)
}

// judgeCalls has the model read the operations as it reads those of a file. They keep their names and times.
func (c Choice) judgeCalls(run []history.Op) ([]checker.Result, error) {
	h := &History{Model: c.Model, opt: Options{Model: c.Model, Initial: c.Initial}, run: run}
	var calls pile
	read := c.Model.reader(run)
	for i := range run {
		calls.add(callOf(&run[i], firstLine+i, read))
	}
	if err := h.interpret(&calls, JSONLines); err != nil {
		return nil, err
	}
	if l, ok := txn.ParseLevel(c.Level); ok {
		iso, err := h.JudgeIsolation(0)
		if err != nil {
			return nil, err
		}
		return []checker.Result{iso.Result(l)}, nil
	}
	if l, ok := levels.Parse(c.Level); ok && l != levels.Linearizable {
		return h.JudgeLevels(levels.Options{Levels: []levels.Level{l}})
	}
	return h.Judge(0)
}

func callOf(o *history.Op, line int, read func(jepsen.JSON) Value) call {
	asked, reply := linesOf(o)
	c := call{
		id: o.ID, process: o.Process, outcome: o.Outcome, invoked: o.Invoked, returned: o.Returned, at: place{line, 1}, endLine: line,
		f: asked.F, request: read(asked.Value), response: read(reply.Value), saw: read(reply.Saw),
		marks: marks{final: asked.Final || reply.Final, rewind: asked.Rewind},
	}
	if !asked.Key.IsNull() {
		c.key = read(asked.Key)
	}
	if c.saw != absent {
		c.outcome = history.Failed
	}
	return c
}

// linesOf undoes jepsen.Input and jepsen.Output, for the models that share operations with package ops.
func linesOf(o *history.Op) (asked Call, reply Reply) {
	asked, _ = o.Input.(Call)
	reply, _ = o.Output.(Reply)
	switch in := o.Input.(type) {
	case ops.Lock:
		asked = Call{F: nameOf(in), Key: jepsen.Encode(in.Name)}
		if out, _ := o.Output.(ops.LockResult); out.Answer == ops.Busy || out.Answer == ops.TimedOut || out.Answer == ops.NotOwner {
			reply.Value = "false"
		}
	case ops.Op:
		request := askedOfMap(in)
		asked = Call{F: request.F, Key: jepsen.JSON(request.Key), Value: jepsen.JSON(request.Value)}
		if o.Outcome == history.OK {
			response := heard(request, o)
			reply = Reply{Value: jepsen.JSON(response.Value), Saw: jepsen.JSON(response.Saw)}
		}
		if o.Output == any(ops.Refused()) {
			reply = Reply{Value: "false"}
		} else if in.Kind == ops.Get && reply.Value == "" {
			reply.Value = "null"
		}
	}
	return asked, reply
}

var (
	integerText = lazyregexp.New(`^(0|-?[1-9]\d*)$`)
	wordText    = lazyregexp.New(`^[A-Za-z][\w.#/-]*$`)
)

// reader returns the function that reads the values of a run. Unlike in a file, 1 and "1" are the same there.
func (m *Model) reader(run []history.Op) func(jepsen.JSON) Value {
	is := func(ordinary bool) bool {
		return slices.ContainsFunc(run, func(o history.Op) bool { _, ok := o.Input.(ops.Op); return ok == ordinary })
	}
	mixed := is(true) && is(false) // an ops.Op has any value as text
	steps := m == ListAppend || m == RWRegister || m == MultiRegister
	meant := func(text string) form {
		switch _, fixed := words()[text]; {
		case mixed && text != "null" && json.Valid([]byte(text)):
			return fromJSON(json.RawMessage(text))
		case m != KV && integerText.MatchString(text), steps && !fixed && wordText.MatchString(text): // reports add quotes to the latter
			return symbol(text)
		}
		return text
	}
	return func(j jepsen.JSON) Value {
		if m == KV && !mixed || !strings.Contains(string(j), `"`) {
			return fromJSON(json.RawMessage(j))
		}
		return canonical(withStrings(parseJSON([]byte(j)), meant))
	}
}

// withStrings replaces each string within a value.
func withStrings(f form, replace func(string) form) form {
	var items []form
	switch f := f.(type) {
	case string:
		return replace(f)
	case list:
		items = f
	case dict:
		items = f
	}
	for i := range items {
		items[i] = withStrings(items[i], replace)
	}
	return f
}
