package program

import (
	"context"
	"debug/buildinfo"
	"debug/elf"
	"debug/gosym"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"distsim/internal/child"
	"distsim/internal/golist"
	"distsim/internal/guests/stdio"
	"distsim/internal/guests/stdionode"
)

// openGo builds a folder, or a single file.
func (s Spec) openGo(path string) (*Program, error) {
	if runtime.GOOS != "linux" {
		return nil, ErrGoNeedsLinux
	}
	dir, pkg := path, "."
	if info, err := os.Stat(path); err == nil && !info.IsDir() {
		dir, pkg = filepath.Dir(path), filepath.Base(path)
	}
	tags, linkFlags := goFlags(s.Build)
	node, digest, err := stdionode.Compile(stdio.Source{Name: filepath.Base(absolute(path)), Dir: absolute(dir), Package: pkg, Tags: tags, LinkFlags: linkFlags, Env: apply(nil, s.Env), Secrets: s.Secrets()})
	if errors.Is(err, errors.ErrUnsupported) && path != s.Path && filepath.Ext(s.Path) != ".go" { // an executable, as with cgo
		err = needsTracer{err}
	}
	if err != nil {
		return nil, fmt.Errorf("cannot build it: %w", err)
	}
	version, _ := goCommand(dir, "env", "GOVERSION") // the build has just used that command
	s.Path, s.Dir = path, ""
	return &Program{Spec: s, Node: node, Runtime: "Go " + strings.TrimPrefix(version, "go"), Digest: digest, Simulated: true,
		sources: func() []string { return goSources(dir, pkg, tags) }}, nil
}

// goSources are the files of a package, and of those that it imports from its own module.
func goSources(dir, pkg, tags string) (files []string) {
	all, _ := golist.In(context.Background(), dir).List("Dir,Standard,Module,GoFiles", "-deps", "-tags="+tags, pkg) // it has just been built
	for _, p := range all {
		if p.Standard || p.Module.Path != "" && !p.Module.Main {
			continue
		}
		for _, name := range p.GoFiles {
			files = append(files, filepath.Join(p.Dir, name))
		}
	}
	return files
}

// openGoFile builds the package of a file, or the file alone if its folder holds several programs.
func (s Spec) openGoFile(file string) (*Program, error) {
	p, err := s.openGo(filepath.Dir(file))
	if err != nil && strings.Contains(err.Error(), " redeclared in this block") {
		return s.openGo(file)
	}
	return p, err
}

func isGo(f io.ReaderAt) bool {
	_, err := buildinfo.Read(f)
	return err == nil
}

// openGoExecutable finds the sources of an executable, as a guest must be compiled again.
func (s Spec) openGoExecutable(f io.ReaderAt) (*Program, error) {
	if runtime.GOOS != "linux" {
		return nil, ErrGoNeedsLinux
	}
	info, err := buildinfo.Read(f)
	if err == nil {
		s.Build, err = settingsOf(info, f)
	}
	if err == nil {
		err = s.Check()
	}
	if err != nil {
		return nil, needsTracer{err}
	}
	if file := mainFile(f); filepath.IsAbs(file) {
		if _, err := os.Stat(file); err == nil {
			return s.openGoFile(relative(file))
		}
	}
	for _, from := range []string{".", filepath.Dir(s.Path)} {
		if p, err := golist.In(context.Background(), from).First("Dir", "--", info.Path); err == nil && p.Dir != "" {
			return s.openGo(relative(p.Dir))
		}
	}
	return nil, needsTracer{fmt.Errorf("a Go program is compiled again for the simulator, but the sources of this one (package %s) were not found; "+
		"give --bin the folder of its main package", info.Path)}
}

// mainFile is the source file of main.main as the line table has it, or "".
func mainFile(r io.ReaderAt) string {
	f, err := elf.NewFile(r)
	if err != nil || f.Section(".gopclntab") == nil || f.Section(".text") == nil {
		return ""
	}
	data, err := f.Section(".gopclntab").Data()
	if err != nil {
		return ""
	}
	table, err := gosym.NewTable(nil, gosym.NewLineTable(data, f.Section(".text").Addr))
	if err != nil || table.LookupFunc("main.main") == nil {
		return ""
	}
	file, _, _ := table.PCToLine(table.LookupFunc("main.main").Entry)
	return file
}

// relative spells a path below the working directory as a user would.
func relative(dir string) string {
	if rel, err := filepath.Rel(absolute("."), dir); err == nil && filepath.IsLocal(rel) {
		return rel
	}
	return dir
}

func goCommand(dir string, args ...string) (string, error) {
	return child.Go(context.Background(), dir, nil, args...)
}
