package program

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/child"
	"distsim/internal/lazyregexp"
)

// A script is a language that runs on the user's interpreter.
type script struct {
	language    string
	extensions  []string
	shebang     lazyregexp.Regexp // matches the names of its interpreters
	interpreter string            // if the file names none
	probe       []string          // arguments that print the interpreter's executable and its name with version, a line each
	preamble    string
	flags       []string // before the path of the preamble
	env         []string
	seededEnv   func(env []string, seed uint64) []string // may be nil
	dumps       bool                                     // see command
}

var scripts = []script{python, javaScript}

// scriptOf finds the language of a file by its first line, whose options it keeps, or else by its extension.
func scriptOf(path string, head []byte) (script, bool) {
	first, _, _ := bytes.Cut(bytes.TrimPrefix(head, []byte("\xef\xbb\xbf")), []byte("\n"))
	if line, ok := strings.CutPrefix(string(first), "#!"); ok {
		words := strings.Fields(line)
		for at, word := range words {
			if s, ok := scriptFor(word); ok {
				s.interpreter, s.flags = word, slices.Concat(words[at+1:], s.flags)
				return s, true
			}
		}
	}
	for _, s := range scripts {
		if slices.Contains(s.extensions, filepath.Ext(path)) {
			return s, true
		}
	}
	return script{}, false
}

// scriptFor finds the language of an interpreter.
func scriptFor(interpreter string) (script, bool) {
	for _, s := range scripts {
		if s.shebang.MatchString(filepath.Base(interpreter)) {
			return s, true
		}
	}
	return script{}, false
}

func (s script) open(spec Spec) (*Program, error) {
	path := spec.Path
	if len(spec.Interpreter) > 0 {
		s.interpreter, s.flags = spec.Interpreter[0], slices.Concat(spec.Interpreter[1:], s.flags)
	}
	// Asking for the executable skips the slow wrappers of version managers.
	out, err := child.Command(context.Background(), "", s.interpreter, s.probe...).Output()
	executable, version, ok := strings.Cut(strings.TrimSpace(string(out)), "\n")
	if err != nil || !ok {
		return nil, fmt.Errorf("cannot run its interpreter %s (%v); install it, or name another in the file's first line", s.interpreter, err)
	}
	preamble, err := cached(s.preamble, s.preamble, func(source []byte, to string) error { return os.WriteFile(to, source, 0o600) })
	if err != nil {
		return nil, err
	}
	args := slices.Concat([]string{executable}, s.flags, []string{preamble, absolute(path)})
	p, err := spec.adopt(version, s.sources(path), command{args: args, env: s.env, seededEnv: s.seededEnv, dumps: s.dumps})
	if err == nil {
		p.Beside = "a " + s.language + " file beside it"
	}
	return p, err
}

// sources are a script and the files of its language beside it, which it may import.
func (s script) sources(path string) []string {
	files := []string{path}
	entries, _ := os.ReadDir(filepath.Dir(path)) // the script alone will do
	for _, e := range entries {
		if e.Type().IsRegular() && slices.Contains(s.extensions, filepath.Ext(e.Name())) {
			files = append(files, filepath.Join(filepath.Dir(path), e.Name()))
		}
	}
	return files
}
