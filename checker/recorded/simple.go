package recorded

import (
	"fmt"
	"strconv"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/sim/history"
)

// mutex is a lock without leases, or one for each key.
var mutex = &Model{
	Name:    "mutex",
	Shows:   "acquire, release",
	fs:      []string{"acquire", "release"},
	prepare: prepareMutex,
	translate: func(_ *History, c *call, o *history.Op) error {
		if o.Input, o.Output = spec.Acquire, (spec.Done{}); c.f == "release" {
			o.Input = spec.Release
		}
		if c.outcome == history.OK && c.response == "false" { // the mutex was taken, or not the client's
			o.Outcome = history.Failed
		}
		return nil
	},
	judge: func(h *History, budget checker.Budget) ([]checker.Result, error) {
		if h.locks == nil {
			return checker.Linearizable(h.Ops, spec.Mutex(), budget)
		}
		keys := map[string][]history.Op{}
		for _, o := range h.Ops {
			keys[h.locks[o.ID]] = append(keys[h.locks[o.ID]], o)
		}
		return judgeKeys(keys, spec.Mutex(), budget)
	},
}

func prepareMutex(h *History, calls *pile, _ Format) error {
	// Earlier versions of Write spelled a lease as acquire "l1,5s", answered by "granted" or "busy".
	if c := calls.find(func(c *call) bool {
		return c.outcome == history.OK && c.request.kind() == kindString && c.response.kind() == kindString && c.response != c.request && !acknowledges(c.response)
	}); c != nil {
		return c.errorf("%s %s returns %s, unlike a mutex: %v", c.f, brief(c.request), brief(c.response), noModel("locks with leases"))
	}
	if !calls.has(func(c *call) bool { _, value, _ := c.request.pair(); return c.key != absent || value == null }) {
		return nil
	}
	h.locks = map[history.ID]string{}
	for c := range calls.all {
		if err := splitKey(c); err != nil {
			return err
		}
		h.locks[c.id] = string(c.key)
	}
	return nil
}

// request is an operation whose answer alone matters.
type request string

func (r request) String() string { return string(r) }

// IDs are values that must differ.
var IDs = &Model{
	Name:    "ids",
	Shows:   "generate",
	fs:      []string{"generate"},
	prepare: func(_ *History, calls *pile, _ Format) error { return oneObject(calls, "ids") },
	translate: func(_ *History, c *call, o *history.Op) error {
		if c.outcome == history.OK && c.response.isNil() {
			return c.errorf("the response in line %d has no id as its value", c.endLine)
		}
		o.Input, o.Output = request("generate()"), c.response
		return nil
	},
	judge: func(h *History, _ checker.Budget) ([]checker.Result, error) {
		return []checker.Result{judgeIDs(h.Ops)}, nil
	},
}

func judgeIDs(h []history.Op) checker.Result {
	r := checker.Result{Property: "unique", Verdict: checker.Holds}
	first := map[Value]int{}
	for i := range h {
		if h[i].Outcome != history.OK {
			continue
		}
		r.Checked++
		id := h[i].Output.(Value)
		if before, again := first[id]; again {
			r.Verdict, r.Anomaly, r.Ops = checker.Violated, "duplicate id", []history.Op{h[i], h[before]}
			r.Evidence.Anomaly = r.Anomaly
			r.Detail = fmt.Sprintf("duplicate id: %v was given to %v and to %v", id, h[before].ID, h[i].ID)
			return r
		}
		first[id] = i
	}
	r.Detail = fmt.Sprintf("the %d ids are unique", r.Checked)
	if r.Checked == 1 {
		r.Detail = "there is only one id"
	}
	return r
}

// balances are what a read of all accounts saw.
type balances struct {
	total     int64
	overdrawn Value // an account with a negative balance, if there is one
	text      Value
}

func (b balances) String() string { return string(b.text) }

// Bank is accounts among which money moves. Every read of all of them must find the same total, and
// no negative balance.
var Bank = &Model{
	Name:  "bank",
	Shows: "transfer, read {0 10, 1 20}",
	fs:    []string{"transfer", "read"},
	prepare: func(h *History, calls *pile, _ Format) error {
		if _, err := strconv.ParseInt(h.opt.Initial, 10, 64); err != nil && h.opt.hasInitial() {
			return fmt.Errorf("--initial %s: the total of a bank is an integer, such as 1000", brief(h.opt.Initial))
		}
		return oneObject(calls, "bank")
	},
	translate: translateBank,
	judge: func(h *History, _ checker.Budget) ([]checker.Result, error) {
		return []checker.Result{judgeBank(h.Ops, &h.opt)}, nil
	},
}

func translateBank(h *History, c *call, o *history.Op) error {
	if c.f == "transfer" {
		o.Input = request("transfer(" + c.request.orNil() + ")")
		return nil
	}
	o.Input = request("read()")
	if h.ignoreNil(c, o); o.Outcome != history.OK {
		return nil
	}
	b, entries, ok := balances{text: c.response}, c.response.items(), c.response.kind() == kindMap
	for i := 1; i < len(entries); i += 2 {
		amount, err := strconv.ParseInt(string(entries[i]), 10, 64)
		ok, b.total = ok && err == nil, b.total+amount
		if amount < 0 && b.overdrawn == absent {
			b.overdrawn = entries[i-1]
		}
	}
	if !ok {
		return c.errorf("a read wants the balance of each account, such as {0 10, 1 20}, but line %d has %s", c.endLine, brief(c.response.orNil()))
	}
	o.Output = b
	return nil
}

func judgeBank(h []history.Op, opt *Options) checker.Result {
	r := checker.Result{Property: "money-conserved", Verdict: checker.Holds}
	total, err := strconv.ParseInt(opt.Initial, 10, 64)
	for i := range h {
		seen, ok := h[i].Output.(balances)
		if !ok {
			continue
		}
		if r.Checked == 0 && err != nil {
			total = seen.total
		}
		if r.Anomaly, r.Detail = seen.anomaly(total, opt); r.Anomaly != "" {
			r.Verdict, r.Ops = checker.Violated, []history.Op{h[i]}
			r.Detail = fmt.Sprintf("%s: %v saw %v, %s", r.Anomaly, h[i].ID, seen, r.Detail)
			r.Evidence.Anomaly = r.Anomaly
			return r
		}
		r.Checked++
	}
	switch r.Detail = fmt.Sprintf("all %d reads found the same total", r.Checked); {
	case r.Checked == 0:
		r.Verdict, r.Detail = checker.Unknown, "no read of the balances succeeded, so the history is inconclusive"
	case r.Checked == 1 && err != nil:
		r.Detail = fmt.Sprintf("the only read found a total of %d; give the expected total with --initial", total)
	case r.Checked == 1:
		r.Detail = fmt.Sprintf("the only read found the total of %d", total)
	}
	return r
}

func (b balances) anomaly(total int64, opt *Options) (name, why string) {
	switch {
	case b.total != total:
		return "wrong total", fmt.Sprintf("which is %d in all instead of %d", b.total, total)
	case b.overdrawn != absent && !opt.NegativeBalances:
		return "negative balance", fmt.Sprintf("in which account %s is overdrawn; --negative-balances allows that", b.overdrawn)
	}
	return "", ""
}
