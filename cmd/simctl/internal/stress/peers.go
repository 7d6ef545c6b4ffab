package stress

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/golist"
)

// findPeers returns the programs that the tester of a lab starts: each file main/NAME.go of the module whose NAME is a
// string in the code. starters has the declarations that lead to such a string. It goes by names alone, so it may have too many.
func (p *Package) findPeers() (peers []string, starters map[string]bool) {
	own := slices.DeleteFunc(slices.Clone(p.tiers.sources), func(s golist.Package) bool { return s.Module.Path != p.source.Module.Path })
	if !slices.ContainsFunc(own, func(s golist.Package) bool { return slices.Contains(s.Imports, "os/exec") }) {
		return nil, nil
	}
	users := mentions{}
	for _, s := range own {
		for _, file := range s.GoFiles {
			users.addFile(filepath.Join(s.Dir, file))
		}
	}
	starters = map[string]bool{}
	for word := range users {
		name, err := strconv.Unquote(word)
		file := filepath.Join(p.source.ModuleDir(), "main", name+".go")
		if err == nil && !strings.Contains(name, "/") && exists(file) {
			peers = append(peers, file)
			users.follow(word, starters)
		}
	}
	slices.Sort(peers)
	return slices.Compact(peers), starters
}

// mentions has, for each identifier and quoted string, the functions, variables and constants whose code contains it.
type mentions map[string][]string

func (m mentions) addFile(name string) {
	file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
	if err != nil { // see Package.checkSyntax
		return
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			m.add(n.Name.Name, n)
		case *ast.ValueSpec:
			for _, name := range n.Names {
				m.add(name.Name, n)
			}
		default:
			return true
		}
		return false
	})
}

func (m mentions) add(user string, code ast.Node) {
	if user == "_" {
		return
	}
	for n := range ast.Preorder(code) {
		switch n := n.(type) {
		case *ast.Ident:
			m[n.Name] = append(m[n.Name], user)
		case *ast.BasicLit:
			m[n.Value] = append(m[n.Value], user)
		}
	}
}

// follow adds the direct and indirect users of a word to a set.
func (m mentions) follow(word string, found map[string]bool) {
	for _, user := range m[word] {
		if !found[user] {
			found[user] = true
			m.follow(user, found)
		}
	}
}
