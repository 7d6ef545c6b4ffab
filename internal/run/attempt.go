package run

import (
	"cmp"
	"distsim/internal/check/outage"
	"distsim/internal/resources/hanglimit"
	"fmt"
	"time"

	"distsim/faults"
	"distsim/internal/check/resilience"
	"distsim/internal/describe/steps"
	"distsim/internal/describe/values"
	"distsim/internal/guests"
	"distsim/internal/plan/matrix"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/settings"
	"distsim/internal/plan/sites"
	"distsim/internal/run/reenact"
	"distsim/internal/semantics"
	"distsim/sim"
)

// A request is all that decides an attempt.
type request struct {
	system   *System
	plan     faults.Plan
	rules    semantics.Rules
	settings settings.Settings
	opt      Options
	look     <-chan time.Time // when the watchdog looks; nil: as Options.Hang says

	measured *Startup // the servers that an earlier attempt has seen to listen; nil: not known
	once     bool     // the clients do not run again for the checks of recovery

	stormFrom    uint64 // see stormWatch.from
	stormLocated bool   // an earlier attempt has decided that

	// Of a seed of the fault matrix; see batch.go.
	cells        []matrix.Cell // its episodes
	joins        bool          // requests that first appear after a fault get cells too
	joinedBefore []sites.Use   // such requests of earlier runs of the seed, which have had their cells
	hasty        bool          // a failure after several cells gets no extra time for late work
	onlyQuick    bool          // it ends, without a verdict, once the checks after its last episode have passed

	// Only attempts that answer a question about a run have these.
	cut      *cut             // where it ends, without a verdict; nil: the whole plan runs
	measures bool             // it ends as soon as it knows which servers listen
	unloaded bool             // the workload stops when the liveness phase begins
	silence  recovery.Silence // its episodes only make connections go silent
}

// An attempt runs a request in one world. It never starts another attempt; see Trial.
type attempt struct {
	outages *outage.Watch // nil: they are not measured

	request

	guard     guard
	monitor   monitor
	world     *sim.World
	setup     *Setup
	programs  []guests.Program   // see declaredPrograms
	overrides *faults.Overriding // nil: the plan has none
	installed *faults.Installed  // nil until the world is complete
	model     faults.Model       // of the system, for this world
	reseeded  func() bool
	drawn     bool // the seed generates the faults, within the model
	usual     weather
	result    Result
	how       *reenact.How // nil, unless it is a candidate of a search for a short schedule

	late     string   // evidence of overload at a stall; see overload.go
	overload string   // why the stall is one of overload
	damage   []Damage // what the attempts with silent connections have found

	start     startState
	audit     auditState
	overtime  overtimeState
	checks    resilience.Checker
	batch     cellState
	rested    bool // the wait for rest has come before the last audit
	prolonged bool // the recovery phase has gone on for the clients
	watched   bool // the run has gone on for a Rest without Open

	listening    *[]sim.NodeID // see watchPorts; nil: ports are not watched
	settlingFrom sim.Time      // when the wait for late effects began; 0: it has not
	restarts     *Settled      // whether a run without an audit has watched its restarted servers

	restOfChaos func() bool // runs for the time that Plan.MaxChaos has taken from the fault phase; nil: it has taken none

	waited   bool // see twistedRun
	complete bool // all phases have come to their end
	broken   bool // a checker has found a violation, whether or not it matters
}

// weather is how networks and disks do while no fault disturbs them.
type weather struct {
	net  sim.NetConfig
	disk sim.DiskConfig
}

// try makes an attempt under a watchdog. If that hangs, it still belongs to its own goroutine, and only its pulse may be read.
func (r *request) try() (*attempt, ending) {
	t, pulse := &attempt{request: *r}, &pulse{}
	t.guard.pulse = pulse
	account := &pulse.account
	account.Hang = cmp.Or(max(r.opt.Shortcuts.Hang, 0), hanglimit.Raised(r.opt.Hang))
	account.Audits = r.system.Audit != nil && r.rules.Has(semantics.RecordedFile)
	account.Debugger, _ = r.opt.Observer.(guests.Debugger)
	account.Settings = r.settings.OfGuests()
	look, stop := r.look, func() {}
	if look == nil && !r.opt.debugs() {
		look, stop = looking(r.opt.Hang)
	}
	defer stop()
	t.monitor.watch.Enter()
	defer t.monitor.watch.Leave()
	return t, pulse.watch(look, t.execute)
}

func (t *attempt) fails() bool { return t.broken || len(t.world.Violations()) > 0 }

func (t *attempt) execute() error {
	if t.system.Accepts != nil {
		if err := t.system.Accepts(&t.plan); err != nil {
			return err
		}
	}
	if t.plan.Date.IsZero() {
		t.plan.Date = t.system.World.Date
	}
	if err := cmp.Or(guests.CheckDate(t.plan.Date), hanglimit.Check()); err != nil {
		return err
	}
	fs, err := t.fileSystem()
	if err != nil {
		return err
	}
	t.guard.pulse.account.FileSystem = fs
	t.world = t.opt.World
	if t.world == nil {
		t.world = sim.New(sim.Config{})
	}
	t.world.Reset(t.config())
	pulse := t.guard.pulse
	pulse.world.Store(t.world)
	t.beginMonitor()
	defer t.endMonitor()
	defer t.world.Close()
	t.shareBoot()
	if err := t.build(); err != nil || t.start.retry {
		return err
	}
	pulse.enter(running)
	if t.opt.scrutiny.twist != untwisted {
		return t.runTwisted()
	}
	if t.cut == nil || t.cut.whole || t.cut.events > 0 {
		t.world.Guard(t.phases)
	}
	if err := pulse.account.Trouble; err != nil {
		t.installed = nil // there is no result
		return err
	}
	if t.start.retry {
		return nil
	}
	if t.cut != nil {
		return t.comeToRest()
	}
	if t.how != nil && t.how.Unjudged {
		return nil
	}
	pulse.enter(judging)
	if err := t.judge(); err != nil {
		return err
	}
	t.snapshotIfStalled()
	if err := t.comeToRest(); err != nil {
		return err
	}
	t.snapshotIfStalled()
	t.lookPastDeadline()
	if t.onlyLearns() {
		pulse.enter(running)
		t.checks.LearnFaults()
	}
	if !t.opt.ListOperations {
		return nil
	}
	list, err := t.listing()
	t.plan.Workload, t.plan.Quotas, t.plan.Expect = list, nil, nil
	return err
}

// config is the empty world of the run.
func (t *attempt) config() sim.Config {
	cfg := t.system.World
	cfg.Seed, cfg.Date = t.plan.Seed, t.plan.Date
	cfg.Records, cfg.Fingerprint, cfg.FreezeCheck = t.opt.Records || t.settings.KeepsRecords, t.opt.Fingerprint, t.opt.FreezeCheck
	cfg.Break = t.opt.Break
	if t.opt.Chooser != nil {
		cfg.Chooser = t.opt.Chooser
	}
	if t.opt.Explore != nil {
		cfg.Explore = t.opt.Explore
	}
	if t.opt.Observer != nil {
		cfg.Observer = t.opt.Observer
	}
	if reader, ok := t.opt.Observer.(*values.Reader); ok {
		reader.Start(t.world, &cfg)
	}
	if (t.opt.Fields || t.opt.Display) && cfg.Observer == nil {
		watcher := steps.NewWatcher()
		cfg.Observer, t.result.Fields = watcher, watcher.Changes
		if t.opt.Display {
			t.result.Displayed = watcher.Display(t.world)
		}
	}
	t.usual.net, t.usual.disk = cfg.Net, cfg.Disk
	if t.plan.Calm {
		cfg.Net.Latency, cfg.Net.Loss, cfg.Net.Duplicate = sim.Fixed(cfg.Net.Latency.Usual()), 0, 0
		cfg.Disk.Sync = sim.Fixed(cfg.Disk.Sync.Usual())
	}
	if len(t.plan.Overrides) > 0 {
		t.overrides = faults.Overrides(t.plan.Overrides, cfg.Chooser)
		cfg.Chooser, cfg.Explore = t.overrides, skippingNothing(cfg.Explore)
	}
	if t.how != nil && t.how.Chooser != nil {
		cfg.Chooser = t.how.Chooser(cfg.Chooser)
	}
	return cfg
}

// skippingNothing is an explore mode in which the Chooser is asked at every event, as overrides need.
func skippingNothing(x *sim.Explore) *sim.Explore {
	if x == nil || x.Next == nil {
		return x
	}
	all := *x
	all.Next = func(event uint64) uint64 { return min(x.Next(event), event) }
	return &all
}

func (t *attempt) facts() *settings.Facts { return settings.Of(t.world) }

// build fills the world and arranges what the plan says about it.
func (t *attempt) build() error {
	w := t.world
	t.setup = &Setup{World: w, Workload: t.plan.Workload, MinChaos: t.plan.MinChaos}
	w.Internals().State().Rules, t.facts().Settings = t.settings.Rules, t.settings
	w.Internals().State().NoTexts = t.opt.Shortcuts.NoTexts && !t.settings.KeepsRecords
	t.system.Build(t.setup)
	if t.opt.scrutiny.twist != untwisted {
		w.Internals().DropInvariants() // they may read what a twist takes away from the test
	}
	t.guard.property, t.guard.records = cmp.Or(t.guard.property, t.opt.Property, t.opt.Shortcuts.Until), t.opt.MaxRecords
	if t.cut != nil && !t.cut.whole {
		w.Internals().StopAfter(t.cut.events)
	}
	t.guard.storm = stormWatch{enabled: t.opt.Hang >= 0, from: t.stormFrom}
	w.AddInvariant(&t.guard)
	if t.setup.Err != nil {
		return t.setup.Err
	}
	if err := t.watchService(); err != nil {
		return err
	}
	t.programs = t.declaredPrograms()
	t.watchFaults()
	t.watchPorts()
	t.beginChecks()
	t.beginCells()
	entries := t.plan.Faults
	if entries == nil {
		entries = t.scripted()
		t.drawn = entries == nil
	}
	t.guard.Account().Shared.RecordsAll = t.isRepeated()
	t.holdClients()
	installed, err := t.install(entries)
	if err == nil && !t.system.AnyNode {
		err = t.plan.CheckNodes(w, t.later()...)
	}
	if err != nil {
		return err
	}
	for _, q := range t.plan.Quotas {
		if t.commands().RunOn(uint32(sim.Client(q.Client))) {
			return fmt.Errorf("the plan limits the operations of c%d, which runs test commands; remove it from workload", q.Client)
		}
		w.AskMost(sim.Client(q.Client), q.Ops)
	}
	t.route()
	t.reseeded = t.plan.Reseed.Install(w)
	t.reseedPreludes()
	if r := t.plan.Reseed; r != nil && t.plan.Calm { // the calm ends there, too
		w.When(r.After, func(w *sim.World) { w.Weather(t.usual.net, t.usual.disk) })
	}
	model := t.system.Model
	model.Servers, model.Clients = cmp.Or(model.Servers, w.ServerCount()), cmp.Or(model.Clients, len(w.Clients()))
	if t.checks.HasEpisodes() {
		model.Long = max(model.Long, t.system.Recovery.Longest)
	}
	t.installed, t.model = installed, model
	t.checkModel(faults.WithRegions(entries, w))
	return nil
}

// checkModel notes whether faults that were listed lie outside the model.
func (t *attempt) checkModel(entries []faults.Entry) {
	if !t.drawn {
		t.result.OutsideModel = t.model.Check(entries)
		t.result.Bounds.Script = t.result.OutsideModel != nil
		t.facts().MaxDown = t.model.MaxDown
	}
}

// outsideModel says why the listed faults or the overrides of a finished run lie outside the model, or nil.
func (t *attempt) outsideModel() error {
	return cmp.Or(t.result.OutsideModel, t.facts().TooManyDown, t.overridesOutside(), t.brokenGuarantee())
}

// brokenGuarantee is a reason that releases before the rule PlausibleSchedules did not know. Their random schedules ignore it.
func (t *attempt) brokenGuarantee() error {
	if t.how != nil && !t.rules.Has(semantics.PlausibleSchedules) {
		return nil
	}
	if err := t.world.Internals().State().Broken; err != nil || t.overrides == nil {
		return err
	}
	return t.overrides.Impossible(t.model.Delays(t.usual.net, t.usual.disk), t.usual.net, t.usual.disk)
}

// overridesOutside says which override lies outside the model, or nil.
func (t *attempt) overridesOutside() error {
	if t.overrides == nil {
		return nil
	}
	return t.overrides.Outside(t.model, t.model.Delays(t.usual.net, t.usual.disk))
}

// install schedules the listed faults, or generates some from the seed.
func (t *attempt) install(listed []faults.Entry) (*faults.Installed, error) {
	switch {
	case t.checks.HasEpisodes():
		return faults.InstallEpisodes(&t.system.Recovery, t.world, listed, t.system.Model, t.silence)
	case !t.drawn || t.checks.Learning != nil || t.checks.ProbeIsUnfit():
		return faults.Install(t.world, listed)
	}
	if losses := t.losses(); losses != nil && t.opt.Excerpt == nil {
		return faults.Install(t.world, losses)
	}
	if x := t.opt.Excerpt; x != nil {
		return x.Generate(t.modelOf(x.Seed), t.world, t.system.Chaos)
	}
	return faults.Generate(t.modelOf(t.plan.Seed), t.world, t.system.Chaos)
}

// modelOf is the fault model from which a seed's faults are generated. In a hunt, the seeds halfway between those
// with outages repeat patterns.
func (t *attempt) modelOf(seed uint64) faults.Model {
	model := t.system.Model
	if t.opt.Thorough {
		model.Thorough, model.Scenes = true, true
		if !model.Patterns && seed%outageEvery == outageEvery/2 {
			model.Patterns, model.OnlyPatterns = true, true
		}
	}
	return model
}

// Draw is the faults of a run whose plan leaves them to the seed: those of the script, or
// else drawn for a world that has its machines.
func (s *System) Draw(w *sim.World, seed uint64) []faults.Entry {
	if entries := s.scripted(seed); entries != nil {
		return entries
	}
	return faults.Draw(s.Model, w, s.Chaos)
}

// scripted is the faults that the script has for a seed, or nil.
func (s *System) scripted(seed uint64) []faults.Entry {
	if s.Script == nil {
		return nil
	}
	return s.Script(seed)
}

// later is who joins the run while it is under way: the client that asks for progress.
func (t *attempt) later() []sim.NodeID {
	if t.system.Progress == nil {
		return nil
	}
	before := len(t.world.Clients())
	if t.system.Setup != nil {
		before++
	}
	return []sim.NodeID{sim.Client(before + 1)}
}
