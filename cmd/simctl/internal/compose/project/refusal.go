package project

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"distsim/internal/text/escape"
)

// A Refusal says why a service cannot run as it is.
type Refusal struct {
	Service string // "": the key is at the top level
	Key     string // such as image, or x-sim.role
	Why     string
	Add     string // the YAML to add to the service, or to the top level, such as "image: postgres:15"; "": there is none
}

func (r *Refusal) Error() string {
	text := r.path() + ": " + r.Why
	if r.Add != "" {
		text += "; add " + r.Add
	}
	return printable(text)
}

func (r *Refusal) path() string {
	if r.Service == "" {
		return r.Key
	}
	return strings.TrimSuffix("services."+r.Service+"."+r.Key, ".")
}

// printable is one line of a message that may repeat what users wrote.
func printable(text string) string {
	return escape.Message(strings.NewReplacer("\n", `\n`, "\t", `\t`).Replace(text))
}

// A place is a line of a file, which is named relative to the working directory.
type place struct {
	file string
	line int
}

func (p place) String() string { return fmt.Sprintf("%s:%d", p.file, p.line) }

// places says where keys were last written, by paths such as services.web.image.
type places map[string]place

// prefix is "FILE:LINE: " for a path, or for the nearest key above it.
func (p places) prefix(path string) string {
	for {
		if at, ok := p[path]; ok {
			return at.String() + ": "
		}
		dot := strings.LastIndexByte(path, '.')
		if dot < 0 {
			return ""
		}
		path = path[:dot]
	}
}

// Refused is the error for all refusals of a project. It lists them with their files and lines, and then
// the YAML to add.
type Refused struct {
	Refusals []*Refusal

	places places
	files  []string
	note   string
}

// Explain turns the refusals in err, which may be joined, into a [*Refused]. Other errors are kept.
func (p *Project) Explain(err error) error {
	refused := &Refused{places: p.places, files: p.Files}
	others := refused.collect(err)
	switch {
	case len(refused.Refusals) == 0:
		return err
	case len(others) == 0:
		return refused
	default:
		return errors.Join(append(others, refused)...)
	}
}

func (e *Refused) collect(err error) (others []error) {
	switch err := err.(type) {
	case nil:
	case *Refusal:
		e.Refusals = append(e.Refusals, err)
	case interface{ Unwrap() []error }:
		for _, part := range err.Unwrap() {
			others = append(others, e.collect(part)...)
		}
	default:
		others = append(others, err)
	}
	return others
}

func (e *Refused) Unwrap() []error {
	var all []error
	for _, r := range e.Refusals {
		all = append(all, r)
	}
	return all
}

const mostShown = 50

func (e *Refused) Error() string {
	sorted := slices.Clone(e.Refusals)
	slices.SortStableFunc(sorted, func(a, b *Refusal) int { return cmp.Compare(a.Service, b.Service) })
	shown := sorted[:min(len(sorted), mostShown)]

	var lines []string
	additions := mapping()
	for _, r := range shown {
		lines = append(lines, printable(e.places.prefix(r.path())+r.path()+": "+r.Why))
		add(additions, r.Service, r.Add, "")
	}
	if len(sorted) > len(shown) {
		lines = append(lines, fmt.Sprintf("and %d more", len(sorted)-len(shown)))
	}
	text := lines[0]
	if len(lines) > 1 {
		text = fmt.Sprintf("%d problems in the Compose files\n\n%s", len(sorted), strings.Join(lines, "\n"))
	}
	if e.note != "" {
		text += "\n\n" + printable(e.note)
	}
	if len(additions.Content) == 0 {
		return text
	}
	return text + "\n\n" + e.whereToAdd() + "\n\n" + strings.TrimSuffix(render(additions), "\n")
}

func (e *Refused) whereToAdd() string {
	switch {
	case slices.ContainsFunc(e.files, func(file string) bool { return strings.HasSuffix(file, SimFile) }):
		return "Add to " + SimFile + ":"
	case len(e.files) > 0 && !slices.Contains(defaultFiles, e.files[0]):
		return "Add this in a file such as " + SimFile + ", and name that last with -f:"
	default:
		return "Add to " + SimFile + " (simctl test --init writes a first one):"
	}
}

// add merges the YAML of a refusal into a document, with a comment above it.
func add(document *yaml.Node, service, text, comment string) {
	var parsed yaml.Node
	if yaml.Unmarshal([]byte(text), &parsed) != nil || len(parsed.Content) == 0 || len(parsed.Content[0].Content) == 0 {
		return
	}
	addition := parsed.Content[0]
	addition.Content[0].HeadComment = comment
	if service != "" {
		addition = mapping(scalar("services"), mapping(scalar(service), addition))
	}
	combine(document, addition)
}

// combine adds the keys and items of one node to another. Of two other values, the first stays.
func combine(into, from *yaml.Node) {
	switch {
	case into.Kind != from.Kind:
	case into.Kind == yaml.SequenceNode:
		combineLists(into, from)
	case into.Kind == yaml.MappingNode:
		for key, value := range pairs(from) {
			if existing := child(into, key.Value); existing != nil {
				combine(existing, value)
			} else {
				into.Content = append(into.Content, key, value)
			}
		}
	}
}

// combineLists puts the items of a list that replaces the original before those that are merged into it.
// Of two mounts with one target, Compose takes the later.
func combineLists(into, from *yaml.Node) {
	replaces := func(n *yaml.Node) bool { return n.Tag == overrideTag || n.Tag == resetTag }
	switch {
	case replaces(into) && replaces(from):
		return
	case replaces(from):
		into.Content = append(from.Content, into.Content...)
	default:
		into.Content = append(into.Content, from.Content...)
	}
	if replaces(into) || replaces(from) {
		into.Tag = overrideTag
	}
}

func render(document *yaml.Node) string {
	var text strings.Builder
	encoder := yaml.NewEncoder(&text)
	encoder.SetIndent(2)
	if err := errors.Join(encoder.Encode(document), encoder.Close()); err != nil {
		return "# " + printable(err.Error()) + "\n"
	}
	return escape.Text(text.String())
}

// quote writes a text so that YAML and interpolation give it back, also within brackets.
func quote(text string) string {
	text = strings.ReplaceAll(text, "$", "$$")
	var back []any
	if yaml.Unmarshal([]byte("["+text+"]"), &back) == nil && len(back) == 1 && back[0] == any(text) && text == escape.Line(text) {
		return text
	}
	return fmt.Sprintf("%q", strings.ToValidUTF8(text, "?"))
}

// list writes texts as a YAML list on one line.
func list(texts ...string) string {
	var words []string
	for _, text := range texts {
		words = append(words, quote(text))
	}
	return "[" + strings.Join(words, ", ") + "]"
}
