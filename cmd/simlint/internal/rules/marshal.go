package rules

import (
	"go/ast"
	"go/types"
	"slices"
)

// checkMarshal judges a call that may be one of encoding/json/v2, which sorts the keys of maps only on request.
func (p *pass) checkMarshal(call *ast.CallExpr) {
	const json = "encoding/json/v2."
	name := p.callee(call)
	value, marshals := map[string]int{json + "Marshal": 0, json + "MarshalWrite": 1, json + "MarshalEncode": 1}[name]
	if !marshals || value >= len(call.Args) {
		return
	}
	sorts := func(arg ast.Expr) bool {
		option, ok := ast.Unparen(arg).(*ast.CallExpr)
		if !ok || p.callee(option) != json+"Deterministic" {
			return false
		}
		on := p.TypesInfo.Types[option.Args[0]].Value
		return on != nil && on.String() == "true"
	}
	if !slices.ContainsFunc(call.Args, sorts) && mayHaveMap(p.TypesInfo.TypeOf(call.Args[value]), map[types.Type]bool{}) {
		p.report(call.Pos(), name+" writes maps in random order", "pass it json.Deterministic(true)")
	}
}

// mayHaveMap reports whether an encoder can reach a map from a value of some type.
func mayHaveMap(t types.Type, seen map[types.Type]bool) bool {
	if t == nil || seen[t] {
		return false
	}
	seen[t] = true
	switch t := t.Underlying().(type) {
	case *types.Map, *types.Interface:
		return true
	case *types.Struct:
		for field := range t.Fields() {
			if (field.Exported() || field.Embedded()) && mayHaveMap(field.Type(), seen) {
				return true
			}
		}
	case interface{ Elem() types.Type }:
		return mayHaveMap(t.Elem(), seen)
	}
	return false
}
