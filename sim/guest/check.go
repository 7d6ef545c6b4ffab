package guest

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/guests/build"
	"distsim/internal/guests/disk"
	"distsim/internal/guests/mounts"
	"distsim/internal/guests/system/wire"
)

// check says what is wrong with the options of a program, or with its arguments. ofKind is the result of the
// checks for Go programs, or for native ones.
func (p Program) check(args []string, ofKind error) error {
	if err := errors.Join(p.checkTexts(args), p.checkViews(), p.checkRestart(), p.checkDisk(), ofKind, p.checkLog(), p.checkOpenFiles()); err != nil {
		return fmt.Errorf("guest: %s: %w", p.name, err)
	}
	return nil
}

func (p Program) checkTexts(args []string) error {
	for _, text := range slices.Concat(args, p.Env) {
		if strings.Contains(text, "\x00") {
			return fmt.Errorf("%q has a NUL byte, which arguments and variables cannot have", text)
		}
	}
	for _, v := range p.Env {
		if strings.Index(v, "=") < 1 {
			return guests.EnvError{Variable: v}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(p.Files)) {
		if !path.IsAbs(name) || path.Clean(name) != name || name == "/" {
			return guests.FileError{Name: name, Why: "; write a clean absolute path, such as /etc/app.conf"}
		}
		if err := disk.CheckFile(name, p.Files); err != nil {
			return guests.FileError{Name: name, Why: fmt.Sprintf(", %v; choose another", err)}
		}
	}
	return nil
}

func (p Program) checkViews() error {
	for i, v := range p.Views {
		switch {
		case v.Match == nil:
			return fmt.Errorf("Program.Views[%d] has no Match", i)
		case len(v.Set) == 0 && strings.Join(v.Match.SubexpNames(), "") == "":
			return fmt.Errorf("Program.Views[%d] sets no field; name a group, as in (?P<role>leader), or use Set", i)
		}
	}
	return nil
}

func (p Program) checkRestart() error {
	if p.Restart < 0 || p.RestartOnPanic && p.Restart == 0 {
		return fmt.Errorf("Program.Restart is %v; a supervisor needs a positive delay, such as time.Second", p.Restart)
	}
	return nil
}

func (p Program) checkDisk() error {
	if p.MaxDisk < 0 || p.MaxUnsynced < 0 {
		return fmt.Errorf("Program.MaxDisk is %d, and Program.MaxUnsynced is %d; each must be a number of bytes, or 0 for the default", p.MaxDisk, p.MaxUnsynced)
	}
	return nil
}

func (p Program) checkLog() error {
	if p.MaxLog < 0 {
		return fmt.Errorf("Program.MaxLog is %d; it must be a number of bytes, or 0 for the default", p.MaxLog)
	}
	return nil
}

func (p Program) checkOpenFiles() error {
	const least = 4 // the standard streams, and one more
	if n := p.MaxOpenFiles; n != 0 && (n < least || n > wire.MaxDescriptors) {
		return fmt.Errorf("Program.MaxOpenFiles is %d; it must be from %d to %d, or 0 for the default", n, least, wire.MaxDescriptors)
	}
	return nil
}

// checkAssertions refuses a program whose assertions would be lost, unless its options turn them off.
func (p Program) checkAssertions(exe *build.Executable) error {
	const ignore = "to ignore its assertions, put " + sdkOutput + " into Program.Env"
	i := slices.IndexFunc(p.Env, func(v string) bool { return strings.HasPrefix(v, sdkOutput) })
	switch {
	case i >= 0 && p.Env[i] == sdkOutput:
	case i >= 0 && p.Env[i] != sdkOutput+wire.AssertionDevice:
		return fmt.Errorf("Program.Env has %s, so Antithesis assertions would not be checked; remove it or, %s", p.Env[i], ignore)
	case exe.OldSDK:
		return fmt.Errorf("its Antithesis SDK needs cgo, so its assertions cannot be checked; upgrade that to v0.5.0 or later or, %s", ignore)
	}
	return nil
}

func (p Program) checkLinks(tree *mounts.Tree) error {
	for _, name := range slices.Sorted(maps.Keys(p.Files)) {
		if err := tree.CheckFile(path.Join("/", name)); err != nil {
			return guests.FileError{Name: name, Why: fmt.Sprintf(", %v; choose another", err)}
		}
	}
	return nil
}
