package program

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
	"distsim/internal/text/limited"
)

// A Spec is all that selects a program and its behaviour, but for its arguments. Plans record it.
type Spec struct {
	Path        string
	Lockstep    bool     // it is any executable that takes turns by itself
	Native      bool     // it runs under the tracer
	Env         []string // NAME=VALUE, $NAME for a secret of this process, or NAME for a variable that is not inherited
	Dir         string   // its working directory; "": that of this process
	Interpreter []string // of a script, with its options; nil: the script's first line decides
	Build       []string // of a Go program: -tags=LIST and -X=NAME=VALUE
}

var (
	variable     = lazyregexp.New(`^([A-Za-z_][\w.]*(=[^\x00]*)?|\$[A-Za-z_][\w.]*)$`)
	buildSetting = lazyregexp.New(`^(-tags=[\w.,]+|-X=[\w./%~-]+=[^\x00]*)$`)

	// loaderVariable matches the variables that make a process load other code; plainVariable has the exceptions.
	loaderVariable = lazyregexp.New(`^(LD_|DYLD_|PYTHON|__PYVENV|NODE_(OPTIONS|PATH|REPL|EXTRA|ICU|V8|COMPILE|REDIRECT)|BASH|OPENSSL_|GLIBC_|XDG_|PERL|RUBY|JAVA_|_JAVA|JDK_|LUA_|DISTSIM_|` +
		`(PATH|HOME|ENV|IFS|PS4|SHELLOPTS|CDPATH|ZDOTDIR|GCONV_PATH|LOCPATH|NLSPATH|BROWSER|CLASSPATH)(=|$))`)
	plainVariable = lazyregexp.New(`^(PYTHON(UNBUFFERED|HASHSEED|DONTWRITEBYTECODE|OPTIMIZE|UTF8|DEVMODE)(=|$)|[^=]*$)`)
	plainOption   = lazyregexp.New(`^(-[uOBbEIsq]+|--no-warnings|--enable-source-maps|--max-old-space-size=\d+)$`)
)

// CheckEnv says what is wrong with an entry of Spec.Env.
func CheckEnv(entry string) error {
	if !variable.MatchString(entry) {
		return fmt.Errorf("%q is no variable; want NAME=VALUE", entry)
	}
	return nil
}

// Check says what is wrong with the settings, without looking at any file.
func (s Spec) Check() error {
	if s.Lockstep && s.Native {
		return errors.New("lockstep and native are two ways to run a program; choose one")
	}
	for _, entry := range s.Env {
		if err := CheckEnv(entry); err != nil {
			return err
		}
	}
	for _, setting := range s.Build {
		if !buildSetting.MatchString(setting) || strings.Contains(setting, `'`) && strings.Contains(setting, `"`) {
			return fmt.Errorf("the build setting %q cannot be used; want -tags=LIST or -X=NAME=VALUE, with at most one kind of quote", setting)
		}
	}
	return nil
}

// Outside says how a Spec can run code that is not below the working directory, or returns "". It completes "the plan …".
func (s Spec) Outside() string {
	if where := outside(s.Path); where != "" {
		return "runs " + where
	}
	if where := outside(s.Dir); where != "" {
		return "runs its program in " + where
	}
	for i, word := range s.Interpreter {
		if _, known := scriptFor(word); i == 0 && (!known || word != filepath.Base(word)) || i > 0 && !plainOption.MatchString(word) {
			return "names the interpreter " + strings.Join(s.Interpreter, " ")
		}
	}
	if i := slices.IndexFunc(s.Env, loadsCode); i >= 0 {
		return fmt.Sprintf("sets %s, which can load other code", nameOf(s.Env[i]))
	}
	return ""
}

func loadsCode(entry string) bool {
	return loaderVariable.MatchString(entry) && !plainVariable.MatchString(entry)
}

// outside describes a path that leaves the working directory, by its spelling or through a link.
func outside(path string) string {
	if path == "" {
		return ""
	}
	if !filepath.IsLocal(path) {
		return path + ", which is outside the working directory"
	}
	target, err := filepath.EvalSymlinks(absolute(path))
	if err != nil { // then it cannot be run either
		return ""
	}
	here, err := filepath.EvalSymlinks(absolute("."))
	if rel, notBelow := filepath.Rel(here, target); err != nil || notBelow != nil || !filepath.IsLocal(rel) {
		return fmt.Sprintf("%s, which a link leads outside the working directory, to %s", path, target)
	}
	return ""
}

func nameOf(entry string) string {
	name, _, _ := strings.Cut(strings.TrimPrefix(entry, secretMark), "=")
	return name
}

// apply changes an environment as Spec.Env says.
func apply(env, changes []string) []string {
	env = slices.Clone(env)
	for _, change := range changes {
		env = slices.DeleteFunc(env, func(entry string) bool { return nameOf(entry) == nameOf(change) })
		if change = revealed(change); strings.Contains(change, "=") {
			env = append(env, change)
		}
	}
	return env
}

// ambient matches the variables that describe a machine or a session.
var ambient = lazyregexp.New(`^(_|PWD|OLDPWD|SHLVL|SHELL|USER|LOGNAME|HOSTNAME|TERM|TZ|TMPDIR|LANG|LANGUAGE|LC_\w+|COLUMNS|LINES|SIM_BIN)$`)

// NamedVariables returns the names of the variables of this process that occur in the program's code.
// They are likely to select its behaviour. Those that the program's Spec has are left out.
func (p *Program) NamedVariables() (named []string) {
	var candidates []string
	for _, entry := range os.Environ() {
		name := nameOf(entry)
		given := slices.ContainsFunc(p.Env, func(e string) bool { return nameOf(e) == name })
		if !given && variable.MatchString(entry) && !ambient.MatchString(name) && !loadsCode(entry) {
			candidates = append(candidates, entry)
		}
	}
	const maxCode = 512 << 20
	for _, file := range p.sources() {
		code, _ := limited.ReadFile(file, maxCode) // it names nothing
		candidates = slices.DeleteFunc(candidates, func(entry string) bool {
			found := mentions(string(code), nameOf(entry))
			if found {
				named = append(named, nameOf(entry))
			}
			return found
		})
	}
	slices.Sort(named)
	return named
}

// mentions reports whether source code has a name as a string or as a property of env, or an executable has it at all.
func mentions(code, name string) bool {
	if !strings.Contains(code, name) {
		return false
	}
	if strings.HasPrefix(code, "\x7fELF") { // Rust's strings follow each other without a separator
		return len(name) >= 4
	}
	name = regexp.QuoteMeta(name)
	return regexp.MustCompile(`["'\x60]` + name + `["'\x60]|env\.` + name + `\b|\$\{?` + name + `\b|\b` + name + `\b[^{}]*\}\s*=\s*process\.env`).MatchString(code)
}

// OpenBin opens what --bin names, with the settings of a wrapper and of GOFLAGS.
func OpenBin(spec Spec, args []string) (*Program, []string, error) {
	if inner, innerArgs, err := Unwrap(spec, args); err == nil {
		inner.Native = spec.Native
		spec, args = inner, innerArgs
	} else if _, err := spec.orTraced(nil, err); err != nil {
		return nil, nil, err
	} else {
		spec.Native = true // the script itself is the node
	}
	if info, err := os.Stat(spec.Path); err == nil && info.IsDir() || strings.HasSuffix(spec.Path, ".go") {
		spec.Build = DefaultSettings()
	}
	p, err := Open(spec)
	return p, args, err
}
