package earned

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"distsim/internal/jepsen"
	"distsim/sim/history"
)

// These objects have the operations of files. Their inputs are of the type line, and their outputs are JSON.

type line struct {
	f          string
	key, value any
}

type list = []any

func (l line) call() jepsen.Call {
	c := jepsen.Call{F: l.f, Value: jepsen.Encode(l.value)}
	if l.key != nil {
		c.Key = jepsen.Encode(l.key)
	}
	return c
}

// lines gives an object its operations. The function returns one with its result.
func lines(o object, operation func(c *cell, r request) (asked line, result any)) object {
	o.input = func(r request) any {
		asked, _ := operation(&cell{}, r)
		return asked
	}
	o.output = func(c *cell, r request) any {
		_, result := operation(c, r)
		return jepsen.Encode(result)
	}
	return o
}

// simple is an object whose writes are only acknowledged.
func simple(o object, write, read string, shows func(c *cell) any) object {
	return lines(o, func(c *cell, r request) (line, any) {
		var key any
		if o.keyed {
			key = r.Key
		}
		if r.Write {
			return line{write, key, r.value()}, r.value()
		}
		return line{read, key, nil}, shows(c)
	})
}

func latest(c *cell) any {
	if c.last() == 0 {
		return nil
	}
	return c.last()
}

func everything(c *cell) any { return append([]int{}, c.values...) }

func txnLines(write, read string, shows func(*cell) any) object {
	return lines(object{keyed: true}, func(c *cell, r request) (line, any) {
		written := list{write, r.Key, r.value()}
		return line{"txn", nil, list{either(r, written, list{read, r.Key, nil})}}, list{either(r, written, list{read, r.Key, shows(c)})}
	})
}

func idLines(f string) object {
	return lines(object{noReads: true, revealed: true}, func(c *cell, _ request) (line, any) { return line{f: f}, len(c.values) << 22 })
}

// lockLines has tokens if it is fenced. A request with a token is that of a holder.
func lockLines(o object) object {
	o.isLock, o.keyed, o.revealed = true, true, o.fenced
	o.input = func(r request) any {
		if r.Write && r.Token > 0 {
			return line{"fenced-write", r.Key, r.Token}
		}
		return line{either(r, "acquire", "release"), r.Key, nil}
	}
	o.output = func(c *cell, r request) any {
		if o.fenced && r.Write && c.last() == r.value() {
			return jepsen.Encode(r.Token)
		}
		return jepsen.Encode(!r.Write || r.Token > 0)
	}
	return o
}

var (
	counterLines = simple(object{keyed: true}, "add", "read", func(c *cell) any {
		sum := 0
		for _, v := range c.values {
			sum += v
		}
		return sum
	})
	bankLines = lines(object{}, func(c *cell, r request) (line, any) {
		transfer := map[string]any{"from": "a", "to": "b", "amount": 1}
		balances := map[string]int{"a": opening - len(c.values), "b": opening + len(c.values)}
		return either(r, line{"transfer", nil, transfer}, line{f: "read"}), either[any](r, transfer, balances)
	})
	kafkaLines = lines(object{audited: true, revealed: true}, func(c *cell, r request) (line, any) {
		if r.Write {
			return line{"send", nil, list{list{"send", r.Key, r.value()}}}, list{list{"send", r.Key, list{len(c.values) - 1, r.value()}}}
		}
		if listsOffsets(r) {
			return line{"list-committed-offsets", nil, list{r.Key}}, map[string]int{}
		}
		messages := list{}
		for i, v := range c.values {
			messages = append(messages, list{i, v})
		}
		return line{"poll", nil, list{list{"poll", map[string]int{r.Key: 0}}}}, list{list{"poll", map[string]any{r.Key: messages}}}
	})
	monotonicLines = lines(object{revealed: true}, func(c *cell, r request) (line, any) {
		return either(r, line{"inc", nil, 0}, line{f: "read"}), map[string]int{"0": len(c.values)}
	})
	workLines = lines(object{audited: true}, func(c *cell, r request) (line, any) {
		return either(r, line{"submit", nil, text(r.value())}, line{f: "effects"}), either[any](r, true, texts(c.values))
	})
	commitLines = lines(object{audited: true}, func(c *cell, r request) (line, any) {
		decisions := map[string]string{}
		for _, id := range texts(c.values) {
			decisions[id] = "committed"
		}
		return either(r, line{"atomic", nil, text(r.value())}, line{"decisions", "p", nil}), either[any](r, "committed", decisions)
	})
)

// typed records the operations of an object with lines as a run records those of a guest.
func typed(o object) object {
	inner := o
	translate := func(asked jepsen.Call) any {
		input, err := jepsen.Input(asked)
		if err != nil {
			panic(err)
		}
		return input
	}
	o.input = func(r request) any { return translate(inner.input(r).(line).call()) }
	o.output = func(c *cell, r request) any {
		asked := r
		if o.isLock && r.Write && c.last() == r.value() { // it has only now got its token
			asked.Token = 0
		}
		call := inner.input(asked).(line).call()
		answer := jepsen.Event{Type: "ok", Call: jepsen.Call{F: call.F, Value: inner.output(c, r).(jepsen.JSON)}}
		_, output, err := jepsen.Output(call, translate(call), &answer)
		if err != nil {
			panic(err)
		}
		return output
	}
	return o
}

// fileOf spells a history of lines as JSON.
func fileOf(h []history.Op) (string, error) {
	type event struct {
		Process int    `json:"process"`
		Type    string `json:"type"`
		F       string `json:"f"`
		Key     any    `json:"key,omitempty"`
		Value   any    `json:"value"`
		Time    int64  `json:"time"`
		record  uint64
	}
	var all []event
	for _, o := range h {
		l := o.Input.(line)
		end := event{o.Process, "fail", l.f, l.key, l.value, int64(o.ReturnedAt), o.Returned}
		if o.Outcome == history.OK {
			end.Type, end.Value = "ok", json.RawMessage(o.Output.(jepsen.JSON))
		}
		all = append(all, event{o.Process, "invoke", l.f, l.key, l.value, int64(o.InvokedAt), o.Invoked}, end)
	}
	slices.SortFunc(all, func(a, b event) int { return cmp.Compare(a.record, b.record) })
	var file strings.Builder
	for _, e := range all {
		if err := json.NewEncoder(&file).Encode(e); err != nil {
			return "", err
		}
	}
	return file.String(), nil
}
