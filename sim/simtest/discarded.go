package simtest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"runtime"
	"slices"

	"distsim/internal/doubt"
)

// discardedOptions has a doubt for each statement of a function that calls a method such as Config.WithClockSkew, and
// drops the result. Neither the compiler nor vet objects to that. Without the source file it finds nothing.
func discardedOptions(caller runtime.Frame) (all doubt.List) {
	name, positions := path.Base(caller.File), token.NewFileSet()
	file, err := parser.ParseFile(positions, name, nil, parser.SkipObjectResolution)
	if err != nil {
		return nil
	}
	line := func(p token.Pos) int { return positions.Position(p).Line }
	for _, decl := range file.Decls {
		if line(decl.Pos()) > caller.Line || line(decl.End()) < caller.Line {
			continue
		}
		for n := range ast.Preorder(decl) {
			if config, option := discardedOption(n); option != "" && givenToSimtest(decl, config) {
				all.Add(doubt.New(doubt.UnusedSetting, "assign the result, as in cfg = cfg."+option+"(…)",
					"Config.%s has no effect, since its result is discarded (%s:%d)", option, name, line(n.Pos())))
			}
		}
	}
	return all
}

// discardedOption returns the names of the variable and the method, if n is such a statement.
func discardedOption(n ast.Node) (config, option string) {
	if statement, ok := n.(*ast.ExprStmt); ok {
		if config, option, _ = callOn(statement.X); slices.Contains(addingOptions, option) {
			return config, option
		}
	}
	return "", ""
}

// givenToSimtest reports whether some code passes a variable to a function of this package, which shows its type.
func givenToSimtest(code ast.Node, variable string) bool {
	isIt := func(arg ast.Expr) bool {
		id, ok := arg.(*ast.Ident)
		return ok && id.Name == variable
	}
	for n := range ast.Preorder(code) {
		if x, _, args := callOn(n); x == "simtest" && slices.ContainsFunc(args, isIt) {
			return true
		}
	}
	return false
}

// callOn takes x.name(args) apart. Any other node gives zeros.
func callOn(n ast.Node) (x, name string, args []ast.Expr) {
	if call, ok := n.(*ast.CallExpr); ok {
		if selector, ok := call.Fun.(*ast.SelectorExpr); ok {
			if id, ok := selector.X.(*ast.Ident); ok {
				return id.Name, selector.Sel.Name, call.Args
			}
		}
	}
	return "", "", nil
}

// addingOptions are the methods that return a Config with more faults.
var addingOptions = []string{"WithClientCrashes", "WithClockSkew", "WithDroppedConnections"}
