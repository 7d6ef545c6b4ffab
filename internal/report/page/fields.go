package page

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"distsim/sim"
)

// roomBesideViews is how many bytes the other fields of nodes with a View may take, before compression.
const roomBesideViews = 16 << 10

// ownFields notes which fields no View shows. Of nodes with a View, it leaves out the largest ones until the rest fit.
func (d *document) ownFields(t *sim.Trace, fields map[uint64][]sim.Field) map[uint64][]sim.Field {
	hasView := map[sim.NodeID]bool{}
	sizes, total := map[string]int{}, 0
	for _, r := range t.Records() {
		hasView[r.Node] = hasView[r.Node] || len(r.Fields) > 0
		for _, f := range fields[r.Seq] {
			size := 0
			if hasView[r.Node] {
				size = 1 + len(f.Text)
			}
			sizes[f.Name] += size
			total += size
		}
	}
	d.Own = slices.SortedFunc(maps.Keys(sizes), func(a, b string) int { return cmp.Or(sizes[b]-sizes[a], cmp.Compare(a, b)) })
	var omitted []string
	for total > roomBesideViews {
		name := d.Own[len(omitted)]
		omitted = append(omitted, name)
		total -= sizes[name]
	}
	if omitted == nil {
		return fields
	}
	d.Note = "Fields that change too often for this report: " + strings.Join(omitted, ", ") + ". 'simctl replay -i' shows them."
	kept := map[uint64][]sim.Field{}
	for _, r := range t.Records() {
		for _, f := range fields[r.Seq] {
			if !hasView[r.Node] || !slices.Contains(omitted, f.Name) {
				kept[r.Seq] = append(kept[r.Seq], f)
			}
		}
	}
	return kept
}
