package program

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"distsim/internal/guests/stdio"
	"distsim/internal/guests/stdionode"
)

// needsTracer is the reason why a program can run neither as a Go guest nor behind a preamble.
type needsTracer struct{ error }

// interpreters start the files that do not name one in their first line, by extension.
var interpreters = map[string][]string{
	".py": {"python3"}, ".js": {"node"}, ".cjs": {"node"}, ".mjs": {"node"},
	".rb": {"ruby"}, ".pl": {"perl"}, ".sh": {"sh"}, ".jar": {"java", "-jar"},
}

// orTraced turns to the tracer if opening a program in another way has shown that it needs one.
func (s Spec) orTraced(p *Program, refusal error) (*Program, error) {
	if !errors.As(refusal, new(needsTracer)) {
		return p, refusal
	}
	p, err := s.openTraced()
	if errors.Is(err, errors.ErrUnsupported) {
		return nil, fmt.Errorf("%w. It could run as a native program, but %v", refusal, err)
	}
	return p, err
}

// openTraced runs any executable or script as a native node.
func (s Spec) openTraced() (*Program, error) {
	head, err := headOf(s.Path)
	if err != nil {
		return nil, err
	}
	n := stdio.Native{Path: absolute(s.Path), Interpreter: s.Interpreter, Env: apply(nil, s.Env), Secrets: s.Secrets(), Dir: s.Dir}
	if len(n.Interpreter) == 0 && !strings.HasPrefix(string(head), "#!") {
		n.Interpreter = interpreters[filepath.Ext(s.Path)]
	}
	if isShell(s.Path, head) && filepath.IsLocal(s.Path) { // it probably names its program by a relative path
		n.Dir = cmp.Or(n.Dir, ".")
	}
	node, digest, err := stdionode.Trace(n)
	if err != nil {
		return nil, err
	}
	s.Native = true
	p := &Program{Spec: s, Node: node, Runtime: "native, traced", Digest: digest, Simulated: true, sources: func() []string { return []string{s.Path} }}
	if !strings.HasPrefix(string(head), "\x7fELF") {
		p.Beside = "its interpreter or the list of files beside it"
	}
	return p, nil
}

// headOf returns the first bytes of a file, which tell its kind.
func headOf(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	head := make([]byte, 512)
	n, _ := f.Read(head) // an empty file is of no kind
	return head[:n], nil
}
