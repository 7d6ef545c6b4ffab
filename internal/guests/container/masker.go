package container

import (
	"cmp"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/lazyregexp"
)

// Each message of a run is searched for each secret, so these bound how many one value has.
const (
	mostLines    = 100
	mostElements = 1000
)

const (
	shortest        = 6  // a shorter text occurs by chance, so it is masked only as a whole value and a whole word
	shortestElement = 4  // of a list with commas, which counts as a whole value
	shortestPath    = 8  // of an address
	shortestNumber  = 10 // that is masked
)

var (
	// plain matches a number, a boolean, or mere punctuation.
	plain = lazyregexp.New(`^([-+]?\d+(\.\d+)?|(?i:true|false|yes|no|on|off)|[[:punct:]\s]{0,5})$`)

	// These find the parts of a value that a program may print alone: the credential and the path of an address, and the values
	// in a connection string, a header, a command line, JSON, YAML or a file of variables.
	userPart    = lazyregexp.New(`://(?:[^/:@\s]*:)?([^/\s]+)@|:([^\s/]+)@\w+\(`)
	pathPart    = lazyregexp.New(`://[^/\s]+/([^\s?#]+)`)
	settingPart = lazyregexp.New(`[=:][ \t]*(?:"([^"\n]*)"|'([^'\n]*)'|([^\s;&,"'/{][^\s;&,"'}]*))|[ \t]([^\s=:"']+)`)

	// These find the elements of a list. The second group marks the key of an object, which is none.
	quotedElement = lazyregexp.New(`("(?:\\.|[^"\\])*"|'[^']*')(\s*:)?`)
	bareElement   = lazyregexp.New(`([^\s,;|"'\[\]{}]+)(["']\s*:)?`)

	// colonList matches a list like PATH, or a user with a password. A host with a port is none.
	colonList = lazyregexp.New(`^([^:/=]+:)+(\d{6}|\d*[^:/\d])[^:]*$`)
)

// A Masker collects secrets, with their parts and their usual encodings. Its zero value is ready for use.
type Masker struct {
	Public string // a text in lower case whose words are no secrets

	all   Secrets
	forms map[string]bool
	lists []list // whose elements are yet to be added
}

// A list is a value that may have elements.
type list struct{ name, value string }

// OfEnvironment returns the secrets of some variables, each as NAME=VALUE. PATH has none, and errors need its folders.
func OfEnvironment(variables []string) Secrets {
	var m Masker
	for _, entry := range variables {
		if name, value, _ := strings.Cut(entry, "="); name != "PATH" {
			m.Add(name, value)
		}
	}
	return m.Secrets()
}

// Secrets returns all that were added. Elements come last, so that one which is also a whole value has the name of that.
func (m *Masker) Secrets() Secrets {
	whole := len(m.all)
	for _, x := range m.lists {
		m.addElements(x.name, x.value)
	}
	m.lists = nil
	for i := range m.all[whole:] {
		m.all[whole+i].IsElement = true
	}
	slices.SortStableFunc(m.all, func(a, b Secret) int { return cmp.Compare(len(b.Value), len(a.Value)) })
	return m.all
}

// Add takes a value, and each part of it that a program may use alone.
func (m *Masker) Add(name, value string) {
	m.addLines(name, value)
	for _, match := range slices.Concat(userPart.FindAllStringSubmatch(value, mostLines), settingPart.FindAllStringSubmatch(value, mostLines)) {
		if part := strings.Join(match[1:], ""); len(part) >= shortest {
			m.addLines(name, part)
			m.lists = append(m.lists, list{name, part})
		}
	}
	for _, match := range pathPart.FindAllStringSubmatch(value, mostLines) { // as of a webhook
		for _, part := range []string{match[1], path.Base(match[1])} {
			if len(part) >= shortestPath {
				m.addLines(name, part)
			}
		}
	}
	m.lists = append(m.lists, list{name, value})
}

func linesOf(value string) []string {
	lines := strings.Split(strings.TrimSpace(value), "\n")
	return lines[:min(len(lines), mostLines)]
}

// addElements takes those of a value that may be a list.
func (m *Masker) addElements(name, value string) {
	var all []string
	lines := linesOf(value)
	for _, line := range lines {
		all = slices.Concat(all, betweenCommas(line), betweenQuotes(line))
	}
	if len(lines) == 1 { // in a file, the first word of a line is the name of a setting
		all = append(all, wordsOf(lines[0])...)
	}
	slices.Sort(all)
	all = slices.Compact(all)
	for _, element := range all[:min(len(all), mostElements)] {
		m.addLines(name, element)
	}
}

func betweenCommas(line string) (elements []string) {
	for piece := range strings.SplitSeq(line, ",") {
		element := strings.Trim(piece, " \t\r\"'[]")
		if piece != line && len(element) >= shortestElement && !strings.ContainsAny(element, `"'`) {
			elements = append(elements, element)
		}
	}
	return elements
}

func betweenQuotes(line string) (elements []string) {
	for _, match := range quotedElement.FindAllStringSubmatch(line, mostElements) {
		element, err := strconv.Unquote(strings.ReplaceAll(match[1], `\/`, "/"))
		if err != nil {
			element = match[1][1 : len(match[1])-1]
		}
		if match[2] == "" && len(element) >= shortest {
			elements = append(elements, element)
		}
	}
	return elements
}

func wordsOf(line string) (elements []string) {
	for _, match := range bareElement.FindAllStringSubmatch(line, mostElements) {
		if word := match[1]; match[2] == "" && !strings.HasSuffix(word, ":") {
			elements = append(elements, word)
			if colonList.MatchString(word) {
				elements = append(elements, strings.Split(word, ":")...)
			}
		}
	}
	return slices.DeleteFunc(elements, func(element string) bool { return len(element) < shortest })
}

func (m *Masker) addLines(name, value string) {
	for _, line := range linesOf(value) {
		m.addLine(name, strings.TrimSpace(line))
	}
}

// addLine takes a text, also in its usual encodings.
func (m *Masker) addLine(name, line string) {
	if m.isOrdinary(line) {
		return
	}
	if len(line) < shortest {
		m.addOnce(Secret{Name: name, Value: []byte(line), IsWord: true})
	}
	decoded, _ := url.PathUnescape(line)
	forms := slices.Concat([]string{line, inJSON(line), url.QueryEscape(line), decoded, strings.ReplaceAll(line, "'", `'\''`)}, encodings(line))
	if decoded != line && !m.isOrdinary(decoded) {
		forms = append(forms, encodings(decoded)...)
	}
	for _, form := range forms {
		if len(form) >= shortest && !m.isOrdinary(form) {
			m.addOnce(Secret{Name: name, Value: []byte(form)})
		}
	}
}

func (m *Masker) addOnce(s Secret) {
	if m.forms == nil {
		m.forms = map[string]bool{}
	}
	if !m.forms[string(s.Value)] {
		m.forms[string(s.Value)] = true
		m.all = append(m.all, s)
	}
}

// isOrdinary reports whether a text is plain, or a public word. Masking a password such as "postgres" would garble
// every log, and give it away.
func (m *Masker) isOrdinary(text string) bool {
	return len(text) < shortestNumber && plain.MatchString(text) || HasWord(m.Public, strings.ToLower(text))
}
