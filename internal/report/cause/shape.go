package cause

import (
	"slices"
	"strconv"
	"strings"

	"distsim/internal/lazyregexp"
)

const (
	gap          = "…" // stands for what differs between runs
	quoted       = `"(?:[^"\\]|\\.)*"`
	longestShape = 120 // characters
)

var (
	calls  = lazyregexp.New(`\w\(`)                                       // get(k1)
	titles = lazyregexp.New(`^[\pL -]+:`)                                 // stale read:
	values = lazyregexp.New(quoted + `|[^\s,;:()\[\]]*\d[^\s,;:()\[\]]*`) // "c4#38", n3, 1.2s
	series = lazyregexp.New(`…(?:(?:, | and )…)+`)                        // n1, n2 and n5
)

// Likeness is a detail without names, numbers and values. Where it tells of calls, they differ too, and
// its title says enough.
func Likeness(detail string) string {
	if title := titles.FindString(detail); title != "" && calls.MatchString(detail) {
		return title + " " + gap
	}
	detail = values.ReplaceAllString(strings.Join(strings.Fields(detail), " "), gap)
	return series.ReplaceAllString(detail, gap)
}

var (
	literals  = lazyregexp.New(quoted + `|\B'[^'\s]*'\B`)
	lists     = lazyregexp.New(`\[[^\[\]]*\]|&?\{[^{}]*\}`)
	arguments = lazyregexp.New(`(\w)\([^()]*\)`)
	folders   = lazyregexp.New(`(^|[\s(=])(?:[A-Z]:)?(?:[/\\][^\s/\\:]+)+[/\\]`)
	numbered  = lazyregexp.New(`[^\s,;:()=]*\d[^\s,;:()=]*`)
	gaps      = lazyregexp.New(`…(?:(?:[\s,:/=-]| and |->)*…)+`)
	words     = lazyregexp.New(`[\pL\d_-]+`)
)

// shape is the first line of a text without what differs between seeds and machines: quoted values, lists,
// arguments, folders, words with digits, and the varying words.
func shape(text string, varying []string) string {
	text, _, _ = strings.Cut(strings.TrimSpace(text), "\n")
	text = literals.ReplaceAllString(text, gap)
	for lists.MatchString(text) { // from the inside
		text = lists.ReplaceAllString(text, gap)
	}
	text = arguments.ReplaceAllString(text, "$1("+gap+")")
	text = folders.ReplaceAllString(text, "$1"+gap+"/")
	text = numbered.ReplaceAllString(text, gap)
	text = words.ReplaceAllStringFunc(text, func(word string) string {
		if slices.Contains(varying, word) {
			return gap
		}
		return word
	})
	text = gaps.ReplaceAllString(strings.Join(strings.Fields(text), " "), gap)
	if letters := []rune(text); len(letters) > longestShape {
		return strings.TrimRight(string(letters[:longestShape]), " "+gap) + gap
	}
	return text
}

var (
	messages = lazyregexp.New(`\b(?:msg|message|err|error)"?[=:] ?(` + quoted + `)`)

	// What loggers put before the message: a time, a process, a place in the source, a level in brackets.
	logPrefix = lazyregexp.New(`^(?:(?:\S*\d\S*|\[[^\]]*\]|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|Mon|Tue|Wed|Thu|Fri|Sat|Sun|UTC|[#*-])\s+)+`)
)

// logShape is the shape of a line of a log. Of a structured line it takes the message and the error.
func logShape(line string, varying []string) string {
	var parts []string
	if strings.HasPrefix(line, "{") || strings.Contains(line, "msg=") {
		for _, m := range messages.FindAllStringSubmatch(line, -1) {
			if text, err := strconv.Unquote(m[1]); err == nil {
				parts = append(parts, text)
			}
		}
	}
	if parts != nil {
		return shape(strings.Join(parts, ": "), varying)
	}
	line = logPrefix.ReplaceAllString(line, "")
	return shape(messages.ReplaceAllStringFunc(line, unquoteField), varying)
}

// unquoteField keeps the text of err="…", which is no mere value.
func unquoteField(field string) string {
	return strings.Replace(strings.TrimSuffix(field, `"`), `"`, "", 1)
}
