package planfile

import (
	"math"
	"slices"

	"distsim/faults"
	"distsim/internal/plan/planerr"
	"distsim/internal/semantics"
	"distsim/internal/text/textfile"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Decode reads a plan. name is the file's name for messages. The error, if any,
// is an *Error, or Errors when there are several.
func Decode(name string, data []byte) (faults.Plan, error) {
	return DecodeFor(name, data, func(string) ops.Vocabulary { return nil })
}

// DecodeFor is Decode for protocols beside those of ops.Vocabularies: asks gives the
// vocabulary of a scenario's clients, by its name, and goes before the others where two
// have a verb in common.
func DecodeFor(name string, data []byte, asks func(scenario string) ops.Vocabulary) (faults.Plan, error) {
	return DecodeNamed(name, data, asks, func() map[sim.NodeID]string { return nil })
}

// DecodeNamed is DecodeFor for a plan that may call nodes by their names, as in sim.Trace.NodeNames. It calls names
// only if the plan has a node that is not numbered. A symbolic target, such as leader, goes before a name.
func DecodeNamed(name string, data []byte, asks func(scenario string) ops.Vocabulary, names func() map[sim.NodeID]string) (faults.Plan, error) {
	if isRapidFailFile(data) {
		return faults.Plan{}, &Error{name, 1, 1, rapidFailFile}
	}
	root, err := parse(name, data)
	if err != nil {
		return faults.Plan{}, err
	}
	if root == nil {
		return faults.Plan{}, &Error{name, 1, 1, "the file is empty; a plan begins with version: 1"}
	}
	d := &decoder{file: name, names: names}
	p := d.plan(root, asks)
	if root.shape != mapping {
		text, _ := textfile.Decode(data) // parse has reported an error
		return p, foreign(text, d.result())
	}
	if len(d.errs) == 0 {
		if err := p.Check(); err != nil {
			d.fail(root.reach(planerr.PathOf("", err)...), "%v", err)
		}
	}
	return p, d.result()
}

// result is the errors found, in the order of the file.
func (d *decoder) result() error {
	switch n := len(d.errs); {
	case n == 0:
		return nil
	case n == 1:
		return d.errs[0]
	}
	sortErrors(d.errs)
	return d.errs[:min(len(d.errs), maxErrors)]
}

func (d *decoder) plan(root *node, asks func(string) ops.Vocabulary) faults.Plan {
	f := d.mapping(root, "a plan")
	if root.shape != mapping {
		return faults.Plan{}
	}
	p := faults.Plan{Version: d.version(f)}
	if p.Version != faults.Version { // another version may have other keys
		return p
	}
	if n := f.need("scenario", "raft"); n != nil {
		p.Scenario, _ = d.text(n, "scenario")
	}
	d.own = asks(p.Scenario) // before any node is read, as the scenario may change their names
	d.run(f, &p)
	if n := f.take("expect"); n != nil {
		p.Expect = d.expect(n, fingerprint(root))
	}
	if n := f.take("unpinned"); n != nil && p.Expect != nil { // users delete expect to edit a plan
		p.Expect.Unpinned = d.unpinned(n, p.Scenario)
	}
	f.done()
	return p
}

// run reads the keys that decide the run of a scenario.
func (d *decoder) run(f *fields, p *faults.Plan) {
	if n := f.take("params"); n != nil {
		p.Params = d.params(n)
	}
	if n := f.need("seed", "1"); n != nil {
		p.Seed = d.natural(n, "seed", 0)
	}
	if n := f.take("semantics"); n != nil {
		p.Semantics = d.semantics(n)
	}
	if n := f.take("date"); n != nil {
		p.Date = d.date(n)
	}
	if n := f.take("file_system"); n != nil {
		p.FileSystem, _ = d.text(n, "file_system")
	}
	if n := f.take("start"); n != nil {
		p.Start = d.instant(n, "start")
	}
	if n := f.take("settle"); n != nil {
		p.Settle = d.duration(n, "settle", false)
	}
	if n := f.take("min_chaos"); n != nil {
		p.MinChaos = d.duration(n, "min_chaos", false)
	}
	if n := f.take("max_chaos"); n != nil {
		p.MaxChaos = d.duration(n, "max_chaos", false)
	}
	if n := f.take("full_recovery"); n != nil {
		p.FullRecovery = d.flag(n, "full_recovery")
	}
	if n := f.take("calm"); n != nil {
		p.Calm = d.flag(n, "calm")
	}
	if n := f.take("faults"); n != nil {
		p.Faults = d.entries(n)
	}
	if n := f.take("overrides"); n != nil {
		p.Overrides = d.overrides(n)
	}
	if n := f.take("workload"); n != nil {
		d.known = slices.Concat(append([]ops.Vocabulary{d.own}, ops.Vocabularies()...)...)
		p.Workload, p.Quotas = d.workload(n)
	}
	if n := f.take("reseed"); n != nil {
		p.Reseed = d.reseed(n)
	}
}

func (d *decoder) unpinned(n *node, scenario string) *faults.Plan {
	p := &faults.Plan{Version: faults.Version, Scenario: scenario}
	f := d.mapping(n, "unpinned")
	d.run(f, p)
	f.done()
	if err := p.Check(); err != nil && len(d.errs) == 0 {
		d.fail(n.reach(planerr.PathOf("", err)...), "%v", err)
	}
	return p
}

func (d *decoder) version(f *fields) int {
	n := f.need("version", "1")
	if n == nil {
		return 0
	}
	v := d.natural(n, "version", 1)
	if v != faults.Version && len(d.errs) == 0 {
		d.fail(n, "this is version %d of the plan format; this build reads version %d", v, faults.Version)
	}
	return int(min(v, 1<<30))
}

func (d *decoder) semantics(n *node) int {
	v := d.natural(n, "semantics", 1)
	if v != 0 && !semantics.Known(v) {
		d.fail(n, "semantics is %d, and this build has only 1 to %d; run the plan with a later version of distsim", v, faults.Semantics)
		return 0
	}
	return int(v)
}

// params keeps values as they are written; the scenario knows their types.
func (d *decoder) params(n *node) []faults.Param {
	var out []faults.Param
	for _, p := range d.mapping(n, "params").at.pairs {
		if p.value.shape == nothing {
			d.fail(p.value, "parameter %s has no value", show(p.key.text))
			continue
		}
		value, _ := d.text(p.value, "parameter "+p.key.text)
		out = append(out, faults.Param{Name: p.key.text, Value: value})
	}
	return out
}

func (d *decoder) reseed(n *node) *faults.Reseed {
	f := d.mapping(n, "reseed")
	r := &faults.Reseed{}
	if after := f.need("after", "{record: 5120}"); after != nil {
		r.After = d.event(after, "after")
	}
	if salt := f.need("salt", "1"); salt != nil {
		r.Salt = d.natural(salt, "salt", 0)
	}
	f.done()
	return r
}

// expect reads what the recorded run came to. The trace hash is that of the plan as it was
// recorded; now is the fingerprint of the plan as it is.
func (d *decoder) expect(n *node, now string) *faults.Expect {
	f := d.mapping(n, "expect")
	e := &faults.Expect{}
	if v := f.take("verdict"); v != nil {
		e.Verdict = d.word(v, "verdict", faults.Verdicts())
	}
	if ps := f.take("properties"); ps != nil {
		for _, p := range d.mapping(ps, "properties").at.pairs {
			e.Properties = append(e.Properties, faults.Property{
				Name: p.key.text, Verdict: d.word(p.value, "property "+p.key.text, faults.Verdicts()),
			})
		}
	}
	if v := f.take("causes"); v != nil {
		for _, item := range d.items(v, "causes") {
			name, _ := d.text(item, "a cause")
			e.Causes = append(e.Causes, name)
		}
	}
	if v := f.take("near"); v != nil {
		near := d.mapping(v, "near")
		e.Near = d.share(near)
		near.done()
		if err := (&faults.Expect{Near: e.Near}).Check(); err != nil {
			d.fail(v, "%v", err)
		}
	}
	if v := f.take("futures"); v != nil {
		e.Futures = d.futures(v)
	}
	if v := f.take("seeds"); v != nil {
		e.Seeds = d.seeds(v)
	}
	if v := f.take("tested"); v != nil {
		for _, item := range d.items(v, "tested") {
			name, _ := d.text(item, "what was tested")
			e.Tested = append(e.Tested, name)
		}
	}
	if v := f.take("idle"); v != nil {
		for _, item := range d.items(v, "idle") {
			name, _ := d.text(item, "a part of the plan")
			e.Idle = append(e.Idle, name)
		}
	}
	if v := f.take("draws"); v != nil {
		for _, item := range d.items(v, "draws") {
			name, _ := d.text(item, "a kind of draw")
			e.Draws = append(e.Draws, name)
		}
	}
	if v := f.take("original"); v != nil {
		e.Original, _ = d.text(v, "original")
	}
	if h := f.take("hash"); h != nil {
		e.Hash, _ = d.text(h, "hash")
		if err := (&faults.Expect{Hash: e.Hash}).Check(); err != nil {
			d.fail(h, "%v", err)
		}
	}
	if v := f.take("plan"); v != nil {
		recorded, _ := d.text(v, "plan")
		if e.Sealed = recorded == now; !e.Sealed {
			e.Hash, e.Edited = "", true
		}
	}
	f.take("seal") // only Unedited reads it
	if b := f.take("build"); b != nil {
		e.Build, _ = d.text(b, "build")
	}
	if v := f.take("files"); v != nil {
		e.Files = d.files(v)
	}
	f.done()
	return e
}

func (d *decoder) files(n *node) map[string]string {
	digests, parts := map[string]string{}, []*node{n}
	if n.shape == list {
		parts = n.items
	}
	for _, part := range parts {
		for _, p := range d.mapping(part, "files").at.pairs {
			digests[p.key.text], _ = d.text(p.value, "the digest of a file")
		}
	}
	return digests
}

// share reads how many runs were broken, and of how many.
func (d *decoder) share(f *fields) faults.Near {
	count := func(key string) int {
		if n := f.need(key, "20"); n != nil {
			return int(min(d.natural(n, key, 0), math.MaxInt32))
		}
		return 0
	}
	share := faults.Near{Broken: count("broken"), Of: count("of")}
	if n := f.take("distinct"); n != nil {
		share.Distinct = d.flag(n, "distinct")
	}
	return share
}

// futures reads how other futures of the recorded run ended.
func (d *decoder) futures(n *node) faults.Futures {
	f := d.mapping(n, "futures")
	out := faults.Futures{Near: d.share(f)}
	if after := f.take("after"); after != nil {
		out.After = d.natural(after, "after", 1)
		if h := f.need("hash", "0123456789abcdef"); h != nil {
			out.Hash, _ = d.text(h, "hash")
		}
	}
	f.done()
	if err := (&faults.Expect{Futures: out}).Check(); err != nil {
		d.fail(n, "%v", err)
	}
	return out
}

// seeds reads how the runs of seeds ended.
func (d *decoder) seeds(n *node) *faults.Seeds {
	f := d.mapping(n, "seeds")
	out := &faults.Seeds{Near: d.share(f)}
	if list := f.take("failed"); list != nil {
		for _, item := range d.items(list, "failed") {
			out.Failed = append(out.Failed, d.natural(item, "a seed", 0))
		}
	}
	if v := f.take("recipe"); v != nil {
		out.Recipe, _ = d.text(v, "recipe")
	}
	if v := f.take("every"); v != nil {
		out.Every = d.natural(v, "every", 1)
	}
	if params := f.take("params"); params != nil {
		out.Params = d.params(params)
	}
	f.done()
	if err := (&faults.Expect{Seeds: out}).Check(); err != nil {
		d.fail(n, "%v", err)
	}
	return out
}

// overrides reads the list of fixed decisions.
func (d *decoder) overrides(n *node) []faults.Override {
	var out []faults.Override
	seen := map[sim.Identity]bool{}
	for _, x := range d.items(n, "overrides") {
		before := len(d.errs)
		o := d.override(x)
		if len(d.errs) > before {
			continue
		}
		if err := o.Check(); err != nil {
			d.fail(x, "%v", err)
		} else if seen[o.ID] {
			d.fail(x, "%v is overridden twice (%s); keep one", o.ID, o.Outcome())
		}
		seen[o.ID] = true
		out = append(out, o)
	}
	return out
}
