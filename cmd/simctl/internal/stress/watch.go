package stress

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"path/filepath"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/stress/cluster"
	"distsim/internal/golist"
	"distsim/internal/guests/rewrite"
	"distsim/internal/guests/suite"
	"distsim/internal/guests/testbinary"
)

// NoServer is the Options.Server with which not even those of a lab are watched.
const NoServer = "none"

// safetyKind is the Outcome.Kind of a violation of Raft's safety.
const safetyKind = "safety"

// watching is how the servers and RPCs of a package are observed.
type watching struct {
	on        bool
	overlay   string // see suite.Target
	constants map[string]map[string]string
	unchecked string // why Raft's safety is not checked, or ""
}

// buildGuest compiles the tests with their servers watched. If that fails in a lab, it compiles them as they are.
func (p *Package) buildGuest(ctx context.Context) (suite.Binary, error) {
	problem := p.rewrite(ctx)
	if problem != nil && p.namesServer() {
		return nil, problem
	}
	if problem != nil && len(p.State) > 0 {
		return nil, stateError(problem)
	}
	if problem == nil {
		binary, err := testbinary.Build(p.target(false))
		if err == nil || p.watch.overlay == "" || p.namesServer() || len(p.State) > 0 {
			return binary, err
		}
		problem = err
	}
	p.watch = watching{}
	if !errors.Is(problem, rewrite.ErrNoRaft) {
		p.watch.unchecked = "its servers can be neither watched nor paced: " + strings.Join(strings.Fields(problem.Error()), " ")
	}
	return testbinary.Build(p.target(false))
}

func (o *Options) namesServer() bool { return o.Server != "" && o.Server != NoServer }

// rewrite sets p.watch.
func (p *Package) rewrite(ctx context.Context) error {
	if !p.namesServer() && !p.isLab() && len(p.State) == 0 {
		return nil
	}
	packages, err := p.watchedPackages(ctx)
	if err != nil {
		return err
	}
	var r *rewrite.Result
	paced := p.ImportPath
	if p.Unpaced {
		paced = ""
	}
	if !p.namesServer() {
		r, err = rewrite.Lab(packages, p.Server != NoServer, paced, p.stateFields())
	} else {
		typeName, idField, _ := strings.Cut(p.Server, ":")
		r, err = rewrite.Servers(packages, typeName, idField, p.RPC, paced)
	}
	if err != nil {
		return err
	}
	overlay, err := json.Marshal(r.Files)
	p.watch = watching{p.Server != NoServer, string(overlay), r.Constants, r.Unchecked}
	return err
}

// watchedPackages are those that the tests use of their own module, and net/rpc.
func (p *Package) watchedPackages(ctx context.Context) (all []rewrite.Package, err error) {
	flags := []string{"-e", "-deps", "-test", "-buildvcs=false"}
	listed, err := golist.In(ctx, p.from).List("ImportPath,Dir,Module,GoFiles", slices.Concat(flags, p.buildFlags(), []string{"--", p.ImportPath})...)
	if err != nil {
		return nil, err
	}
	seen := map[string]bool{}
	for _, src := range listed {
		path := src.Path()
		if path != "net/rpc" && (!isNearby(src.Module) || path == p.ImportPath+".test") {
			continue
		}
		pkg := rewrite.Package{ImportPath: path}
		for _, name := range src.GoFiles {
			if file := filepath.Join(src.Dir, name); !seen[file] {
				seen[file] = true
				pkg.Files = append(pkg.Files, file)
			}
		}
		all = append(all, pkg)
	}
	return all, nil
}

// observe has a process report its servers: in detail if its steps are recorded, and else only for the check.
func (p *Package) observe(process *suite.Process) *cluster.Run {
	_, idField, _ := strings.Cut(p.Server, ":")
	r := &cluster.Run{IDField: idField, Constants: p.watch.constants, Named: p.namedState()}
	process.ObservedDetail = process.Step != nil
	if p.watch.on && (process.ObservedDetail || p.watch.unchecked == "") {
		process.Observed = r.Add
	}
	return r
}

// takeServers completes an outcome. A violation comes before any failure of the test, and takes its place.
func (p *Package) takeServers(o *Outcome, r *cluster.Run, detailed bool) {
	if detailed {
		o.servers = r
	}
	o.unchecked = cmp.Or(p.watch.unchecked, r.Unchecked)
	if o.stateUnchecked = r.NamedUnchecked; r.NamedUnchecked != "" {
		o.Notes = append(o.Notes, "the check of --state ends early: "+r.NamedUnchecked)
	}
	o.silent = r.HadSilentLeader()
	if r.Violation == nil {
		return
	}
	later := "the test itself does not notice"
	if o.Kind != "" {
		later = "later: " + o.Summary
	}
	o.Kind, o.key = safetyKind, safetyKind+" "+r.Violation.Property
	o.Summary = r.Violation.Text + "; " + later
	o.violator = r.Violation.Test
	o.Skipped, o.Unmatched = false, false
}

// noteUnchecked says why Raft's safety has not been checked.
func (p *Package) noteUnchecked(o *Outcome) {
	why := o.unchecked
	if o.Test.traced && p.Server != NoServer {
		why = "the servers of a native program cannot be watched"
	}
	if note := "Raft's safety is not checked: " + why; why != "" && p.isLab() && !slices.Contains(o.Notes, note) {
		o.Notes = append(slices.Clip(o.Notes), note)
	}
}

// Watches reports whether the runs of a test can show servers.
func (p *Package) Watches(t Test) bool { return p.watch.on && !t.traced }

// AddServers repeats a run that lacks the details of its servers, as one that has passed does.
func (p *Package) AddServers(o *Outcome) (err error) {
	if o.servers == nil {
		_, err = p.confirm(o)
	}
	return err
}
