// Package variants merges many patches into one set of sources, in which package bugswitch selects one
// patch at run time.
//
// A changed function gets a variant in a file of its own, and the original starts with a call of it.
// Variants keep the patched file's line numbers. A changed constant or signature gives a variant to each
// function that uses it. A struct has the fields of all its versions.
package variants

import (
	"fmt"
	"go/ast"
	"maps"
	"path"
	"slices"
	"strings"
)

// Bug describes a bug that a [Merger] has added.
type Bug struct {
	Number int      // for bugswitch.Bug
	Funcs  []string // the patched functions, such as nodes/raft.Node.onVote
	Fields []string // that only one version has, such as nodes/raft.Node.seen

	// Closures is true if the patch changes a function literal, which may run long after the switch.
	Closures bool
}

// Merger collects bugs. All paths are relative to the module's root, with slashes.
type Merger struct {
	originals map[string]*source
	changes   []*change
	flags     map[string]int // by package and constant, as in Bug.Funcs
	owners    map[string]bool
	bugs      int
}

// NewMerger starts with the files of all packages that patches may change.
func NewMerger(files map[string][]byte) (*Merger, error) {
	m := &Merger{originals: map[string]*source{}, flags: map[string]int{}, owners: map[string]bool{}}
	for name, text := range files {
		var err error
		if m.originals[name], err = parse(name, text); err != nil {
			return nil, err
		}
	}
	return m, nil
}

// AddFlag adds a bug that is already in a package, behind comparisons such as r.bug == constant.
func (m *Merger) AddFlag(dir, constant string) Bug {
	m.bugs++
	m.flags[dir+"."+constant] = m.bugs
	bug, all := Bug{Number: m.bugs}, m.declsOf(dir, nil)
	for _, key := range all.keys() {
		for n := range ast.Preorder(all[key].node) {
			if _, name := flagTest(n); name == constant {
				bug.Funcs = append(bug.Funcs, dir+"."+key)
			}
		}
	}
	return bug
}

// flagTest returns the constant in a comparison such as r.bug == constant, or "".
func flagTest(n ast.Node) (e *ast.BinaryExpr, constant string) {
	if e, ok := n.(*ast.BinaryExpr); ok {
		if sel, ok := e.X.(*ast.SelectorExpr); ok && sel.Sel.Name == "bug" {
			return e, code(e.Y)
		}
	}
	return nil, ""
}

// AddPatch adds a bug, given the files that it changes. The error says why it cannot be switched; the
// Merger is still usable then.
func (m *Merger) AddPatch(files map[string][]byte) (Bug, error) {
	m.bugs++
	changes, err := m.compare(files)
	if err != nil {
		return Bug{}, err
	}
	bug := Bug{Number: m.bugs}
	for _, c := range changes {
		for _, key := range c.after.keys() {
			if _, ok := c.after[key].node.(*ast.FuncDecl); ok && c.copied(key) {
				bug.Funcs = append(bug.Funcs, c.dir+"."+key)
			}
		}
		for _, f := range slices.Concat(c.newFields, c.oldFields) {
			bug.Fields = append(bug.Fields, c.dir+"."+f.of+"."+f.name)
		}
		for _, name := range c.names() {
			m.owners[c.dir+"."+name] = true
		}
		bug.Closures = bug.Closures || c.closures
	}
	m.changes = append(m.changes, changes...)
	return bug, nil
}

func (m *Merger) compare(files map[string][]byte) (changes []*change, err error) {
	patched, dirs := map[string]*source{}, map[string]bool{}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if m.originals[name] == nil {
			return nil, fmt.Errorf("it changes %s, which is not a file of a protocol", name)
		}
		if patched[name], err = parse(name, files[name]); err != nil {
			return nil, err
		}
		dirs[path.Dir(name)] = true
	}
	for _, dir := range slices.Sorted(maps.Keys(dirs)) {
		c := &change{bug: m.bugs, dir: dir, before: m.declsOf(dir, nil), after: m.declsOf(dir, patched)}
		if err := c.classify(); err != nil {
			return nil, err
		}
		for _, name := range c.names() {
			if m.owners[dir+"."+name] {
				return nil, fmt.Errorf("it adds %s, as an earlier patch does; choose another name", name)
			}
		}
		changes = append(changes, c)
	}
	return changes, nil
}

func (m *Merger) declsOf(dir string, patched map[string]*source) decls {
	all := decls{}
	for _, name := range slices.Sorted(maps.Keys(m.originals)) {
		switch {
		case path.Dir(name) != dir:
		case patched[name] != nil:
			all.add(patched[name])
		default:
			all.add(m.originals[name])
		}
	}
	return all
}

// Files returns the merged sources: the originals, and a file for each patch and file.
func (m *Merger) Files() (map[string][]byte, error) {
	out := map[string][]byte{}
	for name, s := range m.originals {
		var err error
		if out[name], err = m.dispatcher(s); err != nil {
			return nil, err
		}
	}
	for _, c := range m.changes {
		for _, s := range c.files() {
			text, err := m.variant(c, s)
			if err != nil {
				return nil, err
			}
			out[strings.TrimSuffix(s.path, ".go")+c.suffix()+".go"] = text
		}
	}
	return out, nil
}
