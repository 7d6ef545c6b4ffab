package compose

import (
	"context"
	"errors"
	"slices"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/doubt"
	"distsim/internal/guests"
	"distsim/internal/guests/oci"
	"distsim/internal/hunt"
	"distsim/internal/plan/settings"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// A Test is what simtest runs. Any number of runs may use it at once.
type Test struct {
	Config simtest.Config
	Build  func(*sim.World)
	Notes  []string // on faults that stay on, and on the files of test templates that are not run
	Images []*oci.Image
	Store  hunt.Store // nil: the cache of boots is off, or is not writable
}

// Open finds the programs and images of a project, and prepares the disks of its databases. Its error joins all refusals.
// progress is told of long work, and may be nil.
func Open(ctx context.Context, p *project.Project, progress func(format string, args ...any)) (*Test, error) {
	if err := (guest.Program{}).Internals().CanTrace(); err != nil { // before any image is pulled or built
		return nil, err
	}
	cfg, err := configOf(p)
	refusals := []error{err}
	p, images, err := withImages(ctx, p, progress)
	if err != nil {
		return nil, errors.Join(append(refusals, err)...)
	}
	nodes := nodesOf(p)
	for i := range nodes {
		nodes[i].images = images
		refusals = append(refusals, prepare(p, nodes, i))
	}
	if err := errors.Join(refusals...); err != nil {
		return nil, err
	}
	templates, err := templatesOf(nodes)
	if err != nil {
		return nil, err
	}
	notes := remainingKinds(p.Faults, cfg)
	for _, n := range nodes {
		if n.workload != nil {
			notes = append(notes, n.workload.notes...)
		}
		if n.service.Role == project.Audit {
			cfg.Audit = n.build
		} else if n.service.Role == project.Probe {
			cfg.Probe = n.build
		} else if n.service.Protect && n.id != 0 {
			cfg = cfg.Protect(n.id)
		}
	}
	test := &Test{Config: cfg, Notes: notes, Images: images.found, Store: storeOf(p, nodes)}
	jobs := &jobFinder{test: test, running: map[jobRun]map[uint32]bool{}}
	test.Build = func(w *sim.World) {
		build(w, p, nodes, newScheduler(w, templates, p.Check == ""))
		jobs.serve(w)
		facts := settings.Of(w)
		for _, setting := range slices.Concat(idleFaults(p, cfg.Faults, w), idleSettings(p, cfg.Faults, w)) {
			facts.Doubts.Add(doubt.New(doubt.UnusedSetting, "remove that setting, or give it a target", "the test cannot apply %s", setting))
		}
	}
	return test, nil
}

// prepare sets the build function of a node. Only the first replica of a service reports an error.
func prepare(p *project.Project, nodes []node, i int) (err error) {
	n := &nodes[i]
	if i > 0 && nodes[i-1].service == n.service && nodes[i-1].build == nil {
		return nil
	}
	defer func() {
		switch r := recover().(type) {
		case nil:
		case guests.SetupError:
			err = refusalOf(n.service, r.Err)
		default:
			panic(r)
		}
	}()
	n.build, err = n.program(p, nodes)
	return err
}

// build fills a world.
func build(w *sim.World, p *project.Project, nodes []node, commands *scheduler) {
	world := w.Internals()
	for _, n := range nodes {
		switch {
		case n.service.Role == project.Probe:
			settings.Of(w).ProbeName = n.label()
			continue
		case n.workload != nil:
			w.AddClient(commands.add(&n))
		case n.id.IsServer():
			w.AddServer(n.build)
		case n.id.IsClient():
			w.AddClient(n.build)
		default:
			continue
		}
		world.Name(uint32(n.id), n.label())
	}
	state, facts := world.State(), settings.Of(w)
	facts.Order = orderOf(p, nodes, facts.Rules)
	if facts.Rules.Has(semantics.StopSignals) {
		facts.Stops = stopsOf(nodes)
	}
	if facts.Rules.Has(semantics.MovesWithoutImages) {
		facts.Movable = movable(nodes)
		facts.NoMoves = slices.Contains(p.Faults, "-recreate")
	}
	state.Held = slices.Clone(state.Commands.Nodes)
	for _, s := range facts.Order {
		if len(s.Needs) > 0 {
			state.Held = slices.Concat(state.Held, s.Servers)
		}
	}
}
