package mounts

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/child"
)

// maxInterpreters is how deep Linux lets interpreters be scripts themselves.
const maxInterpreters = 4

// start returns the words that start the requested program.
func (t *Tree) start(r Request) (words []string, err error) {
	if dir := r.WorkDir; dir != "" {
		if err := t.mount(dir); err != nil {
			return nil, fmt.Errorf("cannot mount the working directory %q: %w", dir, err)
		}
		if !path.IsAbs(dir) {
			dir = OwnPath(dir)
		}
		words = []string{"/bin/sh", "-c", `cd "$0" && exec "$@"`, dir}
	}
	if len(r.Interpreter) == 0 {
		command, err := t.command(r.Program, 0)
		return append(words, command...), err
	}
	interpreter, err := t.command(r.Interpreter[0], 0)
	if err != nil {
		return nil, fmt.Errorf("its interpreter: %w", err)
	}
	t.Code = append(t.Code, t.absolute(r.Program))
	script, err := t.place(t.absolute(r.Program), true)
	return slices.Concat(words, interpreter, r.Interpreter[1:], []string{script}), err
}

// command mounts a program and what it needs, and returns the words that start it.
func (t *Tree) command(program string, depth int) ([]string, error) {
	file, err := t.find(program)
	if err != nil {
		return nil, err
	}
	line, _, _ := strings.Cut(head(file), "\n")
	if strings.HasPrefix(line, "\ufeff#!") {
		return nil, fmt.Errorf("%s has a byte order mark before its #!; save it as UTF-8 without one", file)
	}
	line, isScript := strings.CutPrefix(line, "#!")
	name, err := t.place(file, isScript)
	if err != nil {
		return nil, err
	}
	t.Code = append(t.Code, file)
	switch {
	case !isScript:
		return []string{name}, t.addLibraries(name, file)
	case depth == maxInterpreters:
		return nil, errors.New("its interpreters are scripts to a depth that Linux refuses")
	}
	interpreter, err := t.interpreter(line, depth+1)
	if err != nil && depth == 0 {
		err = fmt.Errorf("%s begins with %q: %w", file, "#!"+line, err)
	}
	return append(interpreter, name), err
}

// interpreter returns the words to put before a script with this first line. It does the work of env, as the
// node has another PATH than the test.
func (t *Tree) interpreter(line string, depth int) ([]string, error) {
	words := strings.FieldsFunc(line, func(r rune) bool { return r == ' ' || r == '\t' })
	switch {
	case len(words) == 0:
		return nil, errors.New("want the path of an interpreter")
	case strings.HasSuffix(line, "\r"):
		return nil, errors.New("want no carriage return; save the file with Unix line endings")
	}
	program, args := words[0], words[1:]
	if len(args) > 1 { // Linux passes them as one
		args = []string{strings.TrimSpace(strings.TrimSpace(line)[len(program):])}
	}
	if rest := words[1:]; path.Base(program) == "env" && len(rest) > 0 {
		if rest[0] == "-S" && len(rest) > 1 {
			rest = rest[1:]
		}
		if rest[0][0] != '-' && !strings.Contains(rest[0], "=") && !strings.ContainsAny(line, `"'$\`) {
			program, args = rest[0], rest[1:]
		}
	}
	command, err := t.command(program, depth)
	return append(command, args...), err
}

// find returns the absolute path of a program.
func (t *Tree) find(program string) (string, error) {
	if !strings.Contains(program, "/") {
		return t.search(program)
	}
	file := t.absolute(program)
	switch info, err := os.Stat(file); {
	case errors.Is(err, fs.ErrNotExist):
		return "", fmt.Errorf("%s does not exist", file)
	case err != nil:
		return "", err
	case !info.Mode().IsRegular():
		return "", fmt.Errorf("%s is not a regular file; name an executable or a script", file)
	case info.Mode()&0o111 == 0 && strings.HasPrefix(head(file), elfMagic):
		return "", fmt.Errorf("%s is not executable; run chmod +x on it", file)
	}
	return t.behindShim(file)
}

// search looks in PATH, and where Debian has the servers that only root has in PATH.
func (t *Tree) search(name string) (string, error) {
	for _, candidate := range []string{name, "/usr/sbin/" + name} {
		if file, err := exec.LookPath(candidate); err == nil {
			return t.behindShim(file)
		}
	}
	if name != "" && exists(t.absolute(name)) {
		return "", fmt.Errorf("%q is not in PATH; for the file of that name write ./%[1]s", name)
	}
	return "", fmt.Errorf("%q is not in PATH; install it, or give its path", name)
}

// behindShim asks pyenv, rbenv, asdf and their like which program one of their shims starts. It returns other files
// as they are.
func (t *Tree) behindShim(file string) (string, error) {
	if path.Base(path.Dir(file)) != "shims" {
		return file, nil
	}
	_, line, _ := strings.Cut(head(file), "\nexec ")
	manager, _, isShim := strings.Cut(line, " exec ")
	if !isShim {
		return file, nil
	}
	which := child.Command(context.Background(), t.dir, strings.Trim(manager, `"`), "which", path.Base(file))
	which.Env = append(which.Environ(), strings.ToUpper(path.Base(which.Path))+"_ROOT="+path.Dir(path.Dir(file)))
	out, err := which.Output()
	if real := strings.TrimSpace(string(out)); err == nil && path.IsAbs(real) {
		return real, nil
	}
	return "", fmt.Errorf("%s is a shim, and %q names no program; select a version, or give the path of the real program", file, which)
}

// place mounts a program, with its installation or a script's folder, and returns its path in the tree.
func (t *Tree) place(file string, isScript bool) (string, error) {
	real, err := filepath.EvalSymlinks(file)
	if err != nil {
		return "", err
	}
	switch prefix := t.prefixOf(file); {
	case prefix != "" && within(t.dir, prefix):
		return t.placeLocal(prefix, file)
	case within(t.dir, real) && isScript:
		name := OwnPath(real[len(t.dir):])
		return name, errors.Join(t.addOwn(path.Dir(name), path.Dir(real)), t.add(name, real), t.addNodePackage(real))
	case prefix != "" || t.installed(file):
		return file, t.install(file)
	case t.installed(real) || t.prefixOf(real) != "":
		return real, t.install(real)
	case isScript:
		return t.placeScript(real)
	}
	name := path.Join(Own, path.Base(file))
	return name, t.add(name, real)
}

// placeScript shows the folder of a script from outside the test's folder as Own. From a folder that other programs
// write to all the time, it takes the script alone.
func (t *Tree) placeScript(real string) (string, error) {
	name, dir := path.Join(Own, path.Base(real)), path.Dir(real)
	if dir != "/" && dir != path.Clean(os.TempDir()) {
		if err := t.add(Own, dir); err != nil {
			return "", err
		}
	}
	return name, t.add(name, real)
}

// installed reports whether a file is in the tree under its own path.
func (t *Tree) installed(file string) bool { return t.Real(file) == file }

// prefixOf returns the installation outside the system's folders that a program belongs to, or "": a conda
// environment, a virtual environment, or a folder with bin and lib, as pyenv, nvm and JDKs have it.
func (t *Tree) prefixOf(file string) string {
	for dir := path.Dir(file); dir != "/"; dir = path.Dir(dir) {
		if exists(dir + "/conda-meta") {
			return dir
		}
	}
	bin, prefix := path.Base(path.Dir(file)), path.Dir(path.Dir(file))
	if bin != "bin" && bin != "sbin" || prefix == "/usr" || prefix == os.Getenv("HOME") || within(prefix, t.dir) {
		return ""
	}
	if exists(prefix+"/lib") || exists(prefix+"/pyvenv.cfg") {
		return prefix
	}
	return ""
}

// install shows a program under its own path, with the installations that it and the targets of its links belong to.
func (t *Tree) install(file string) error {
	if prefix := t.prefixOf(file); prefix != "" {
		t.addBin(path.Dir(file))
		if err := errors.Join(t.expose(prefix), t.installBase(prefix)); err != nil {
			return err
		}
	}
	if real, err := filepath.EvalSymlinks(file); err == nil && real != file {
		if err := t.install(real); err != nil {
			return err
		}
	}
	return t.expose(file)
}

// placeLocal moves an installation in the test's folder, such as .venv, below Own.
func (t *Tree) placeLocal(prefix, file string) (string, error) {
	real, err := filepath.EvalSymlinks(prefix)
	if err != nil {
		return "", err
	}
	name := OwnPath(file[len(t.dir):])
	t.addBin(path.Dir(name))
	return name, errors.Join(t.add(OwnPath(prefix[len(t.dir):]), real), t.installPython(prefix, file))
}

// installPython shows what a program of a virtual environment needs outside it: the base, and the target of its links.
func (t *Tree) installPython(prefix, file string) error {
	err := t.installBase(prefix)
	for target, notLink := os.Readlink(file); notLink == nil; target, notLink = os.Readlink(file) {
		if path.IsAbs(target) {
			return errors.Join(err, t.install(target))
		}
		file = path.Join(path.Dir(file), target)
	}
	return err
}

// installBase shows the Python that a virtual environment was made from, if the prefix is one.
func (t *Tree) installBase(prefix string) error {
	for line := range strings.Lines(head(prefix + "/pyvenv.cfg")) {
		if key, home, _ := strings.Cut(line, "="); strings.TrimSpace(key) == "home" {
			if home = strings.TrimSpace(home); !path.IsAbs(home) || !exists(home) {
				return fmt.Errorf("the virtual environment %s needs %s, which does not exist; create the environment again", prefix, home)
			}
			if base := t.prefixOf(home + "/python"); base != "" {
				return t.expose(base)
			}
		}
	}
	return nil
}

func (t *Tree) addBin(dir string) {
	if !slices.Contains(t.Bins, dir) {
		t.Bins = append(t.Bins, dir)
	}
}
