package lab

import (
	"embed"
	"fmt"
	"go/parser"
	"go/token"
	"io/fs"
	"slices"
	"strconv"
	"strings"
)

//go:embed watch
var watchSources embed.FS

// watchFolder is where a temporary module has package watch.
const watchFolder = "simctlwatch"

// addWatch adds package watch and its package fmt to the files of a module.
func addWatch(files map[string][]byte) error {
	return fs.WalkDir(watchSources, "watch", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[watchFolder+strings.TrimPrefix(name, "watch")], err = watchSources.ReadFile(name)
		}
		return err
	})
}

// withOwnFmt makes a file of a submission import the package fmt that cannot print to standard output. Its lines keep their numbers.
func withOwnFmt(text []byte, module string) []byte {
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.ImportsOnly)
	if err != nil {
		return text // such code never runs
	}
	for _, spec := range slices.Backward(file.Imports) {
		if pathOf(spec) == "fmt" {
			from := int(spec.Path.Pos() - file.FileStart)
			to := from + 2 + slices.Index(text[from+1:], text[from]) // the parser's end omits carriage returns in a raw string
			text = slices.Concat(text[:from], []byte(strconv.Quote(module+"/"+watchFolder+"/fmt")), text[to:])
		}
	}
	return text
}

// registration is a file that shows the package's variables to package watch.
func (p *codePackage) registration(module string) []byte {
	text := fmt.Appendf(nil, "package %s\n\nimport %s %q\n\nfunc init() {\n", p.name, watchFolder, module+"/"+watchFolder)
	text = fmt.Appendf(text, "\t%s.Variables(map[string]any{\n", watchFolder)
	for _, name := range p.variables {
		text = fmt.Appendf(text, "\t\t%q: &%s,\n", name, name)
	}
	return append(text, "\t})\n}\n"...)
}

// lastTest is a file with an example, which runs when all tests have ended, even the parallel ones.
func (p *codePackage) lastTest(module string) []byte {
	const text = `package %s_test

import watch %q

func Example_simctlFinish() {
	watch.Finish()
	// Output:
}
`
	return fmt.Appendf(nil, text, p.name, module+"/"+watchFolder)
}
