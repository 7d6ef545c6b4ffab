package program

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"distsim/internal/child"
	"distsim/internal/lazyregexp"
)

// wrapperLimit is how long a shell script may take to start its program. It may build it first.
const wrapperLimit = 10 * time.Minute

var (
	shellLine  = lazyregexp.New(`^#!\s*(\S*/env\s+(-S\s+)?)?(\S*/)?(sh|bash|dash|ash|ksh|zsh)\b`)
	assignment = lazyregexp.New(`^[A-Za-z_]\w*=`)
	bashSource = lazyregexp.New(`\$\{BASH_SOURCE(\[0\])?|\$BASH_SOURCE`)

	// lastCommand ends where the last simple command of a script begins, after its assignments.
	lastCommand = lazyregexp.New(`^(?:(?:` + shellText + `|;|&&)*(?:;|&&))?\s*(?:[A-Za-z_]\w*=(?:` + shellQuoted + `|[^\s'";&|])*\s+)*`)
	pipeline    = lazyregexp.New(`^(?:` + shellText + `|>&)*[|&]`)
	comment     = lazyregexp.New(`^((?:` + shellQuoted + `|[^'"])*?)\s#.*`)
	anyComment  = lazyregexp.New(`(?m)(^|[ \t])#.*`)
	systemTool  = lazyregexp.New(`^(/usr)?/s?bin/[^/]+$`)
	blockEnd    = lazyregexp.New(`^(fi|esac|done|exec|\}|\))(\s|$)`)
)

const (
	shellQuoted = `'[^']*'|"(?:\$\([^()]*\)|[^"])*"|\$\([^()]*\)`
	shellText   = shellQuoted + `|[^'";&|]`
)

// report replaces the shell's exec. It writes the working directory, the number of
// words, the words and the environment to descriptor 9, each with a zero byte after it.
const report = `distsim_exec() { [ $# = 0 ] && return; { printf '%s\0' "$PWD" $# "$@"; /usr/bin/env -0; } >&9; exit 0; }; ` +
	`[ -n "${BASH_VERSION-}" ] && shopt -s expand_aliases; alias exec=distsim_exec`

// Unwrap runs a shell script up to its last command, and returns the program that this would start, with its
// arguments. Anything but a shell script is returned as it is.
func Unwrap(s Spec, args []string) (Spec, []string, error) {
	for range 4 { // one may start another
		info, err := os.Stat(s.Path)
		if s.Lockstep || err != nil || !info.Mode().IsRegular() || info.Size() > 1<<20 {
			break
		}
		text, _ := os.ReadFile(s.Path) // Open reports the error
		if !isShell(s.Path, text) {
			break
		}
		if s, args, err = unwrap(s, string(text), args); err != nil {
			return s, nil, fmt.Errorf("%w; a shell script must end by starting the program, or start it with exec, and that must be %s", err, supported)
		}
	}
	return s, args, nil
}

func isShell(path string, text []byte) bool {
	return shellLine.Match(text) || filepath.Ext(path) == ".sh" && !bytes.HasPrefix(text, []byte("#!"))
}

func unwrap(s Spec, text string, args []string) (Spec, []string, error) {
	shell := []string{"sh"}
	if first, rest, _ := strings.Cut(text, "\n"); strings.HasPrefix(first, "#!") {
		shell, text = strings.Fields(first[2:]), rest
	}
	text, err := endWithExec(bashSource.ReplaceAllStringFunc(text, func(name string) string { return name[:strings.Index(name, "B")] + "0" }))
	if err != nil {
		return s, nil, err
	}
	out, err := anonymousFile()
	if err != nil {
		return s, nil, err
	}
	defer out.Close()
	ctx, cancel := context.WithTimeout(context.Background(), wrapperLimit)
	defer cancel()
	cmd := child.Command(ctx, s.Dir, shell[0], slices.Concat(shell[1:], []string{"-c", report + "\n" + text, absolute(s.Path)}, args)...)
	var log bytes.Buffer
	cmd.Env, cmd.Stderr, cmd.WaitDelay = apply(os.Environ(), s.Env), &log, time.Second
	cmd.ExtraFiles = append(make([]*os.File, 6), out)
	if err := cmd.Run(); cmd.ProcessState == nil {
		return s, nil, err
	}
	parts := strings.Split(string((&spool{file: out}).take()), "\x00")
	var n int
	if _, noReport := fmt.Sscan(parts[min(1, len(parts)-1)], &n); noReport != nil || len(parts) < 3+n {
		err = errors.New(strings.TrimSuffix(fmt.Sprintf("the script ended (%v) before its last command: %s", cmd.ProcessState, s.Secrets().Mask(bytes.TrimSpace(log.Bytes()))), ": "))
		if cmd.ProcessState.Success() { // it may have read its input to the end
			err = needsTracer{err}
		}
		return s, nil, err
	}
	words, given := parts[2:2+n], args
	inner, args, err := started(parts[0], words, parts[2+n:len(parts)-1], func(entry string) bool {
		return slices.Contains(apply(nil, s.Env), entry) || assigns(text, entry)
	})
	inner.Env = s.hide(inner.Env)
	if _, traces := errors.AsType[needsTracer](err); traces {
		err = needsTracer{errors.New(s.Secrets().MaskString(err.Error()))}
	}
	if name := passedOn(slices.Concat(inner.Env, words), os.Environ(), strings.Join(slices.Concat([]string{text}, s.Env, given), "\n")); err == nil && name != "" {
		err = fmt.Errorf("the script passes on the value of $%s, which plans and reports would show; "+
			"let the program read that variable, with --env %[1]s; if it is no secret, add --env %[1]s=VALUE", name)
	}
	return inner, args, err
}

// passedOn names a variable of an environment whose value is in one of some texts, and not in the user's own words.
// Paths and short values occur by chance.
func passedOn(texts, env []string, own string) string {
	const shortest = 8
	for _, entry := range env {
		name, value, _ := strings.Cut(entry, "=")
		if len(value) < shortest || value[0] == '/' || ambient.MatchString(name) || strings.Contains(own, value) {
			continue
		}
		if slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, value) && !isPath.MatchString(text) }) {
			return name
		}
	}
	return ""
}

var isPath = lazyregexp.New(`^(\w+=)?/`)

// assigns reports whether a script spells an entry out, outside a comment. Its value is then no secret of the environment.
func assigns(script, entry string) bool {
	name, value, _ := strings.Cut(entry, "=")
	if ambient.MatchString(name) || loadsCode(entry) {
		return false
	}
	return regexp.MustCompile(`\b` + regexp.QuoteMeta(name) + `=(\$\{\w+:?[-=])?["']?` + regexp.QuoteMeta(value) + `($|[\s"';}])`).MatchString(anyComment.ReplaceAllString(script, ""))
}

// endWithExec puts exec before the last command of a script.
func endWithExec(text string) (string, error) {
	lines := strings.Split(strings.ReplaceAll(text, "\\\n", " "), "\n")
	for i, line := range slices.Backward(lines) {
		if line = strings.TrimRight(strings.TrimSpace(comment.ReplaceAllString(line, "$1")), ";"); line == "" || line[0] == '#' || strings.HasPrefix(line, "exit") {
			continue
		}
		at := len(lastCommand.FindString(line))
		if pipeline.MatchString(strings.ReplaceAll(line[at:], ">&", ">")) {
			return "", needsTracer{fmt.Errorf("its last command, %s, has a pipe or runs in the background", line)}
		}
		if !blockEnd.MatchString(line[at:]) {
			lines[i] = line[:at] + "exec " + line[at:]
		}
		break
	}
	return strings.Join(lines, "\n"), nil
}

// started is the Spec and the arguments of a command that a shell would start in a folder, with an environment.
// The Spec has the chosen entries of that environment even if this process has the same values.
func started(dir string, words, env []string, chosen func(entry string) bool) (s Spec, args []string, err error) {
	for len(words) > 1 && (filepath.Base(words[0]) == "env" || assignment.MatchString(words[0])) {
		if assignment.MatchString(words[0]) {
			env = apply(env, words[:1])
		}
		words = words[1:]
	}
	in := func(path string) string {
		if filepath.IsAbs(path) {
			return relative(path)
		}
		return relative(filepath.Join(dir, path))
	}
	s.Env = changes(os.Environ(), env, chosen)
	if in(".") != "." {
		s.Dir = in(".")
	}
	command := words[0]
	if strings.Contains(command, "/") {
		command = absolute(in(command))
	} else if command = lookPath(command, env); command == "" {
		return s, nil, fmt.Errorf("its last command, %s, was not found", words[0])
	}
	operand := 1 + slices.IndexFunc(words[1:], func(word string) bool { return !strings.HasPrefix(word, "-") })
	_, interprets := scriptFor(command)
	switch {
	case interprets && operand > 0 && !slices.ContainsFunc(words[1:operand], func(w string) bool { return slices.Contains([]string{"-m", "-c", "-e", "-r", "-X", "-W"}, w) }):
		if command == lookPath(words[0], os.Environ()) {
			command = words[0]
		}
		s.Path, s.Interpreter = in(words[operand]), append([]string{command}, words[1:operand]...)
		return s, words[operand+1:], nil
	case len(words) > 2 && words[0] == "go" && words[1] == "run" && !strings.HasPrefix(words[2], "-"):
		s.Path = in(words[2])
		return s, words[3:], nil
	case interprets || !strings.Contains(words[0], "/") && slices.Contains(launchers, words[0]):
		return s, nil, needsTracer{fmt.Errorf("its last command, %s, does not name the program's file", strings.Join(words, " "))}
	case systemTool.MatchString(command):
		return s, nil, needsTracer{fmt.Errorf("its last command, %s, is a tool of the system", strings.Join(words, " "))}
	}
	s.Path = relative(command)
	return s, words[1:], nil
}

// launchers are native programs that start or interpret others, whose time and threads they do not pass on.
var launchers = strings.Fields("go cargo java ruby perl bun deno npm npx uv poetry dotnet bb clojure sh bash make docker")

func lookPath(name string, env []string) string {
	for _, entry := range env {
		if list, ok := strings.CutPrefix(entry, "PATH="); ok {
			for _, dir := range filepath.SplitList(list) {
				if path, err := exec.LookPath(filepath.Join(absolute(dir), name)); err == nil {
					return path
				}
			}
		}
	}
	return ""
}

// changes lead from one environment to another, but for the variables that a shell keeps for itself.
// They also have the chosen entries that both share.
func changes(from, to []string, chosen func(entry string) bool) (all []string) {
	for _, entry := range from {
		if !slices.ContainsFunc(to, func(e string) bool { return nameOf(e) == nameOf(entry) }) && assignment.MatchString(entry) {
			all = append(all, nameOf(entry))
		}
	}
	for _, entry := range to {
		if variable.MatchString(entry) && (!slices.Contains(from, entry) || chosen(entry)) {
			all = append(all, entry)
		}
	}
	slices.Sort(all)
	return slices.DeleteFunc(all, func(e string) bool { return slices.Contains([]string{"_", "PWD", "OLDPWD", "SHLVL", "PS1"}, nameOf(e)) })
}
