package project

import (
	"bytes"
	"cmp"
	"maps"
	"net/url"
	"path"
	"slices"
	"strings"

	"distsim/internal/guests/container"
	"distsim/internal/lazyregexp"
)

const (
	mostSecretLines = 100 // of one value, since each message of a run is searched for each
	shortest        = 6   // a shorter text occurs by chance, so it is masked only as a whole value and a whole word
	shortestUnused  = 8   // of the values in .env that the files do not use, in which two machines may differ
	shortestNumber  = 10  // that is masked
)

var (
	// plain matches a number, a boolean, or mere punctuation.
	plain = lazyregexp.New(`^([-+]?\d+(\.\d+)?|(?i:true|false|yes|no|on|off)|[[:punct:]\s]{0,5})$`)

	// These find the parts of a value that a program may print alone: the credential and the path of an address, and the values
	// in a connection string, a header, a command line, JSON, YAML or a file of variables.
	userPart    = lazyregexp.New(`://(?:[^/:@\s]*:)?([^/\s]+)@|:([^\s/]+)@\w+\(`)
	pathPart    = lazyregexp.New(`://[^/\s]+/([^\s?#]+)`)
	settingPart = lazyregexp.New(`[=:][ \t]*(?:"([^"\n]*)"|'([^'\n]*)'|([^\s;&,"'/{][^\s;&,"'}]*))|[ \t]([^\s=:"']+)`)
)

// A variable is a name with one of its values.
type variable struct{ name, value string }

// isPublic reports whether plans and reports may have the value of a variable. They have the project's name and profiles anyway.
func (r *reader) isPublic(name string) bool {
	return slices.Contains(r.public, name) || name == projectVariable || name == "COMPOSE_PROFILES"
}

// findSecrets sets p.Secrets and the masks, after p.Variables.
func (r *reader) findSecrets(p *Project) {
	p.Masked = r.masks(p.Variables)
	for _, name := range slices.Sorted(maps.Keys(p.Variables)) {
		if p.Variables[name] != "" && !r.isPublic(name) {
			p.Secrets = append(p.Secrets, name)
		}
	}
	for i, note := range p.Notes {
		p.Notes[i] = p.Masked.MaskString(note)
	}
}

// masks covers the declared secrets, and what is not public among some variables and those of all files.
func (r *reader) masks(used map[string]string) container.Secrets {
	m := r.newMasker()
	for _, v := range sortedVariables(r.secrets) {
		m.addWithParts(v)
	}
	private := slices.Concat(sortedVariables(used), r.inFiles)
	for _, v := range r.inDotEnv { // a program can read that file itself
		if len(v.value) >= shortestUnused {
			private = append(private, v)
		}
	}
	for _, v := range private {
		if !r.isPublic(v.name) {
			m.addWithParts(v)
		}
	}
	return m.sorted()
}

func sortedVariables(values map[string]string) (all []variable) {
	for _, name := range slices.Sorted(maps.Keys(values)) {
		all = append(all, variable{name, values[name]})
	}
	return all
}

// A masker collects the values to mask.
type masker struct {
	public string // the Compose files, in lower case
	all    container.Secrets
}

func (r *reader) newMasker() *masker {
	m := &masker{}
	for file := range r.parsed {
		text, _ := r.text(file) // it has been parsed
		m.public += strings.ToLower(string(text)) + "\n"
	}
	return m
}

func (m *masker) sorted() container.Secrets {
	slices.SortStableFunc(m.all, func(a, b container.Secret) int { return cmp.Compare(len(b.Value), len(a.Value)) })
	return m.all
}

func (m *masker) addWithParts(v variable) {
	m.add(v.name, v.value)
	for _, match := range slices.Concat(userPart.FindAllStringSubmatch(v.value, mostSecretLines), settingPart.FindAllStringSubmatch(v.value, mostSecretLines)) {
		if part := strings.Join(match[1:], ""); len(part) >= shortest {
			m.add(v.name, part)
		}
	}
	for _, match := range pathPart.FindAllStringSubmatch(v.value, mostSecretLines) { // as of a webhook
		for _, part := range []string{match[1], path.Base(match[1])} {
			if len(part) >= shortestUnused {
				m.add(v.name, part)
			}
		}
	}
}

// add takes each line of some values, also in its usual encodings.
func (m *masker) add(name string, values ...string) {
	for _, value := range values {
		lines := strings.Split(value, "\n")
		for _, line := range lines[:min(len(lines), mostSecretLines)] {
			m.addLine(name, strings.TrimSpace(line))
		}
	}
}

func (m *masker) addLine(name, line string) {
	if m.isOrdinary(line) {
		return
	}
	if len(line) < shortest {
		m.all = append(m.all, container.Secret{Name: name, Value: []byte(line), IsWord: true})
	}
	decoded, _ := url.PathUnescape(line)
	for _, form := range []string{line, inJSON(line), url.QueryEscape(line), decoded, strings.ReplaceAll(line, "'", `'\''`)} {
		m.addForm(container.Secret{Name: name, Value: []byte(form)})
	}
	forms := encodings(line)
	if decoded != line && !m.isOrdinary(decoded) {
		forms = append(forms, encodings(decoded)...)
	}
	for _, form := range forms {
		m.addForm(container.Secret{Name: name, Value: []byte(form)})
	}
}

func (m *masker) addForm(form container.Secret) {
	covers := func(s container.Secret) bool { return bytes.Equal(s.Value, form.Value) }
	if len(form.Value) >= shortest && !slices.ContainsFunc(m.all, covers) && !m.isOrdinary(string(form.Value)) {
		m.all = append(m.all, form)
	}
}

// isOrdinary reports whether a text is plain, or a word of the Compose files. Masking a password such as "postgres"
// would garble every log, and give it away.
func (m *masker) isOrdinary(text string) bool {
	return len(text) < shortestNumber && plain.MatchString(text) || container.HasWord(m.public, strings.ToLower(text))
}

// Environment returns the user's own variables for a request: those of this process, and then those of .env.
func Environment(request Request) (func(name string) (value string, isSet bool), error) {
	request.Variables = map[string]string{}
	r, err := open(request)
	if err != nil {
		return nil, printableError{err}
	}
	return r.own, nil
}
