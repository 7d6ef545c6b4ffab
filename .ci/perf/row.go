package main

import (
	"fmt"
	"slices"
	"strings"
)

// section is a table that the command line can name.
type section struct {
	name, title string
	rows        []row
}

// row is one figure and what is asked of it.
type row struct {
	goal   goal
	unit   unit
	source source
	metric string
	what   string
}

// unit is the format of a figure.
type unit string

const (
	times unit = "%.2f×"
	nanos unit = "%.0f ns"
	size  unit = "%.0f B"
	count unit = "%.0f"
)

func (u unit) format(x float64) string { return fmt.Sprintf(string(u), x) }

// goal is an inclusive bound. The zero goal asks for nothing.
type goal struct {
	bound float64
	lower bool
}

func atMost(x float64) goal  { return goal{bound: x} }
func atLeast(x float64) goal { return goal{bound: x, lower: true} }

func (g goal) format(u unit) string {
	switch {
	case g == goal{}:
		return ""
	case g.lower:
		return "≥ " + u.format(g.bound)
	}
	return "≤ " + u.format(g.bound)
}

func (g goal) verdict(x float64) string {
	switch {
	case g == goal{}:
		return ""
	case g.lower && x >= g.bound, !g.lower && x <= g.bound:
		return "met"
	}
	return "missed"
}

// pick finds sections by name. No names mean all.
func pick(all []section, wanted []string) ([]section, error) {
	if len(wanted) == 0 {
		return all, nil
	}
	var picked []section
	for _, name := range wanted {
		i := slices.IndexFunc(all, func(s section) bool { return s.name == name })
		if i < 0 {
			return nil, fmt.Errorf("no section %q: choose from %s, after any flags", name, names(all))
		}
		picked = append(picked, all[i])
	}
	return picked, nil
}

func names(all []section) string {
	var list []string
	for _, s := range all {
		list = append(list, s.name)
	}
	return strings.Join(list, ", ")
}
