package faults

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/plan/planerr"
	"distsim/internal/text/spelling"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Unapplied lists the faults that never struck, and those whose message type or file
// never came their way, in the order of the plan. It is for when the run is over.
func (in *Installed) Unapplied() []planerr.Unapplied {
	why := make([]string, len(in.entries))
	for i, e := range in.entries {
		f, names := e.Fault.(naming)
		switch {
		case !in.struck[i]:
			why[i] = in.waits(e)
		case names && !*in.met[i] && f.missed() != "":
			why[i] = f.missed() + alike(in.stage.world, e.Fault)
		default:
			why[i] = in.unusedLines(i)
		}
	}
	for _, s := range in.skips {
		why[s.Index] = s.Why
	}
	var out []planerr.Unapplied
	for i, e := range in.entries {
		if why[i] != "" {
			out = append(out, planerr.Unapplied{Key: "faults", Index: i, What: e.String(), Why: why[i]})
		}
	}
	return out
}

// nameReader is a visitor that sees the names that a fault spells.
type nameReader struct {
	aims
	names *[]string
}

func (r nameReader) Name(field string, v *string) {
	if !slices.Contains([]string{"contains", "request", "except"}, field) && *v != "" {
		*r.names = append(*r.names, *v)
	}
}

// alike says that a run has no type or file of the name that a fault spells, and which it may
// mean: those whose last part takes the fewest edits to reach.
func alike(w *sim.World, f Fault) string {
	var spelled, found []string
	f.visit(nameReader{func(*Target) {}, &spelled})
	if len(spelled) == 0 {
		return ""
	}
	least := 0
	for _, n := range w.Trace().Names {
		for _, s := range spelled {
			if w.Means(s, n.Name) {
				return "" // there is one, elsewhere
			}
			last := strings.ToLower(lastOf(s))
			d := spelling.Distance(last, strings.ToLower(lastOf(n.Name)))
			if d > len(last)/3 || len(found) > 0 && d > least {
				continue
			}
			if d < least {
				found = nil
			}
			least, found = d, append(found, n.Name)
		}
	}
	if len(found) == 0 {
		return "; nothing in the run has that name"
	}
	return "; nothing in the run has that name: did you mean " + strings.Join(found, " or ") + "?"
}

// lastOf is a type or a file without its package, folder and part.
func lastOf(name string) string { return name[strings.LastIndexAny(name, "./")+1:] }

// waits says what a fault that has neither struck nor been skipped waited for.
func (in *Installed) waits(e Entry) string {
	w := in.stage.world
	switch {
	case e.After.Subject != 0:
		return "the event that it waits for did not occur in the fault phase" + inParts(w, e.After)
	case e.Moment.Of != 0 && e.At <= w.Now():
		return fmt.Sprintf("trigger %v had not fired when faults ended", e.Moment)
	case in.over:
		return fmt.Sprintf("the fault phase ended at %v", in.until)
	default:
		return fmt.Sprintf("the run ended at %v", w.Now())
	}
}

// Unapplied lists the overrides that decided nothing.
func (o *Overriding) Unapplied(w *sim.World) []planerr.Unapplied {
	var out []planerr.Unapplied
	for i, x := range o.list {
		switch {
		case o.used[i]:
			continue
		case o.misfit[i] != "":
			out = append(out, planerr.Unapplied{Key: "overrides", Index: i, What: x.String(), Why: o.misfit[i]})
		default:
			out = append(out, planerr.Unapplied{Key: "overrides", Index: i, What: x.String(), Why: "the run never made this decision" + inParts(w, x.ID) + o.drawnInstead(x.ID)})
		}
	}
	return out
}

// drawnInstead names the draws that a client has made of a kind. They show whether it counts them by operation.
func (o *Overriding) drawnInstead(id sim.Identity) string {
	made, ok := o.draws[drawKind{id.Node, id.Name}]
	switch {
	case !ok || !isClientDraw(id):
		return ""
	case made.first == made.last:
		return fmt.Sprintf("; of this kind it has only %v", made.first)
	}
	return fmt.Sprintf("; of this kind it has %v to %v", made.first, made.last)
}

// Unapplied lists the operations that were not asked as listed.
func (l *Workload) Unapplied(w *sim.World) []planerr.Unapplied {
	if l == nil {
		return nil
	}
	asked := map[history.ID][]any{} // more than once if a client has begun anew
	for _, op := range w.History() {
		asked[op.ID] = append(asked[op.ID], op.Input)
	}
	var out []planerr.Unapplied
	for i, c := range l.Calls {
		if why := c.unapplied(w, asked[c.ID]); why != "" {
			out = append(out, planerr.Unapplied{Key: "workload", Index: i, What: c.String(), Why: why})
		}
	}
	return out
}

// unapplied says why the call is not among what was asked under its name, or "". A protocol of
// another module may ask its operations in other terms than it lists them.
func (c Call) unapplied(w *sim.World, asked []any) string {
	for _, input := range asked {
		op, known := input.(ops.Operation)
		if !known {
			op, known = ops.Listed(c.ID, input)
		}
		if known && ops.Fits(c.Operation(), op) || !known && c.Input != nil {
			return ""
		}
	}
	switch {
	case len(asked) > 0:
		return fmt.Sprintf("its client invoked a different operation with this id: %v", asked[0])
	case c.At > w.Now():
		return fmt.Sprintf("the run ended at %v", w.Now())
	default:
		return "its client never reached this operation"
	}
}

// Unapplied is the reseed, if it never came to that.
func (r *Reseed) Unapplied(w *sim.World, came bool) []planerr.Unapplied {
	if r == nil || came {
		return nil
	}
	return []planerr.Unapplied{{Key: "reseed", Index: 0, What: "after " + r.After.String(), Why: "that event never occurred" + inParts(w, r.After)}}
}

// inParts tells who left the part out of a name how the name is spelled here.
func inParts(w *sim.World, id sim.Identity) string {
	var full []string
	for _, n := range w.Trace().Names {
		if n.Name == id.Name {
			return ""
		}
		if id.Name != "" && w.Means(id.Name, n.Name) {
			full = append(full, n.Name)
		}
	}
	if len(full) == 0 {
		return ""
	}
	return "; the name must include the part: " + strings.Join(full, " or ")
}
