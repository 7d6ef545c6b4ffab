package host

import (
	"cmp"
	"maps"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/container"
	"distsim/internal/guests/cover"
	"distsim/internal/guests/disk"
	"distsim/internal/guests/network"
	"distsim/internal/guests/observed"
	"distsim/internal/guests/process"
	"distsim/internal/guests/stdio"
	"distsim/internal/guests/system/wire"
	"distsim/internal/kernel/hosted"
	"distsim/internal/semantics"
	"distsim/sim"
)

// node is one incarnation.
type node struct {
	proc     *sim.Proc
	spec     *Spec
	settings container.Settings
	kernel   hosted.Kernel
	account  *guests.Account
	machine  *guests.Machine
	memory   *memory
	process  Process
	limit    time.Duration // of the CPU time of a step; negative: none
	net      *network.Stack
	disk     *disk.Disk
	logs     logs
	state    *observed.State // may be nil
	ops      operations
	stalls   stalls
	console  stdio.Console
	shell    *shell         // may be nil
	command  *sim.Operation // of a client that counts as one; may be nil

	counters *cover.Counters // nil: its build has none
	debugged *debugged       // may be nil
	children children
	freezes  freezes
	probes   map[string]bool // see reachOnce
	records  records         // of assertions
	recorder recorder
	outside  outside
	calls    calls
	shares   shares
	checks   healthChecks
	lookups  lookups
	flows    map[flow]wire.Addr // the published port by which each has left

	events    []byte // for the next step
	batch     []byte
	unapplied process.Reply // the latest one, from the effect that is being applied on
	wakeAt    int64         // on the guest's clock; 0: never
	ended     bool

	received bool          // data has come from the network
	heardAt  time.Duration // when the network last had something for the guest
	dozes    bool          // its timer is later than wakeAt

	deadlock   *guests.State // as it ended with one, in a recorded run
	clockAhead time.Duration // the guest's monotonic clock minus the virtual time, at its latest step

	launched bool // its process has been given events
	started  bool // it has completed a step
	waiting  bool // for its next step
	killed   bool // its process is gone
	metered  bool // it has been told of the run's meter

	stopSignal int64 // that has asked it to end; 0: none has

	unsupported []refusal // those that no earlier incarnation has met

	missedFolders []missedFolder
}

// New returns a build function for a guest.
func New(spec Spec) func() sim.Node {
	return guests.Mark(func() sim.Node {
		n := &node{spec: &spec, logs: logs{native: spec.Tree != nil, patterns: spec.Patterns, limit: cmp.Or(spec.MaxLog, defaultMaxLog)}}
		n.logs.statePrefix = []byte(spec.State.Prefix)
		n.proc = sim.NewProc(n.run)
		return n
	})
}

func (n *node) Program() guests.Program {
	p := guests.Program{Name: n.spec.Name, Digest: n.spec.Digest, Native: n.native(), Source: n.spec.Go != nil, Console: n.spec.Console != nil}
	if image := n.spec.image(); image != nil {
		p.HasImage, p.StopSignal = true, image.StopSignal
	}
	if c := n.spec.Container; c != nil {
		p.RestartLimit = c.Settings.Attempts
	}
	return p
}

func (n *node) Host(k hosted.Kernel) {
	n.kernel, n.account, n.machine, n.logs.kernel = k, k.Account(), k.Machine(), k
	n.logs.now, n.logs.applied = k.Now, n.reportApplied
	n.logs.machine = n.machine
}

func (n *node) View(v *sim.View) { n.logs.view(v) }

// Step leaves the network to the machine once the program has ended.
func (n *node) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if !n.ended {
		n.proc.Step(env, from, m)
	} else if !n.disk.Handle(m) {
		n.net.Handle(from, m)
		n.net.Flush()
	}
}

// run is a Proc, so that a crash or a pause can fall between two effects, and the end of the incarnation
// kills the process.
func (n *node) run(p *sim.Proc) {
	if err := n.awaitServers(); err != nil {
		n.abort("cannot start: " + err.Error())
		return
	}
	n.addHealthTools()
	draw := guests.SeedDraw
	if n.spec.Console != nil {
		draw = guests.ConsoleSeedDraw
	}
	in := Incarnation{
		ID: p.ID(), Host: n.hostname(), Number: p.Incarnation(), Seed: p.Uint64(draw),
		Rules: n.rules(), PlanRules: n.account.Rules, SettingUp: n.kernel.SettingUp(), Audits: n.isAudit(),
		Lingers: p.ID().IsClient() && n.kernel.HasKit() && n.account.Rules.Has(semantics.LingeringClients),
	}
	n.stalls.seed = in.Seed
	if err := n.share(&in); err != nil {
		n.abort("cannot start: " + err.Error())
		return
	}
	if err := n.start(in); err != nil {
		n.abort("cannot start: " + err.Error())
		return
	}
	n.settings = n.spec.settings(in)
	n.machine.Completed, n.machine.Overstays = false, false
	n.machine.Boots = append(n.machine.Boots, n.kernel.Now())
	n.logs.secrets = n.settings.Secrets
	n.logs.findsError = n.spec.Restart > 0 || n.kernel.IsSetup()
	n.logs.keepsTail = in.ID.IsServer() && n.native()
	n.recall(in)
	n.noteProcessor()
	if !n.spec.tracks(in.Rules) {
		n.forbidSaving()
	}
	defer n.stop()
	defer n.collectStores()
	n.open()
	n.net = network.New(p.Env, n.kernel, n.tell)
	n.net.Rules = in.Rules
	n.net.Secrets = n.settings.Secrets
	n.net.RefusedLocal = func(port uint16) { n.raise(guests.OnlyLoopback(port)) }
	n.net.Decodes = n.account.Decodes
	if in.Rules.Has(semantics.TimeWait) {
		n.net.TimeWait = &n.memory.closed
	}
	n.mount(in)
	if n.spec.Alone != nil {
		n.tell(n.spec.Alone.event())
		n.openOutside()
		n.account.Meter = n.spec.Alone.Meter
		n.tellMeter()
	}
	n.tellModules()
	n.openConsole()
	n.openShell()
	n.checkDiverted()
	n.tellShared()
	n.openNameServer()
	n.publishPorts()
	n.tellBoot(in)
	n.beginCommand()
	for n.step(); !n.ended; {
		e := p.Recv()
		switch e.Message.(type) {
		case timerDue:
			n.wakeAt = 0
			n.step()
			continue
		case sigcont:
			n.step()
			continue
		case sigterm:
			n.tell(&wire.Message{Kind: wire.Signal, N: n.stopSignal})
		case answersDue:
			n.answerQueries()
		case inputDue:
			n.shell.deliver()
		case sigkill:
			n.sendKills()
		}
		if (n.console == nil || !n.console.Receive(e.From, e.Message)) && !n.disk.Handle(e.Message) {
			n.net.Handle(e.From, e.Message)
		}
		if len(n.events) > 0 {
			n.step()
		} else {
			n.net.Flush()
		}
	}
}

func (n *node) mount(in Incarnation) {
	opt := n.spec.Disk
	opt.Rules = in.Rules
	opt.Lag = n.shares.lag
	opt.Layered = n.settings.Layer != nil
	opt.Files = network.Files(n.proc.Env, n.kernel)
	if n.spec.Alone != nil {
		maps.Copy(opt.Files, resolverFiles)
	}
	for name, content := range n.spec.Disk.Files {
		opt.Files[name] = n.spec.Expand(content, in)
	}
	if in.Audits {
		opt.Files[recordedFile] = recordedText(n.account.Recorded)
	}
	for _, f := range n.settings.Files {
		opt.Files[f.Path] = f.Text
	}
	if n.machine.Moving {
		n.move()
	}
	if names := n.settings.Names; names != nil {
		maps.Copy(opt.Files, names.Files(n.toProgram(network.Address(in.ID)).IP()))
	}
	if opt.Image != nil {
		n.use(guests.ImageFile+n.spec.Name, n.spec.Image)
	}
	if n.spec.image() != nil {
		n.mountImage(&opt, in)
	}
	n.mountVolumes(&opt)
	n.disk = disk.New(n.proc.Env, n.kernel, opt, n.tell)
}

// rules are those of the node's operating system.
func (n *node) rules() semantics.Rules {
	if n.spec.FirstSemantics {
		return semantics.Of(semantics.First)
	}
	return n.account.Rules
}

func (n *node) tellBoot(in Incarnation) {
	m := wire.Message{Kind: wire.Boot, Name: in.Host, Local: n.toProgram(network.Address(in.ID)), N: int64(in.Number), Time: int64(n.spec.MaxOpenFiles)}
	m.Peer = wire.Addr(n.skippedIDs())
	m.ID = int64(in.Rules.Version())
	isContainer := n.spec.Container != nil && in.Rules.Has(semantics.ContainerIPv6)
	if in.Rules.Has(semantics.IPv6) && (n.spec.IPv6 || n.spec.Alone != nil || isContainer) {
		m.Errno = 1
	}
	n.tell(&m)
}
