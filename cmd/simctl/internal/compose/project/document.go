package project

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"iter"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"distsim/internal/text/escape"
)

const (
	resetTag    = "!reset"
	overrideTag = "!override"

	noBreakSpace = "\u00a0" // comes with text that is copied from a web page
)

var errNUL = errors.New("has a NUL character, which no program can get")

// A budget counts what the files expand to.
type budget struct {
	values, merged, text, tags, documents, search int
}

func (b *budget) exceeded() error {
	switch {
	case b.values > maxValues:
		return fmt.Errorf("the files have more than %d values once aliases, extends and include are expanded", maxValues)
	case b.merged > maxMerged:
		return fmt.Errorf("the files have more than %d values, counting those before each file again; use fewer files", maxMerged)
	case b.text > maxText:
		return fmt.Errorf("the files have more than %d MiB of text once aliases and variables are expanded", maxText>>20)
	case b.search > maxText:
		return errors.New("too many variables in long lines; split the lines")
	case b.tags > maxTags:
		return fmt.Errorf("the files have more than %d values with !reset or !override", maxTags)
	case b.documents > maxDocuments:
		return fmt.Errorf("more than %d files are merged, included or extended", maxDocuments)
	default:
		return nil
	}
}

// spend counts a node, without its content.
func (b *budget) spend(n *yaml.Node) error {
	b.values++
	b.text += len(n.Value)
	if n.Tag == resetTag || n.Tag == overrideTag {
		b.tags++
	}
	return b.exceeded()
}

// A parser reads one file into mappings without aliases and merge keys.
type parser struct {
	file   string
	budget *budget
}

func (p parser) errorAt(n *yaml.Node, format string, args ...any) error {
	return fmt.Errorf("%s: %w", place{p.file, n.Line}, fmt.Errorf(format, args...))
}

func (p parser) parse(text []byte) ([]*yaml.Node, error) {
	var documents []*yaml.Node
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	for {
		var document yaml.Node
		err := decoder.Decode(&document)
		if errors.Is(err, io.EOF) {
			return documents, nil
		}
		if err != nil {
			return nil, p.syntaxError(err, text)
		}
		if len(document.Content) == 0 || isNull(document.Content[0]) {
			continue
		}
		root, err := p.expand(document.Content[0], 1)
		if err != nil {
			return nil, err
		}
		if root.Kind != yaml.MappingNode || root.Tag == resetTag {
			return nil, p.errorAt(root, "a Compose file must be a mapping, with keys such as services")
		}
		documents = append(documents, root)
	}
}

func (p parser) syntaxError(err error, text []byte) error {
	var syntax *yaml.LoadError
	if !errors.As(err, &syntax) {
		return fmt.Errorf("%s: invalid YAML: %w", p.file, err)
	}
	// The line to look at is where a quote or bracket began, but where a block went wrong or a tab is.
	message, mark := syntax.Message, syntax.Mark
	if syntax.ContextMsg != "" {
		message = syntax.ContextMsg + ": " + message
	}
	if syntax.ContextMark.Line > 0 && !strings.Contains(syntax.ContextMsg, "block") && !strings.Contains(syntax.Message, "found a tab") {
		mark = syntax.ContextMark
	}
	lines := strings.Split(strings.TrimSuffix(string(text), "\n"), "\n")
	number := min(max(mark.Line, 1), len(lines))
	if syntax.ContextMsg == "" { // a bracket that is still open can make a later line look wrong
		before := []byte(strings.Join(lines[:number-1], "\n") + "\n")
		if open, ok := errors.AsType[*yaml.LoadError](yaml.Unmarshal(before, new(yaml.Node))); ok && open.ContextMsg != "" {
			return p.syntaxError(open, before)
		}
	}
	switch {
	case strings.Contains(string(text), "\n\t"), strings.Contains(syntax.Message, "found a tab"):
		message += "; indent with spaces, not tabs"
	case strings.Contains(string(text), noBreakSpace):
		message += "; replace the file's no-break spaces (U+00A0) with plain ones"
	}
	return fmt.Errorf("%s: invalid YAML at %q: %s", place{p.file, number}, escape.Short(strings.Trim(lines[number-1], " ")), message)
}

// expand copies a node, with its aliases replaced by what they stand for.
func (p parser) expand(n *yaml.Node, depth int) (*yaml.Node, error) {
	if n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	if depth > maxNesting {
		return nil, p.errorAt(n, "values are nested more than %d deep, or an anchor contains itself", maxNesting)
	}
	if err := p.budget.spend(n); err != nil {
		return nil, p.errorAt(n, "%w", err)
	}
	if strings.HasPrefix(n.Tag, "!") && !strings.HasPrefix(n.Tag, "!!") && n.Tag != resetTag && n.Tag != overrideTag {
		return nil, p.errorAt(n, "unknown tag %s; want !reset or !override, or quote the value", n.Tag)
	}
	if strings.Contains(n.Value, "\x00") {
		return nil, p.errorAt(n, "a value %w", errNUL)
	}
	out := &yaml.Node{Kind: n.Kind, Tag: n.Tag, Style: n.Style &^ yaml.FlowStyle, Value: n.Value, Line: n.Line}
	if n.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0 || strings.Contains(n.Value, "\n") {
		out.Style = yaml.DoubleQuotedStyle // the library writes blocks that read back as another text, or not at all
	}
	if n.Kind == yaml.MappingNode {
		return out, p.expandMapping(out, n, depth)
	}
	if len(n.Content) > maxEntries {
		return nil, p.errorAt(n, "a list has more than %d items", maxEntries)
	}
	for _, item := range n.Content {
		expanded, err := p.expand(item, depth+1)
		if err != nil {
			return nil, err
		}
		out.Content = append(out.Content, expanded)
	}
	return out, nil
}

func (p parser) expandMapping(out, n *yaml.Node, depth int) error {
	lines := map[string]int{}
	var merged []*yaml.Node
	for key, value := range pairs(n) {
		if key.Kind == yaml.AliasNode {
			key = key.Alias
		}
		if key.Kind != yaml.ScalarNode {
			return p.errorAt(key, "a key must be a word; quote a value that begins with { or [")
		}
		if line, ok := lines[key.Value]; ok {
			return p.errorAt(key, "the key %q is already in line %d; merge the two", key.Value, line)
		}
		lines[key.Value] = key.Line
		p.budget.text += len(key.Value)
		expanded, err := p.expand(value, depth+1)
		switch {
		case err != nil:
			return err
		case key.ShortTag() != "!!merge":
			name := scalar(key.Value)
			name.Line = key.Line
			out.Content = append(out.Content, name, expanded)
		case expanded.Kind == yaml.SequenceNode:
			merged = expanded.Content
		default:
			merged = []*yaml.Node{expanded}
		}
	}
	for _, source := range merged { // a mapping's own keys win, and then the earlier sources
		if source.Kind != yaml.MappingNode {
			return p.errorAt(n, "<< takes a mapping, or a list of them")
		}
		for key, value := range pairs(source) {
			if _, ok := lines[key.Value]; !ok {
				lines[key.Value] = key.Line
				out.Content = append(out.Content, key, value)
			}
		}
	}
	if len(out.Content) > 2*maxEntries {
		return p.errorAt(n, "a mapping has more than %d keys", maxEntries)
	}
	return nil
}

func scalar(text string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: text}
}

func mapping(keysAndValues ...*yaml.Node) *yaml.Node {
	return &yaml.Node{Kind: yaml.MappingNode, Content: keysAndValues}
}

// quoted is a scalar that is written in double quotes, which keep any text as it is.
func quoted(text string) *yaml.Node {
	n := scalar(text)
	n.Style = yaml.DoubleQuotedStyle
	return n
}

// nodeOf turns a part of a model into YAML.
func nodeOf(value any) (*yaml.Node, error) {
	var parts []any
	n := &yaml.Node{}
	switch value := value.(type) {
	case string:
		return quoted(value), nil
	case []any:
		n.Kind, parts = yaml.SequenceNode, value
	case model:
		n.Kind = yaml.MappingNode
		for _, key := range slices.Sorted(maps.Keys(value)) {
			parts = append(parts, key, value[key])
		}
	default:
		return n, n.Encode(value)
	}
	for _, part := range parts {
		inner, err := nodeOf(part)
		if err != nil {
			return nil, err
		}
		n.Content = append(n.Content, inner)
	}
	return n, nil
}

func isNull(n *yaml.Node) bool {
	return n.Kind == yaml.ScalarNode && n.ShortTag() == "!!null"
}

// pairs yields the keys and values of a mapping, and nothing for another node or nil.
func pairs(n *yaml.Node) iter.Seq2[*yaml.Node, *yaml.Node] {
	return func(yield func(key, value *yaml.Node) bool) {
		if n == nil || n.Kind != yaml.MappingNode {
			return
		}
		for i := 0; i+1 < len(n.Content); i += 2 {
			if !yield(n.Content[i], n.Content[i+1]) {
				return
			}
		}
	}
}

// child is the value of a key, or nil.
func child(n *yaml.Node, name string) *yaml.Node {
	for key, value := range pairs(n) {
		if key.Value == name {
			return value
		}
	}
	return nil
}

// items returns those of a list, or else the node itself.
func items(n *yaml.Node) []*yaml.Node {
	switch {
	case n == nil || isNull(n):
		return nil
	case n.Kind == yaml.SequenceNode:
		return n.Content
	default:
		return []*yaml.Node{n}
	}
}

// count is the number of values in a node.
func count(n *yaml.Node) int {
	total := 1
	for i, part := range n.Content {
		if n.Kind != yaml.MappingNode || i%2 == 1 {
			total += count(part)
		}
	}
	return total
}
