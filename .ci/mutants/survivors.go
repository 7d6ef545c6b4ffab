package main

import (
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
)

// The labels of a list of survivors.
const (
	harmless    = "harmless"
	harmful     = "harmful"
	unreachable = "unreachable" // by the test's adapter, so the mutant must be inactive and is not counted
)

// survivors gives the label of each listed mutant. The name "FUNCTION: *" stands for all inactive mutants of a function.
type survivors map[string]string

// readSurvivors reads groups of names, one name to a line. An indented line "LABEL: reason" ends each group.
func readSurvivors(path string) (survivors, error) {
	listed := survivors{}
	if path == "" {
		return listed, nil
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var group []string
	for i, line := range strings.Split(string(text), "\n") {
		trimmed := strings.TrimSpace(line)
		if trimmed == "" || trimmed[0] == '#' {
			continue
		}
		if line[0] == trimmed[0] {
			group = append(group, trimmed)
			continue
		}
		label, _, hasReason := strings.Cut(trimmed, ": ")
		if !hasReason || !slices.Contains([]string{harmless, harmful, unreachable}, label) {
			return nil, fmt.Errorf(`%s:%d: want "harmless: ", "harmful: " or "unreachable: " and a reason`, path, i+1)
		}
		for _, name := range group {
			listed[name] = label
		}
		group = nil
	}
	if len(group) > 0 {
		return nil, fmt.Errorf("%s: add an indented line with the reason after %s", path, group[0])
	}
	return listed, nil
}

// report prints the counts and what is wrong with the list. If the mutants are all, it also looks for outdated names.
func (s survivors) report(out io.Writer, test string, mutants []*mutant, all bool) (right bool) {
	const unexplained = "unexplained"
	counts := map[string]int{}
	unused := maps.Clone(s)
	for _, m := range mutants {
		kind, key := m.outcome.Kind, m.name
		if function, _, _ := strings.Cut(key, ": "); s[key] == "" && kind == inactive {
			key = function + ": *"
		}
		switch {
		case kind == killed || kind == named:
			counts[kind]++
		case s[key] == "" || s[key] == unreachable && kind != inactive:
			counts[unexplained]++
			fmt.Fprintf(out, "unexplained survivor (%s) at %s: %s\n", kind, m.place, m.name)
		default:
			counts[s[key]]++
			delete(unused, key)
		}
	}
	if !all {
		clear(unused)
	}
	for _, name := range slices.Sorted(maps.Keys(unused)) {
		fmt.Fprintf(out, "listed as %s, but there is no such survivor: %s\n", s[name], name)
	}
	fmt.Fprintf(out, "%s: %d mutants: %d killed, %d named, %d harmless, %d harmful and %d unexplained survivors; %d more are unreachable\n",
		test, len(mutants)-counts[unreachable], counts[killed], counts[named], counts[harmless], counts[harmful], counts[unexplained], counts[unreachable])
	return counts[unexplained] == 0 && counts[harmful] == 0 && len(unused) == 0
}
