package rules

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// checkOS bans packages that ask the operating system or the Go runtime, or speak
// to the outside.
func checkOS(p *pass) {
	const (
		disk    = "use the Env's disk; let cmd and tests read real files"
		network = "send messages"
		machine = "do without: scheduler, collector and platform differ from run to run"
	)
	p.banImports(map[string]string{
		"os": disk, "os/...": disk, "io/ioutil": disk,
		"syscall": disk, "golang.org/x/sys/...": disk,
		"path/filepath": "its separator is the platform's; use path",
		"net":           network, "net/...": network,
		"net/netip": "", "net/url": "", // pure values
		"runtime": machine, "runtime/...": machine, "weak": machine, "plugin": machine,
		"log": "it stamps the wall clock; use env.Logf",
	})
	for i := range p.findings {
		p.findings[i].harmless = p.importsForExit(p.findings[i].pos)
	}
}

// importsForExit says whether the import at pos is os, in a file that uses it for
// os.Exit in func main alone: when a program ends, no simulation runs any more.
func (p *pass) importsForExit(pos token.Pos) bool {
	for _, file := range p.Files {
		imported := slices.ContainsFunc(file.Imports, func(s *ast.ImportSpec) bool {
			return s.Pos() == pos && s.Path.Value == `"os"`
		})
		if imported {
			return p.onlyExits(file)
		}
	}
	return false
}

func (p *pass) onlyExits(file *ast.File) bool {
	uses, exits := 0, 0
	ast.PreorderStack(file, nil, func(n ast.Node, around []ast.Node) bool {
		id, ok := n.(*ast.Ident)
		if !ok {
			return true
		}
		if pkg, ok := p.TypesInfo.Uses[id].(*types.PkgName); ok && pkg.Imported().Path() == "os" {
			uses++
			if p.inMain(around) && around[len(around)-1].(*ast.SelectorExpr).Sel.Name == "Exit" {
				exits++
			}
		}
		return true
	})
	return uses > 0 && uses == exits
}

// inMain says whether a node with these around it is a step of the program's main
// function: a function literal in there may run later, inside a simulation.
func (p *pass) inMain(around []ast.Node) bool {
	f, ok := around[1].(*ast.FuncDecl)
	literal := slices.ContainsFunc(around, func(n ast.Node) bool {
		_, is := n.(*ast.FuncLit)
		return is
	})
	return ok && !literal && p.Pkg.Name() == "main" && f.Recv == nil && f.Name.Name == "main"
}
