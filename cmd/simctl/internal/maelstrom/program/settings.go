package program

import (
	"debug/buildinfo"
	"debug/elf"
	"errors"
	"fmt"
	"io"
	"strings"

	"distsim/internal/lazyregexp"
)

// settingsOf returns the build settings that select the behaviour of a Go executable, as in Spec.Build.
func settingsOf(info *buildinfo.BuildInfo, f io.ReaderAt) (settings []string, err error) {
	for _, s := range info.Settings {
		switch s.Key {
		case "-tags", "-ldflags":
			settings = append(settings, settingsIn(s.Key, s.Value)...)
		case "-trimpath": // the go command then leaves -ldflags out
			linked, err := linkedStrings(f)
			if err != nil {
				return nil, err
			}
			settings = append(settings, linked...)
		case "GOEXPERIMENT":
			if here, _ := goCommand(".", "env", "GOEXPERIMENT"); here != s.Value {
				return nil, fmt.Errorf("it was built with GOEXPERIMENT=%s, and must be compiled again; set that variable, or give --bin the folder of its main package", s.Value)
			}
		}
	}
	return settings, nil
}

// DefaultSettings are those that GOFLAGS gives to a Go program that is built from its sources.
func DefaultSettings() (settings []string) {
	flags, _ := goCommand(".", "env", "GOFLAGS") // without a go command there is nothing to build
	for _, flag := range words(flags) {
		name, value, _ := strings.Cut(flag, "=")
		settings = append(settings, settingsIn("-"+strings.TrimLeft(name, "-"), value)...)
	}
	return settings
}

// settingsIn finds the settings in a flag of go build.
func settingsIn(flag, value string) (settings []string) {
	if flag == "-tags" && value != "" {
		return []string{"-tags=" + strings.Join(strings.Fields(value), ",")}
	}
	if flag != "-ldflags" {
		return nil
	}
	if !strings.HasPrefix(strings.TrimLeft(value, ` '"`), "-") { // a pattern of packages comes first
		_, value, _ = strings.Cut(value, "=")
	}
	all := words(value)
	for i, word := range all {
		if word = "-" + strings.TrimLeft(word, "-"); word == "-X" && i+1 < len(all) {
			settings = append(settings, "-X="+all[i+1])
		} else if strings.HasPrefix(word, "-X=") {
			settings = append(settings, word)
		}
	}
	return settings
}

var word = lazyregexp.New(`'[^']*'|"[^"]*"|\S+`)

// words splits a list of flags as the go command does: only a whole word can be quoted.
func words(text string) []string {
	all := word.FindAllString(text, -1)
	for i, w := range all {
		if len(w) >= 2 && (w[0] == '"' || w[0] == '\'') {
			all[i] = w[1 : len(w)-1]
		}
	}
	return all
}

// linkedStrings finds what -X has set in the symbol table, where the linker names the text of a variable NAME.str.
func linkedStrings(r io.ReaderAt) (settings []string, err error) {
	unknown := errors.New("it was built with -trimpath and has no symbol table, so what -ldflags has set is unknown, and it cannot be compiled again; " +
		"build it without -trimpath, or give --bin the folder of its main package")
	f, err := elf.NewFile(r)
	if err != nil {
		return nil, unknown
	}
	symbols, err := f.Symbols()
	if err != nil {
		return nil, unknown
	}
	for _, s := range symbols {
		name, ok := strings.CutSuffix(s.Name, ".str")
		if !ok || !strings.Contains(name, ".") || strings.HasPrefix(name, "runtime.") || int(s.Section) >= len(f.Sections) || f.Sections[s.Section].Name != ".rodata" {
			continue
		}
		section := f.Sections[s.Section]
		text := make([]byte, min(s.Size, 1<<20))
		if _, err := section.ReadAt(text, int64(s.Value-section.Addr)); err != nil {
			return nil, unknown
		}
		settings = append(settings, "-X="+name+"="+strings.TrimSuffix(string(text), "\x00"))
	}
	return settings, nil
}

// goFlags turns settings into the values of -tags and -ldflags.
func goFlags(settings []string) (tags, linkFlags string) {
	for _, s := range settings {
		if list, ok := strings.CutPrefix(s, "-tags="); ok {
			tags = list
		} else if strings.Contains(s, "'") {
			linkFlags += ` "` + s + `"`
		} else {
			linkFlags += ` '` + s + `'`
		}
	}
	return tags, strings.TrimSpace(linkFlags)
}
