package account

import (
	"slices"
	"strconv"
	"strings"

	"distsim/internal/describe/values"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// merged is the changes of a node's View, and those of its fields that say something else.
func (x *index) merged(node sim.NodeID, view []Change, fields []values.Change) []Change {
	all := slices.Clone(view)
	for _, f := range fields {
		shows := func(v Change) bool {
			return same(v.To, f.To) && (isNamesake(v, f) || x.aliases[nodeField{node, f.Field}] == v.Field)
		}
		if !slices.ContainsFunc(view, shows) {
			all = append(all, Change(f))
		}
	}
	return all
}

func same(a, b string) bool { return strings.Trim(a, `"`) == strings.Trim(b, `"`) }

// isNamesake reports whether a field has the name of a View's field. Unless it is a number, its struct may have that name.
func isNamesake(view Change, f values.Change) bool {
	name, owner := phrase.LastName(view.Field), strings.TrimSuffix(Change(f).owner(), ".")
	_, notANumber := strconv.Atoi(f.To)
	return strings.EqualFold(name, phrase.LastName(f.Field)) || notANumber != nil && strings.EqualFold(name, phrase.LastName(owner))
}

type nodeField struct {
	node sim.NodeID
	name string
}

// findAliases finds the fields that a View shows under another name, such as meta.Epoch as term. Such a field has changed
// at least twice, and the View's field has always changed in the same way. That has no other alias, and no namesake.
func (x *index) findAliases() {
	var fields []nodeField
	times, candidates, taken := map[nodeField]int{}, map[nodeField][]string{}, map[nodeField]bool{}
	for seq := x.first; seq <= x.end; seq++ {
		node := x.trace.At(seq).Node
		for _, f := range x.values.Steps[seq].Changes {
			field, alike := nodeField{node, f.Field}, []string(nil)
			for _, v := range x.views[seq] {
				switch {
				case !same(v.To, f.To):
				case isNamesake(v, f):
					taken[nodeField{node, v.Field}] = true
				case same(v.From, f.From) && (times[field] == 0 || slices.Contains(candidates[field], v.Field)):
					alike = append(alike, v.Field)
				}
			}
			candidates[field] = alike
			times[field]++
			if times[field] == 2 {
				fields = append(fields, field)
			}
		}
	}
	x.aliases = map[nodeField]string{}
	for _, field := range fields {
		for _, name := range candidates[field] {
			if shown := (nodeField{field.node, name}); !taken[shown] {
				x.aliases[field], taken[shown] = name, true
				break
			}
		}
	}
}
