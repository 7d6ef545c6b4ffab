package lesson

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"distsim/internal/lazyregexp"
)

const factKeys = `(?i:minutes|scenario|teaches|seed|about|set|mode)`

var (
	knownFact  = lazyregexp.New(`^` + factKeys + ` *(:|·|$)`)
	changeFact = lazyregexp.New(`^ *(?i:change) *: *(.*)`)
	anyFact    = lazyregexp.New(`^\w+ *:`)

	// Separators other than · may be part of a value, so they count only before a key.
	nextFact      = lazyregexp.New(`(?:[,;|•]| [-–—]+ ) *(\w+ *:)`)
	nextKnownFact = lazyregexp.New(`(?:[,;|•]| [-–—]+ ) *(` + factKeys + ` *:)`)
	nextScenario  = lazyregexp.New(`(?i)\bscenario *:`)
)

// isFacts tells facts from a quotation. Where facts are expected, an unknown key is a mistake in them.
func isFacts(line string, expected bool) bool {
	return knownFact.MatchString(line) || expected && anyFact.MatchString(line)
}

// facts reads minutes: 8, scenario: split-brain, seed: 1.
func (p *parser) facts(line string, at int) error {
	for rest := range strings.SplitSeq(line, "·") {
		if m := changeFact.FindStringSubmatch(rest); m != nil { // a request has commas and colons of its own
			p.lesson.changes = append(p.lesson.changes, change{m[1], at})
			continue
		}
		if teaches(rest) && !nextScenario.MatchString(rest) { // free text, to the end
			p.lesson.Teaches = strings.TrimSpace(rest[strings.Index(rest, ":")+1:])
			continue
		}
		for rest != "" {
			var fact string
			fact, rest = cutFact(rest)
			if err := p.lesson.fact(fact, at); err != nil {
				return err
			}
		}
	}
	return nil
}

func teaches(fact string) bool {
	key, _, ok := strings.Cut(fact, ":")
	return ok && strings.EqualFold(strings.TrimSpace(key), "teaches")
}

func cutFact(line string) (fact, rest string) {
	next := nextFact
	if teaches(line) {
		next = nextKnownFact
	}
	if at := next.FindStringSubmatchIndex(line); at != nil {
		return line[:at[0]], line[at[2]:]
	}
	return strings.TrimRight(line, " ,;|"), ""
}

func (l *Lesson) fact(fact string, at int) (err error) {
	key, value, _ := strings.Cut(fact, ":")
	key, value = strings.TrimSpace(key), strings.TrimSpace(value)
	switch strings.ToLower(key) {
	case "minutes":
		l.Minutes, err = strconv.Atoi(value)
	case "scenario":
		l.Scenario, l.line = value, at
	case "teaches":
		l.Teaches = value
	case "seed":
		l.Seed, err = strconv.ParseUint(value, 10, 64)
	case "about":
		l.About = value
	case "set":
		if !strings.Contains(value, "=") {
			return fmt.Errorf("set: want NAME=VALUE, not %q", value)
		}
		l.Set = append(l.Set, value)
	case "change":
		return errors.New("change: put this setting on a line of its own, which begins with >")
	case "mode":
		if l.Mode = Mode(strings.ToLower(value)); l.Mode != Pretest && l.Mode != Posttest {
			return fmt.Errorf("mode: want %s or %s, not %q", Pretest, Posttest, value)
		}
	default:
		return fmt.Errorf("%q is not a known key; use minutes, scenario, seed, set, change, about, mode or teaches", key)
	}
	if err != nil {
		return fmt.Errorf("%s: %q is not a number; separate settings with commas", key, value)
	}
	return nil
}
