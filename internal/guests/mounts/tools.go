package mounts

import (
	"errors"
	"fmt"
	"os"
	"path"
	"strings"
	"unicode"
)

// maxScript is the size up to which a shell script is searched for the programs that it runs.
const maxScript = 64 << 10

// A toolFinder adds to a tree the programs that the commands of a service run, such as a Python from pyenv.
type toolFinder struct {
	tree *Tree
	seen map[string]bool
}

// scan provides each word of a text that names a program. Most name none, which is no error.
func (f *toolFinder) scan(text string) {
	separates := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune("\"'`;&|()<>=!", r) }
	for _, word := range strings.FieldsFunc(text, separates) {
		if !f.seen[word] {
			_, _ = f.provide(word)
		}
	}
}

// provide returns the path in the tree of the program that a word names, and adds what that needs. Only a name in
// the machine's PATH can add a file from outside the tree.
func (f *toolFinder) provide(word string) (name string, err error) {
	t := f.tree
	f.seen[word] = true
	name = t.inTree(word)
	switch {
	case name != "":
	case strings.Contains(word, "/"):
		return "", fmt.Errorf("the node has no file %s", t.fromWorkDir(word))
	default:
		name, err = f.install(word)
		if err != nil {
			return "", err
		}
	}
	return name, f.addNeeds(name, t.Real(name))
}

// inTree finds a file by its path, or by its name in the project's own folders of programs or else in the working
// directory, if it is a shell script. It returns "" if there is none.
func (t *Tree) inTree(word string) string {
	var candidates []string
	if strings.Contains(word, "/") || path.Ext(word) == ".sh" {
		candidates = []string{t.fromWorkDir(word)}
	} else {
		for _, bin := range t.Bins {
			candidates = append(candidates, path.Join(bin, word))
		}
	}
	for _, name := range candidates {
		if info, err := os.Stat(t.Real(name)); err == nil && info.Mode().IsRegular() {
			return name
		}
	}
	return ""
}

func (t *Tree) fromWorkDir(name string) string {
	if path.IsAbs(name) {
		return path.Clean(name)
	}
	return path.Join(t.WorkDir, name)
}

// install adds a program of the machine's PATH, and its folder to the node's.
func (f *toolFinder) install(word string) (name string, err error) {
	t := f.tree
	file, err := t.search(word)
	if err != nil {
		return "", fmt.Errorf("%s is not in .venv/bin, node_modules/.bin or this machine's PATH", word)
	}
	prefix := t.prefixOf(file)
	switch {
	case within(t.dir, file) && exists(prefix+"/pyvenv.cfg"):
		return OwnPath(file[len(t.dir):]), t.addEnvironment(OwnPath(prefix[len(t.dir):]), prefix)
	case within(t.dir, file):
		name = OwnPath(file[len(t.dir):])
		t.addBin(path.Dir(name))
		return name, nil
	case !strings.Contains(":"+SystemPath+":", ":"+path.Dir(file)+":"):
		t.addBin(path.Dir(file))
	}
	bins := len(t.Bins)
	err = t.install(file)
	t.Bins = t.Bins[:bins] // the folder of a link's target is not meant for PATH: that of npm has another npm
	return file, err
}

// addNeeds adds the libraries of an executable, or the interpreter of a script and what a shell script runs.
func (f *toolFinder) addNeeds(name, real string) error {
	beginning := head(real)
	line, _, _ := strings.Cut(beginning, "\n")
	interpreter, isScript := strings.CutPrefix(line, "#!")
	if isScript {
		f.scan(interpreter)
	}
	if path.Ext(name) == ".sh" || isScript && strings.HasSuffix(path.Base(strings.TrimRight(interpreter, " -eux")), "sh") {
		f.scan(commandsOf(real))
	}
	info, err := os.Stat(real)
	switch {
	case err != nil:
		return err
	case strings.HasPrefix(line, "\ufeff#!"):
		return fmt.Errorf("%s has a byte order mark before its #!; save it as UTF-8 without one", name)
	case isScript && strings.HasSuffix(line, "\r"):
		return fmt.Errorf("%s has a carriage return in its first line; save it with Unix line endings", name)
	case info.Mode()&0o111 == 0:
		return fmt.Errorf("%s is not executable; run chmod +x on it", real)
	case isScript:
		return nil
	case !strings.HasPrefix(beginning, elfMagic):
		return errors.New(name + " is neither an executable nor a script that begins with #!")
	}
	return f.tree.addLibraries(name, real)
}

// commandsOf is a shell script without its lines of comments; "" if it is too long.
func commandsOf(script string) string {
	if info, err := os.Stat(script); err != nil || info.Size() > maxScript {
		return ""
	}
	text, _ := os.ReadFile(script) // the node says so if it cannot read it
	var commands strings.Builder
	for line := range strings.Lines(string(text)) {
		if !strings.HasPrefix(strings.TrimSpace(line), "#") {
			commands.WriteString(line)
		}
	}
	return commands.String()
}
