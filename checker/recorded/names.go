package recorded

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/checker/levels"
	"distsim/checker/service"
	"distsim/checker/txn"
	"distsim/internal/jepsen"
	"distsim/internal/text/spelling"
)

// A Choice is what the name of a checker stands for.
type Choice struct {
	Model   *Model
	Level   string // of consistency or isolation; "" is linearizable, or strict serializable
	Initial string // see Options
}

// A guarantee is a checker of package service under its name.
type guarantee struct {
	name     string
	fs       []string
	argument string // an example of what must follow the name; "" if nothing may
	timed    bool   // it reads the times of operations
	make     func(argument string) (judgeFunc, error)
}

// guarantees and [Models] are the table of names.
func guarantees() []guarantee {
	var (
		work    = []string{jepsen.Submit, jepsen.Effects}
		commits = []string{jepsen.Atomic, jepsen.Decisions}
		locks   = []string{jepsen.Acquire, jepsen.Renew, jepsen.Release}
		fenced  = []string{jepsen.Acquire, jepsen.Renew, jepsen.Release, jepsen.FencedWrite, jepsen.AcceptedTokens}
		ids     = []string{jepsen.NextID}
	)
	return []guarantee{
		{name: "exactly-once", fs: work, make: fixed(service.ExactlyOnce)},
		{name: "at-least-once", fs: work, make: fixed(service.AtLeastOnce)},
		{name: "at-most-once", fs: work, make: fixed(service.AtMostOnce)},
		{name: "atomic-commit", fs: commits, make: fixed(service.AtomicCommit)},
		{name: "saga", fs: commits, make: fixed(service.Saga)},
		{name: "fencing", fs: fenced, make: fixed(service.Fencing)},
		{name: "leases", fs: fenced, make: fixed(service.Leases)},
		{name: "exclusive-for", fs: locks, argument: "2s", timed: true, make: withDuration(service.ExclusiveFor, 1, "the length of a lease")},
		{name: "one-holder", fs: locks, argument: "100ms", timed: true, make: withDuration(service.OneHolder, 0, "the time that a deposed holder may go on")},
		{name: "unique-ids", fs: ids, make: fixed(service.UniqueIDs)},
		{name: "increasing-ids", fs: ids, make: fixed(service.IncreasingIDs)},
		{name: "increasing-ids-per-client", fs: ids, make: fixed(service.IncreasingIDsPerClient)},
		{name: "time-based-ids", fs: ids, argument: "41-10-12", make: withLayout},
	}
}

func fixed(judge judgeFunc) func(string) (judgeFunc, error) {
	return func(string) (judgeFunc, error) { return judge, nil }
}

func withDuration(judge func(time.Duration) judgeFunc, least time.Duration, meaning string) func(string) (judgeFunc, error) {
	return func(argument string) (judgeFunc, error) {
		d, err := time.ParseDuration(argument)
		if err != nil || d < least {
			return nil, errors.New(meaning)
		}
		return judge(d), nil
	}
}

func withLayout(argument string) (judgeFunc, error) {
	var bits []int
	for width := range strings.SplitSeq(argument, "-") {
		n, err := strconv.ParseUint(width, 10, 6)
		if err != nil {
			n = 65
		}
		bits = append(bits, int(n))
	}
	if len(bits) != 3 || bits[0] == 0 || bits[0]+bits[1]+bits[2] > 64 {
		return nil, errors.New("the bits of the time, the worker id and the sequence number, at most 64 in all")
	}
	return service.TimeBasedIDs(service.Layout{
		Time:   service.Bits{Shift: bits[1] + bits[2], Width: bits[0]},
		Worker: service.Bits{Shift: bits[2], Width: bits[1]},
	}), nil
}

// Choose looks a checker up by its name, which is that of a model or of a guarantee of a service:
//
//	kv, exactly-once           as it is
//	list-append:serializable   with a level, for kv, list-append and rw-register
//	register:0                 with the initial value, for register and multi-register, or the total of a bank
//	exclusive-for:2s           with the argument that some guarantees need
//	leases+one-holder:100ms    several guarantees
//
// The error for another name lists all, and suggests the nearest.
func Choose(name string) (Choice, error) {
	base, argument, _ := strings.Cut(name, ":")
	if m := modelNamed(base); m != nil {
		return m.with(strings.TrimSpace(argument))
	}
	var all combination
	for part := range strings.SplitSeq(name, "+") {
		if err := all.add(part); err != nil {
			return Choice{}, err
		}
	}
	return Choice{Model: all.model(name)}, nil
}

func folded(name string) string { return strings.ToLower(strings.TrimSpace(name)) }

// modelNamed also knows Jepsen's cas-register.
func modelNamed(name string) *Model {
	for _, m := range Models() {
		if m.Name == strings.TrimPrefix(folded(name), "cas-") {
			return m
		}
	}
	return nil
}

// with reads what follows the name of a model.
func (m *Model) with(argument string) (Choice, error) {
	c := Choice{Model: m}
	switch {
	case argument == "":
	case m == Register || m == MultiRegister:
		c.Initial = argument
	case m == Bank:
		if _, err := strconv.ParseInt(argument, 10, 64); err != nil {
			return c, fmt.Errorf("%s is not the total of a bank; want an integer, as in bank:1000", brief(argument))
		}
		c.Initial = argument
	case m == KV:
		l, ok := levels.Parse(folded(argument))
		c.Level = l.String()
		if !ok {
			return c, unknown("level of kv", argument, spell(levels.All()))
		}
	case m == ListAppend || m == RWRegister:
		l, ok := txn.ParseLevel(folded(argument))
		c.Level = l.String()
		if !ok {
			return c, unknown("isolation level", argument, spell(txn.Levels()))
		}
	default:
		return c, noArgument(m.Name)
	}
	return c, nil
}

func noArgument(name string) error {
	return fmt.Errorf("the checker %s takes no argument; leave out the colon and what follows it", name)
}

func spell[T fmt.Stringer](all []T) (names []string) {
	for _, x := range all {
		names = append(names, x.String())
	}
	return names
}

func unknown(kind, name string, known []string) error {
	return fmt.Errorf("there is no %s %q%s; want one of %s", kind, brief(name), suggestion(name, known), strings.Join(known, ", "))
}

// suggestion is a clause with the nearest name, or "".
func suggestion(name string, known []string) string {
	if meant := spelling.Nearest(folded(name), known, max(1, len(name)/3)); meant != "" {
		return " (did you mean " + meant + "?)"
	}
	return ""
}

// add enters a guarantee by its name and argument.
func (all *combination) add(part string) error {
	name, argument, _ := strings.Cut(folded(part), ":")
	table := guarantees()
	i := slices.IndexFunc(table, func(g guarantee) bool { return g.name == name })
	switch {
	case i < 0 && modelNamed(name) != nil:
		return fmt.Errorf("%s cannot be combined with +, which is for the checkers of services; run a test for each", name)
	case i < 0:
		return unknown("checker", name, checkerNames())
	case argument != "" && table[i].argument == "":
		return noArgument(name)
	}
	g := table[i]
	judge, err := g.make(strings.TrimSpace(argument))
	if err != nil {
		return fmt.Errorf("the checker %s needs %v, as in %[1]s:%[3]s, but has %[4]s", name, err, g.argument, cmp.Or(brief(argument), "none"))
	}
	all.judges, all.timed = append(all.judges, judge), all.timed || g.timed
	for _, f := range g.fs {
		if !slices.Contains(all.fs, f) {
			all.fs = append(all.fs, f)
		}
	}
	return nil
}

func checkerNames() (names []string) {
	for _, m := range Models() {
		names = append(names, m.Name)
	}
	for _, g := range guarantees() {
		names = append(names, g.name)
	}
	return names
}

// guaranteesOf are the names of those that have an operation.
func guaranteesOf(f string) (names []string) {
	for _, g := range guarantees() {
		if slices.Contains(g.fs, f) {
			names = append(names, strings.TrimSuffix(g.name+":"+g.argument, ":"))
		}
	}
	return names
}
