package hunt

import (
	"cmp"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/report/cause"
)

// Known counts the runs of each cause that a team has accepted.
type Known []cause.Tally

// KnownSeeds is how many seeds a known cause lists.
const KnownSeeds = 10

// ReadKnown reads a file of known causes.
func ReadKnown(file string) (Known, error) {
	entries, err := cause.Read(file)
	var known Known
	for _, e := range entries {
		known = append(known, cause.Tally{Entry: e})
	}
	return known, err
}

func (k Known) clone() Known {
	k = slices.Clone(k)
	for i := range k {
		k[i].Seeds, k[i].Narrower = slices.Clone(k[i].Seeds), slices.Clone(k[i].Narrower)
	}
	return k
}

// Named returns a tally for each name: its own, or a new one.
func (k Known) Named(names []string) (all Known) {
	for _, name := range names {
		t := cause.Tally{Entry: cause.Entry{Name: name}}
		if i := slices.IndexFunc(k, func(t cause.Tally) bool { return t.Name == name }); i >= 0 {
			t = k[i]
		}
		all = append(all, t)
	}
	return all
}

// Plans lists the files that the entries name.
func (k Known) Plans() (files []string) {
	for _, t := range k {
		if t.Plan != "" {
			files = append(files, t.Plan)
		}
	}
	return files
}

// Find returns the first tally that accepts a cause; nil if it is not known.
func (k Known) Find(n cause.Names) *cause.Tally {
	for i := range k {
		if k[i].Accepts(n) {
			return &k[i]
		}
	}
	return nil
}

// CountSeed counts the known ones among the causes of a seed. Seeds may come in any order.
func (k Known) CountSeed(seed uint64, all []cause.Names) {
	for i := range k {
		if t := &k[i]; t.Covers(all) {
			t.Count++
			t.Seeds = inserted(t.Seeds, seed)
			t.Seeds = t.Seeds[:min(len(t.Seeds), KnownSeeds)]
		}
	}
}

// CountPlan notes the known ones among the causes of a saved plan.
func (k Known) CountPlan(all []cause.Names) {
	for i := range k {
		k[i].OtherPlan = k[i].Covers(all) || k[i].OtherPlan
	}
}

// Seen reports whether a seed has failed with a known cause.
func (k Known) Seen() bool {
	return slices.ContainsFunc(k, func(t cause.Tally) bool { return t.Count > 0 })
}

// A Size orders failing runs.
type Size struct {
	Faults, Operations int
	Seed               uint64
}

// Less reports whether a run has fewer faults, or else fewer operations, or else a lower seed.
func (s Size) Less(other Size) bool {
	return cmp.Or(s.Faults-other.Faults, s.Operations-other.Operations, cmp.Compare(s.Seed, other.Seed)) < 0
}

// A Group is the failing runs whose first new cause is the same. Its names are the narrower ones.
type Group struct {
	Name     string
	Also     []string // the further new causes in those runs, sorted
	Seeds    []uint64 // in order; none if only saved plans fail so
	Smallest Size     // of those seeds
	Reported bool     // one of its runs had that standing

	plan faults.Plan // of the smallest
}

// AddSeed adds a failing seed. Seeds may come in any order.
func (g *Group) AddSeed(size Size) {
	if len(g.Seeds) == 0 || size.Less(g.Smallest) {
		g.Smallest = size
	}
	g.Seeds = inserted(g.Seeds, size.Seed)
}

// Groups are the new causes of a hunt. The zero value has none.
type Groups struct {
	All    []*Group // in the order in which they were added
	byName map[string]*Group
}

// Of returns the group of a run with some new causes, and adds it if need be.
func (gs *Groups) Of(names ...string) *Group {
	g := gs.byName[names[0]]
	if g == nil {
		g = &Group{Name: names[0]}
		gs.add(g)
	}
	for _, name := range names[1:] {
		if name != g.Name {
			g.Also = inserted(g.Also, name)
		}
	}
	return g
}

func (gs *Groups) add(g *Group) {
	if gs.byName == nil {
		gs.byName = map[string]*Group{}
	}
	gs.byName[g.Name] = g
	gs.All = append(gs.All, g)
}

// BySeed returns the groups in the order of their first seeds, after those that only saved plans have.
func (gs *Groups) BySeed() []*Group {
	return slices.SortedStableFunc(slices.Values(gs.All), func(a, b *Group) int {
		return slices.Compare(a.Seeds[:min(1, len(a.Seeds))], b.Seeds[:min(1, len(b.Seeds))])
	})
}

// HowToAccept is a sentence, and the lines that add some causes to a file of known ones; nil if none of them can be known.
// plans has, by the name of a cause, a plan that fails so, relative to that file.
func (k Known) HowToAccept(groups []*Group, file string, plans map[string]string) []string {
	var entries cause.Known
	for _, g := range groups {
		for _, name := range append([]string{g.Name}, g.Also...) {
			if cause.Unknowable(name) == "" && entries.Index(name) < 0 {
				entries = append(entries, cause.Entry{Name: name, Plan: plans[name]})
			}
		}
	}
	if len(entries) == 0 {
		return nil
	}
	lines := []string{"To accept a cause until it is fixed, add it to " + file + ", with a reason:"}
	for line := range strings.Lines(cause.Template(entries, len(k) == 0)) {
		lines = append(lines, "  "+strings.TrimSuffix(line, "\n"))
	}
	return lines
}

// inserted adds an element to a sorted set.
func inserted[T cmp.Ordered](sorted []T, x T) []T {
	at, found := slices.BinarySearch(sorted, x)
	if found {
		return sorted
	}
	return slices.Insert(sorted, at, x)
}
