package lab

import (
	"fmt"
	"go/ast"
	"go/doc"
	"maps"
	"path"
	"slices"
	"strings"

	"distsim/internal/self"
)

// importsFile lists the further packages that an exercise allows, one on each line.
const importsFile = "imports.txt"

// harmless are the packages that every submission may import. None opens a file or a socket of the caller's choice, starts
// a process, reads the environment, writes to arbitrary memory or exits with 0. Only fmt reaches standard output; see withOwnFmt.
var harmless = strings.Fields(`
	bufio bytes cmp container/heap container/list container/ring context crypto/md5 crypto/sha1 crypto/sha256 crypto/sha512
	encoding encoding/base64 encoding/binary encoding/gob encoding/hex encoding/json errors fmt hash hash/crc32 hash/crc64 hash/fnv
	io iter log log/slog maps math math/big math/bits math/rand math/rand/v2 regexp slices sort strconv strings sync sync/atomic
	time unicode unicode/utf8 ` + self.Module + "/sim " + self.Module + "/sim/history")

// Refusal says why the code of a submission must not run, or is "". The code is given by the paths of its files in a module.
func (e *Exercise) Refusal(module string, code map[string][]byte) string {
	packages, _ := parsePackages(code) // code that cannot be parsed never runs
	for _, name := range slices.Sorted(maps.Keys(code)) {
		for _, imported := range importsOf(map[string][]byte{name: code[name]}) {
			folder, isOwn := strings.CutPrefix(imported, module+"/")
			isOwn = isOwn && hasFolder(code, folder) && !strings.HasPrefix(strings.ToLower(folder), watchFolder)
			if !isOwn && !e.allows(imported) {
				return fmt.Sprintf("%s imports %q, which this exercise does not allow; use sim.Env for the disk, the network and the clock", name, imported)
			}
		}
	}
	for _, folder := range slices.Sorted(maps.Keys(packages)) {
		if directive := packages[folder].linkerDirective(); directive != "" {
			return fmt.Sprintf("the code has the directive %s, which no exercise allows; remove it", directive)
		}
	}
	if top := packages["."]; top != nil {
		return e.tampering(top)
	}
	return ""
}

func (e *Exercise) allows(imported string) bool {
	return slices.Contains(harmless, imported) || imported != "C" && slices.Contains(strings.Fields(string(e.Files[importsFile])), imported)
}

func hasFolder(code map[string][]byte, folder string) bool {
	for name := range code {
		if path.Dir(name) == folder {
			return true
		}
	}
	return false
}

// linkerDirective is the first directive that reaches code without importing it, or "".
func (p *codePackage) linkerDirective() string {
	for _, file := range p.files {
		for _, group := range file.Comments {
			for _, comment := range group.List {
				if strings.HasPrefix(comment.Text, "//go:linkname") || strings.HasPrefix(comment.Text, "//go:cgo_") {
					return strings.Fields(comment.Text)[0]
				}
			}
		}
	}
	return ""
}

// tampering says how a package could change what the tests inside it do, or is "".
func (e *Exercise) tampering(p *codePackage) string {
	tests := &codePackage{}
	for _, name := range slices.Sorted(maps.Keys(e.Files)) {
		if !isTest(name) {
			continue
		}
		if file, err := parseFile(name, e.Files[name]); err == nil && file.Name.Name == p.name {
			tests.add(file)
		}
	}
	for _, name := range p.foreignNames() {
		if slices.Contains(tests.variables, name) {
			return fmt.Sprintf("the code uses %s, a variable of the tests; keep all state in your nodes", name)
		}
	}
	for _, name := range tests.foreignNames() {
		isRedefined := slices.ContainsFunc(p.files, func(file *ast.File) bool { return file.Scope.Lookup(name) != nil })
		if isRedefined && doc.IsPredeclared(name) {
			return fmt.Sprintf("the code redefines Go's %s, which the tests use; rename or remove yours", name)
		}
	}
	return ""
}

// foreignNames are the names that a file of the package uses but does not declare.
func (p *codePackage) foreignNames() (names []string) {
	for _, file := range p.files {
		for _, name := range file.Unresolved {
			names = append(names, name.Name)
		}
	}
	return names
}
