package simtest

import (
	"fmt"
	"strconv"

	"distsim/faults"
	"distsim/internal/plan/settings"
	"distsim/internal/run"
	"distsim/sim"
)

// serversParam is the size of a kit's cluster in a plan.
const serversParam = "servers"

const mostServers = 99

// systemOfSize is resolved.system for a kit whose test lists sizes, or whose plan names one. Each size is measured on its own.
func (c resolved) systemOfSize(plan faults.Plan, build func(w *sim.World)) (*run.System, []faults.Param, error) {
	size, err := c.sizeOf(plan)
	if err != nil {
		return nil, nil, err
	}
	if c.measured != nil && (c.Kit.Sizes == nil || size != c.Kit.Sizes[0]) {
		m, _ := c.measured.bySize.LoadOrStore(size, &measured{})
		c.measured = m.(*measured)
	}
	c.Kit = settings.Kit{}
	plan.Params = withoutParam(plan.Params, serversParam)
	s, params, err := c.system(plan, func(w *sim.World) {
		settings.Of(w).Servers = size
		build(w)
	})
	return s, append(params, faults.Param{Name: serversParam, Value: strconv.Itoa(size)}), err
}

// sizeOf is the size that a plan names. Without one, a plan with faults or parameters is from before the test listed
// sizes, and has the default. Seeds take the sizes in an order that is independent of their faults, from the first.
func (c resolved) sizeOf(plan faults.Plan) (int, error) {
	text, named := plan.Param(serversParam)
	switch sizes := c.Kit.Sizes; {
	case named:
	case plan.Faults != nil || len(plan.Params) > 0 || plan.Expect != nil:
		return c.Kit.Default, nil
	case plan.Seed <= 1:
		return sizes[0], nil
	default:
		return sizes[sim.Draw(plan.Seed, sim.Identity{Subject: sim.OfPlanner, Name: serversParam, K: 1})%uint64(len(sizes))], nil
	}
	size, err := strconv.Atoi(text)
	if err != nil || size < c.Kit.Least || size > mostServers {
		return 0, fmt.Errorf("the plan's parameter %s is %q; it must be a number from %d to %d", serversParam, text, c.Kit.Least, mostServers)
	}
	if c.Kit.Fixed && size != c.Kit.Default {
		return 0, fmt.Errorf("the plan's parameter %s is %d, but the adapter now sets the size to %d; list sizes in its field Sizes instead, or delete the plan", serversParam, size, c.Kit.Default)
	}
	return size, nil
}

// otherSizes is the line under "not tested" of a kit that runs with one size; nil for any other test.
func (c resolved) otherSizes() []string {
	if c.Kit.NotTested == "" || c.input != nil { // the input may be the size
		return nil
	}
	return []string{c.Kit.NotTested}
}
