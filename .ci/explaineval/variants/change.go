package variants

import (
	"fmt"
	"go/ast"
	"go/token"
	"maps"
	"slices"
	"strings"
)

// change is what one patch does to one package, declaration by declaration.
type change struct {
	bug           int
	dir           string
	before, after decls

	added    map[string]bool // new declarations, which keep their names
	switched map[string]bool // functions with the same signature: the original calls the variant
	renamed  map[string]bool // constants, variables and functions with another signature: only variants use them

	newFields, oldFields []field // that only the patched code has, or only the original
	closures             bool    // a function literal has changed
}

type field struct{ of, name string }

func (c *change) suffix() string { return fmt.Sprintf("_bug%d", c.bug) }

func (c *change) copied(key string) bool { return c.added[key] || c.switched[key] || c.renamed[key] }

// classify sorts the declarations that differ. The error says why the patch cannot be switched.
func (c *change) classify() error {
	c.added, c.switched, c.renamed = map[string]bool{}, map[string]bool{}, map[string]bool{}
	for _, key := range c.before.keys() {
		if strings.Contains(key, ".") && token.IsExported(c.before[key].name) && c.after[key] == nil {
			return fmt.Errorf("it removes the method %s, which may implement an interface", key)
		}
	}
	for _, key := range c.after.keys() {
		switch old, d := c.before[key], c.after[key]; {
		case old == nil && d.iota:
			return fmt.Errorf("it adds %s, which depends on iota", key)
		case old == nil:
			c.added[key] = true
		case old.code == d.code:
		case fields(old.node) != nil && fields(d.node) != nil:
			if err := c.compareFields(key); err != nil {
				return err
			}
		default:
			if err := c.vary(key); err != nil {
				return err
			}
		}
	}
	return c.varyUsers()
}

// varyUsers also gives a variant to each declaration that uses a renamed one.
func (c *change) varyUsers() error {
	for grown := len(c.renamed) > 0; grown; {
		grown = false
		for _, key := range c.after.keys() {
			if !c.copied(key) && len(c.uses(c.after[key].node)) > 0 {
				if err := c.vary(key); err != nil {
					return err
				}
				grown = true
			}
		}
	}
	return nil
}

func (c *change) vary(key string) error {
	d := c.after[key]
	f, isFunc := d.node.(*ast.FuncDecl)
	old, wasFunc := c.before[key].node.(*ast.FuncDecl)
	_, isType := d.node.(*ast.TypeSpec)
	switch {
	case isFunc && wasFunc && signature(f) == signature(old):
		c.switched[key] = true
	case isType || d.iota:
		return fmt.Errorf("it changes %s, of which there cannot be two versions", key)
	case token.IsExported(d.name):
		return fmt.Errorf("it changes the value or signature of %s, which other packages may use", key)
	case isFunc && f.Recv != nil && c.members(d.name) > 1:
		return fmt.Errorf("it changes the signature of %s, and another method or field has that name", key)
	default:
		c.renamed[key] = true
	}
	c.closures = c.closures || !slices.Equal(closures(c.before[key].node), closures(d.node))
	return nil
}

func (c *change) compareFields(key string) error {
	old, now := fields(c.before[key].node), fields(c.after[key].node)
	for _, name := range slices.Sorted(maps.Keys(now)) {
		switch {
		case old[name] == nil && (strings.HasPrefix(name, embedded) || c.after[key].node.(*ast.TypeSpec).TypeParams != nil):
			return fmt.Errorf("it adds an embedded field, or a field of a generic type, to %s", key)
		case old[name] == nil:
			c.newFields = append(c.newFields, field{key, name})
		case code(old[name]) != code(now[name]):
			return fmt.Errorf("it changes the type of %s.%s", key, name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(old)) {
		if now[name] == nil {
			c.oldFields = append(c.oldFields, field{key, name})
		}
	}
	return nil
}

// members counts the package's methods and fields of a name.
func (c *change) members(name string) (n int) {
	for key, d := range c.after {
		if strings.HasSuffix(key, "."+name) || fields(d.node)[name] != nil {
			n++
		}
	}
	return n
}

// uses returns the identifiers in a node that stand for renamed declarations. It has no types: a local
// variable of such a name is renamed as well, which does no harm.
func (c *change) uses(n ast.Node) (found []*ast.Ident) {
	member := map[*ast.Ident]bool{}
	for n := range ast.Preorder(n) {
		switch n := n.(type) {
		case *ast.FuncDecl:
			member[n.Name] = n.Recv != nil
		case *ast.SelectorExpr:
			member[n.Sel] = true
		case *ast.KeyValueExpr:
			if key, ok := n.Key.(*ast.Ident); ok && c.members(key.Name) > 0 {
				member[key] = true
			}
		case *ast.StructType:
			for _, f := range n.Fields.List {
				for _, name := range f.Names {
					member[name] = true
				}
			}
		case *ast.Ident:
			if c.isRenamed(n.Name, member[n]) {
				found = append(found, n)
			}
		}
	}
	return found
}

func (c *change) isRenamed(name string, member bool) bool {
	for key := range c.renamed {
		if member && strings.HasSuffix(key, "."+name) || !member && key == name {
			return true
		}
	}
	return false
}

// names are the names that the change adds to the package, which no other patch may add.
func (c *change) names() []string {
	all := slices.Sorted(maps.Keys(c.added))
	for _, f := range c.newFields {
		all = append(all, f.of+"."+f.name)
	}
	return all
}
