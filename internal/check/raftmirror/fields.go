package raftmirror

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/guests/observed"
	"distsim/internal/kernel/role"
	"distsim/internal/text/spelling"
)

// fieldNames are those that the invariants read.
var fieldNames = []string{"role", "term", "vote", "commit", "log", "last", "lastTerm", "snapshot", "snapshotTerm", "readLease"}

// Fields are the names that a test has given to the state of its servers.
type Fields []string

func (f Fields) has(name string) bool { return slices.Contains(f, name) }
func (f Fields) hasLog() bool         { return f.has("log") || f.has("last") }

// Check returns an error if a field lacks another, or if its name is nearly one that the invariants read.
func (f Fields) Check() error {
	for _, name := range f {
		meant := spelling.Nearest(name, fieldNames, 1)
		if meant != "" && !f.has(meant) && !slices.Contains(fieldNames, name) {
			return fmt.Errorf("the state has the field %q; did you mean %q? Raft's invariants read %s", name, meant, strings.Join(fieldNames, ", "))
		}
	}
	for _, pair := range [][2]string{{"last", "lastTerm"}, {"snapshot", "snapshotTerm"}} {
		if f.has(pair[0]) != f.has(pair[1]) {
			return fmt.Errorf("the state has only one of the fields %q and %q; name both", pair[0], pair[1])
		}
	}
	return nil
}

// The invariants, by the fields that they need beside role and term.
var (
	needLog      = []string{"leader-append-only"}
	needEachTerm = []string{"log-matching"}
	needCommit   = []string{"leader-completeness", "state-machine-safety", "applied-commit-last", "commit-on-disk", "commits-own-term"}
)

// unchecked lists the invariants for which fields are missing, and says so in lines for the summary of a test.
func (f Fields) unchecked() (names, lines []string) {
	lacks := func(field string, rules ...string) {
		names = append(names, rules...)
		lines = append(lines, fmt.Sprintf("%s, since the servers' state has no field %q", strings.Join(rules, ", "), field))
	}
	if !f.hasLog() {
		lacks("log", slices.Concat([]string{"lost votes"}, needLog, needEachTerm, needCommit)...)
		return names, lines
	}
	if !f.has("vote") {
		lacks("vote", "lost votes")
	}
	if !f.has("log") {
		lacks("log", needEachTerm...)
	}
	if !f.has("commit") {
		lacks("commit", needCommit...)
	}
	return names, lines
}

// A sample is a state with the meaning of its fields. What the test has not named is zero.
type sample struct {
	role           role.Kind
	term, commit   uint64
	vote           string // as the program names a server
	snapshot, last logEntry
	hasLease       bool     // the server would read locally
	terms          []uint64 // of the entries after the snapshot
}

// parse keeps a first entry of term 0 only if that term has entries.
func parse(state *observed.State, usesTermZero bool) (sample, error) {
	p := parser{usesTermZero: usesTermZero}
	number := func(name string) uint64 { return p.number(name, state.Fields[name]) }
	s := sample{
		role:     role.Of(state.Role()),
		term:     number("term"),
		commit:   number("commit"),
		vote:     observed.Text(state.Fields["vote"]),
		snapshot: logEntry{index: number("snapshot")},
		last:     logEntry{index: number("last")},
		terms:    p.terms(state.Fields["log"]),
	}
	s.hasLease = p.isPositive("readLease", state.Fields["readLease"])
	if s.snapshot.index > 0 {
		s.snapshot.term = number("snapshotTerm")
	}
	if s.last.index > 0 {
		s.last.term = number("lastTerm")
	}
	return s, p.err
}

// A parser keeps its latest error.
type parser struct {
	usesTermZero bool
	err          error
}

func (p *parser) number(name string, value any) uint64 {
	text, _ := value.(json.Number)
	n, err := text.Int64()
	switch {
	case value == nil:
	case err != nil:
		p.err = fmt.Errorf("the field %q has %s, which is no integer", name, observed.Text(value))
	case n == -1 && name == "commit": // none, where indexes count from 0
		return 0
	case n < 0:
		p.err = fmt.Errorf("the field %q has %d, which is negative; add 1 to it, and to the fields that it is compared with", name, n)
	}
	return uint64(n)
}

// isPositive is false for a missing value.
func (p *parser) isPositive(name string, value any) bool {
	text, _ := value.(json.Number)
	n, err := text.Float64()
	if value != nil && err != nil {
		p.err = fmt.Errorf("the field %q has %s, which is no number; give it the time that is left", name, observed.Text(value))
	}
	return n > 0
}

// terms leaves out a placeholder at the beginning of a log.
func (p *parser) terms(log any) (terms []uint64) {
	entries, ok := log.([]any)
	if !ok && log != nil {
		p.err = errors.New(`the field "log" is no list; name the slice of entries, or "last" and "lastTerm" instead`)
	}
	if len(entries) > 0 && isPlaceholder(entries[0]) && !(p.usesTermZero && observed.Text(entries[0]) == "0") {
		entries = entries[1:]
	}
	terms = make([]uint64, len(entries))
	for i, entry := range entries {
		if _, isNumber := entry.(json.Number); isNumber && i > 0 && entry == entries[i-1] {
			terms[i] = terms[i-1]
		} else {
			terms[i] = p.number("log", entry)
		}
	}
	return terms
}

func isPlaceholder(term any) bool {
	return slices.Contains([]string{"0", "-1", "-"}, observed.Text(term))
}

// A Placeholder remembers whether the logs of a group have begun with one.
type Placeholder struct{ seen bool }

// MayStay reports whether a log's first entry can be either a real one or the last of its snapshot.
func (p *Placeholder) MayStay(state *observed.State) bool {
	log, _ := state.Fields["log"].([]any)
	if len(log) == 0 {
		return false
	}
	if isPlaceholder(log[0]) {
		p.seen = true
		return false
	}
	return p.seen && observed.Text(log[0]) == observed.Text(state.Fields["snapshotTerm"])
}
