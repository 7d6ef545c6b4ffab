package cause

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/text/escape"
	"distsim/internal/text/limited"
	"distsim/internal/text/textfile"
)

// FileName is that of the list in the folder of a test's plans, where only *.yaml is a plan.
const FileName = "known.txt"

const (
	formatVersion = "1"
	largestFile   = 1 << 20
)

// An Entry is a cause that a team has accepted.
type Entry struct {
	Name, Reason string
	Plan         string // the path of a plan that fails in this way; "": none
	Line         int
}

// Known is a list of accepted causes. Its file has lines of the form "key: value", and comments that begin with #:
//
//	version: 1
//
//	cause: linearizable: stale read
//	reason: followers serve reads until we have leases
//	plan: seed-8-small.yaml
type Known []Entry

// Index is the position of a cause; -1 if it is not known.
func (k Known) Index(name string) int {
	return slices.IndexFunc(k, func(e Entry) bool { return e.Name == name })
}

// Read reads a list, and checks that its plans exist.
func Read(file string) (Known, error) {
	data, err := limited.ReadFile(file, largestFile)
	if err != nil {
		return nil, err
	}
	data, err = textfile.Decode(data)
	if bad, ok := errors.AsType[*textfile.Error](err); ok {
		return nil, fmt.Errorf("%s:%d: %s", escape.Line(file), bad.Line, bad.Problem)
	}
	p := parser{dir: filepath.Dir(file)}
	if err := p.parse(string(data)); err != nil {
		return nil, fmt.Errorf("%s:%d: %w", escape.Line(file), p.line, err)
	}
	return p.known, nil
}

type parser struct {
	dir       string
	line      int
	versioned bool
	known     Known
}

func (p *parser) parse(text string) error {
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)
	for line := range strings.Lines(text) {
		p.line++
		if err := p.read(strings.TrimSpace(line)); err != nil {
			return err
		}
	}
	return p.endEntry()
}

func (p *parser) read(line string) error {
	if line == "" || strings.HasPrefix(line, "#") {
		return nil
	}
	key, value, found := strings.Cut(line, ":")
	key, value = strings.ToLower(strings.TrimSpace(key)), strings.TrimSpace(value)
	switch {
	case !found || !slices.Contains([]string{"version", "cause", "reason", "plan"}, key):
		return fmt.Errorf(`want "version:", "cause:", "reason:" or "plan:" with its value on one line, or a comment that begins with #; got "%s"`, escape.Short(line))
	case key == "version" && value != formatVersion:
		return fmt.Errorf(`the file has version "%s", but this distsim reads only version %s`, escape.Short(value), formatVersion)
	case key == "version":
		p.versioned = true
		return nil
	case !p.versioned:
		return fmt.Errorf(`the file must begin with "version: %s"`, formatVersion)
	case key == "cause":
		return p.beginEntry(canonical(value))
	case len(p.known) == 0:
		return fmt.Errorf(`"%s:" must follow the "cause:" that it belongs to`, key)
	case key == "reason":
		return p.setReason(value)
	}
	return p.setPlan(value)
}

func (p *parser) beginEntry(name string) error {
	if err := p.endEntry(); err != nil {
		return err
	}
	if name == "" {
		return errors.New("the cause has no name; copy it from the report of a failure")
	}
	if why := Unknowable(name); why != "" {
		return fmt.Errorf(`"%s" cannot be known: %s`, escape.Short(name), why)
	}
	if i := p.known.Index(name); i >= 0 {
		return fmt.Errorf("line %d has this cause already; remove one of the two", p.known[i].Line)
	}
	p.known = append(p.known, Entry{Name: name, Line: p.line})
	return nil
}

func (p *parser) endEntry() error {
	if n := len(p.known); n > 0 && p.known[n-1].Reason == "" {
		p.line = p.known[n-1].Line
		return errors.New(`this cause needs a reason: after "reason:" on the next line, say why it is accepted, or where it is tracked`)
	}
	return nil
}

func (p *parser) setReason(text string) error {
	e := &p.known[len(p.known)-1]
	if e.Reason != "" {
		return fmt.Errorf("the cause on line %d has a reason already; write it on one line", e.Line)
	}
	e.Reason = text
	return nil
}

func (p *parser) setPlan(name string) error {
	e := &p.known[len(p.known)-1]
	if e.Plan != "" {
		return fmt.Errorf("the cause on line %d has a plan already; keep one", e.Line)
	}
	if name == "" {
		return nil
	}
	e.Plan = filepath.FromSlash(strings.ReplaceAll(name, `\`, "/"))
	if !filepath.IsAbs(e.Plan) {
		e.Plan = filepath.Join(p.dir, e.Plan)
	}
	if info, err := os.Stat(e.Plan); err != nil || !info.Mode().IsRegular() {
		return fmt.Errorf("there is no plan %s; name it relative to this file, or remove this line", escape.Line(e.Plan))
	}
	return nil
}

// Template is the lines that add causes to a list, for a person to fill in the reasons. Plan is written as it is.
func Template(entries []Entry, newFile bool) string {
	var text strings.Builder
	if newFile {
		fmt.Fprintf(&text, "version: %s\n", formatVersion)
	}
	for _, e := range entries {
		fmt.Fprintf(&text, "cause: %s\nreason:\n", e.Name)
		if e.Plan != "" {
			fmt.Fprintf(&text, "plan: %s\n", e.Plan)
		}
	}
	return text.String()
}
