package simtest

import (
	"bytes"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

// Tests that must fail run in a process of their own, in a module of their own.

// TestInChild is what that process runs: the system that the variable names.
func TestInChild(t *testing.T) {
	name := os.Getenv("SIMTEST_SYSTEM")
	if name == "" {
		t.Skip("run by other tests")
	}
	if property := properties[name]; property != nil {
		property(t)
		return
	}
	s := systems[name]
	if s.build == nil {
		t.Fatalf("there is no system %q", name)
	}
	if s.fuzz {
		t.Skip("run by FuzzInChild")
	}
	if s.check {
		Check(t, s.cfg, func(w *sim.World) { s.build(t, w) })
		return
	}
	Run(t, s.cfg, s.build)
}

// FuzzInChild is the same for a system that is fuzzed: it runs a corpus of four inputs.
func FuzzInChild(f *testing.F) {
	s := systems[os.Getenv("SIMTEST_SYSTEM")]
	if !s.fuzz {
		f.Skip("run by other tests")
	}
	for n := byte(1); n <= 4; n++ {
		f.Add(bytes.Repeat([]byte{n}, 1<<13))
	}
	Fuzz(f, s.cfg, func(w *sim.World) { s.build(nil, w) })
}

// system is something to test in a child process.
type system struct {
	cfg   Config
	build func(t *testing.T, w *sim.World)
	check bool // by Check, not by Run
	fuzz  bool // by Fuzz
}

// storm is a world in which the server crashes now and then.
var storm = Config{
	Seeds: 20,
	Net:   sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond)},
	Disk:  sim.DiskConfig{Sync: sim.Fixed(time.Millisecond)},
	Faults: faults.Model{
		Kinds: []faults.Kind{"crash"}, MaxDown: 1,
		Least: 10 * time.Millisecond, Most: 40 * time.Millisecond,
	},
	Chaos: 200 * time.Millisecond,
	Judge: Linearizable(spec.Register[byte](0)),
}

// bolt is storm with one crash, the same in every run, between two reads.
func bolt() Config {
	cfg := storm
	cfg.Script = []faults.Entry{{
		Fault: faults.Crash{Target: faults.Aim(faults.Any)}, At: sim.Time(20 * time.Millisecond), For: 5 * time.Millisecond,
	}}
	return cfg
}

// calm is storm without crashes.
func calm() Config {
	cfg := storm
	cfg.Faults = faults.Model{}
	return cfg
}

// demanding is calm, and asks for a crash all the same.
func demanding() Config {
	cfg := calm()
	cfg.Seeds, cfg.Demand = 5, []Demand{{During: "crash"}, {Overlap: true}}
	return cfg
}

// sideBySide is calm, with seeds in parallel.
func sideBySide() Config {
	cfg := calm()
	cfg.Parallel = true
	return cfg
}

var systems = map[string]system{
	"forgetful":        {cfg: bolt(), build: serve(forgetful)},
	"nameless":         {cfg: bolt(), build: serve(func() sim.Node { return &memory{durable: true, nameless: true} })},
	"durable":          {cfg: bolt(), build: serve(durable)},
	"in a storm":       {cfg: storm, build: serve(durable)},
	"panicking":        {cfg: calm(), build: serve(func() sim.Node { return grumpy{} })},
	"failing itself":   {cfg: calm(), build: failItself},
	"failing in build": {cfg: calm(), build: func(t *testing.T, w *sim.World) { t.Fatal("no such system") }},
	"picky":            {cfg: bolt(), build: picky()},
	"punctual":         {cfg: fourCrashes(), build: punctual},
	"unsteady":         {cfg: calm(), build: unsteady()},
	"counting runs":    {cfg: repeating(), build: countingRuns()},
	"skipping":         {cfg: calm(), build: skipping},
	"sharing state":    {cfg: calm(), build: serve(func() sim.Node { return &sharer{} })},
	"misscripted":      {cfg: Config{Script: []faults.Entry{{Fault: faults.Crash{Target: faults.On(sim.Server(7))}}}}, build: serve(durable)},
	"panicking check":  {cfg: judging(absent(), nil), build: serve(durable)},
	"panicking judge":  {cfg: judging(nil, firstResult), build: serve(durable)},

	"forgetful in a storm":     {cfg: storm, build: serve(forgetful)},
	"check that ends the test": checkThatEnds(),
	"editing a message":        {cfg: calm(), build: twoEditors},
	"in parallel":              {cfg: sideBySide(), build: serve(durable)},
	"traced":                   {cfg: traced(), build: serve(durable)},
	"mistyped":                 {cfg: under(faults.Model{Kinds: []faults.Kind{"crsh"}, MaxDown: 1}), build: serve(durable)},
	"without servers":          {cfg: storm, build: func(_ *testing.T, w *sim.World) { addReader(w, 3) }},
	"demanding":                {cfg: demanding(), build: serve(durable)},
	"no seeds":                 {cfg: Config{Seeds: -1}, build: serve(durable)},
	"refusing plans":           {cfg: Config{System: refusing{}}, build: serve(durable)},

	"mute":                   {cfg: checkedKV(10), build: putTo(false)},
	"mute with one seed":     {cfg: checkedKV(1), build: putTo(false)},
	"mute under any plan":    {cfg: checkedKV(10), build: putTo(false), check: true},
	"mute without a checker": {cfg: Config{Seeds: 10}, build: putTo(false)},
	"mute on purpose":        {cfg: Config{Seeds: 10, AllowNoSuccess: true, Accept: []string{"no-checker"}}, build: putTo(false)},
	"without operations":     {cfg: checkedKV(10), build: func(_ *testing.T, w *sim.World) { springs(3)(w) }},
	"without a view":         {cfg: checkedKV(10), build: putTo(true)},
	"standard":               {cfg: standardKV(), build: putTo(true)},

	"forgetful under any plan": {storm, serve(forgetful), true, false},
	"durable under any plan":   {storm, serve(durable), true, false},
	"scripted under any plan":  {bolt(), serve(durable), true, false},
	"panicking under any plan": {judging(absent(), nil), serve(durable), true, false},
	"mistyped under any plan":  {under(faults.Model{Kinds: []faults.Kind{"crsh"}, MaxDown: 1}), serve(durable), true, false},
	"spinning under any plan":  {impatient(), serve(func() sim.Node { return spinning{} }), true, false},
	"spinning when fuzzed":     {impatient(), serve(func() sim.Node { return spinning{} }), false, true},
}

// refusing is a system that accepts no plan.
type refusing struct{}

func (refusing) System(given []faults.Param) (*run.System, []faults.Param, error) {
	return &run.System{Accepts: func(*faults.Plan) error { return errors.New("no plan will do") }}, given, nil
}

func forgetful() sim.Node { return &memory{} }
func durable() sim.Node   { return &memory{durable: true} }

type (
	ask    = spec.RegisterOp[byte]
	answer = spec.RegisterResult[byte]
)

// memory is a register; unless it is durable, a crash forgets its value.
type memory struct {
	value    byte
	durable  bool
	nameless bool // it never syncs the directory
}

func (r *memory) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	f := env.File("value")
	switch m := m.(type) {
	case sim.Boot:
		if f.Size() > 0 {
			r.value = f.Bytes()[0]
		}
	case ask:
		if m.Access == spec.Read {
			env.Reply(env.ReplyTo(), answer{Value: r.value})
			return
		}
		r.value = m.Value
		if r.durable {
			f.WriteAt(0, []byte{r.value})
			f.Sync()
			if !r.nameless {
				env.SyncDir()
			}
		}
		env.Reply(env.ReplyTo(), answer{OK: true})
	}
}

// grumpy panics at the third request.
type grumpy struct{}

func (grumpy) Step(_ *sim.Env, _ sim.NodeID, m sim.Message) {
	if op, ok := m.(ask); ok && op.Value == 3 {
		loseTemper()
	}
}

func loseTemper() { panic("three is too many") }

// asked counts the reads of all worlds, which no world should know of.
var asked int

// spinning does not return from the third request.
type spinning struct{}

func (spinning) Step(_ *sim.Env, _ sim.NodeID, m sim.Message) {
	if op, ok := m.(ask); ok && op.Value == 3 {
		for {
		}
	}
}

// impatient is a storm in which runs may stand still for a short while only.
func impatient() Config {
	cfg := storm
	cfg.Hang = 400 * time.Millisecond
	return cfg
}

// sharer is a register that answers wrongly once enough worlds have asked.
type sharer struct{ memory }

func (r *sharer) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if op, ok := m.(ask); ok && op.Access == spec.Read {
		if asked++; asked > 20 {
			r.value = 77
		}
	}
	r.memory.Step(env, from, m)
}

// serve is one server and a client that writes 1, 2 and 3, and reads each
// three times.
func serve(server func() sim.Node) func(*testing.T, *sim.World) {
	return func(_ *testing.T, w *sim.World) {
		w.AddServer(server)
		addReader(w, 3)
	}
}

// addReader adds the client of serve.
func addReader(w *sim.World, writes byte) {
	w.AddClient(sim.Go(func(p *sim.Proc) {
		for n := byte(1); n <= writes; n++ {
			request(p, ask{Access: spec.Write, Value: n})
			for range 3 {
				request(p, ask{Access: spec.Read})
			}
		}
	}))
}

func request(p *sim.Proc, op ask) {
	called := p.Invoke(p.NextOp(), op)
	a, ok := sim.Call[answer](p, sim.Server(1), op, 20*time.Millisecond)
	if !ok {
		called.Unknown("no answer")
		return
	}
	called.OK(a)
	p.Sleep(5 * time.Millisecond)
}

// failItself ends the test from inside a Proc.
func failItself(t *testing.T, w *sim.World) {
	w.AddServer(func() sim.Node { return &memory{} })
	w.AddClient(sim.Go(func(p *sim.Proc) {
		p.Sleep(12 * time.Millisecond)
		t.Fatalf("the client has had enough")
	}))
}

// picky is forgetful, and ends the test when it builds its third world: the first is run, and recorded.
func picky() func(*testing.T, *sim.World) {
	worlds := 0
	return func(t *testing.T, w *sim.World) {
		if worlds++; worlds > 2 {
			t.Fatal("small worlds are refused")
		}
		serve(forgetful)(t, w)
	}
}

// punctual fails after four crashes, which no plain plan has. It has a server that ends the test if its timer fires late, which no fault of the test can cause.
func punctual(t *testing.T, w *sim.World) {
	serve(durable)(t, w)
	w.AddInvariant(sim.Assert("lives", func(w *sim.World, _ sim.NodeID) error {
		if w.Incarnation(sim.Server(1)) > 4 {
			return errors.New("n1 has restarted four times")
		}
		return nil
	}))
	w.AddServer(sim.Go(func(p *sim.Proc) {
		for {
			due := p.Elapsed() + 5*time.Millisecond
			p.Sleep(5 * time.Millisecond)
			if p.Elapsed() != due {
				t.Fatal("the timer is late")
			}
		}
	}))
}

// unsteady lets every world see how many there were before it.
func unsteady() func(*testing.T, *sim.World) {
	worlds := 0
	return func(_ *testing.T, w *sim.World) {
		worlds++
		pause := time.Duration(worlds) * time.Millisecond
		w.AddServer(func() sim.Node { return grumpy{} })
		w.AddClient(sim.Go(func(p *sim.Proc) {
			p.Sleep(pause)
			request(p, ask{Access: spec.Write, Value: 3})
		}))
	}
}

// module is a module with one package, for children to run in.
type module struct {
	root, dir string
	flags     []string // for the test binary
}

func newModule(t *testing.T) module {
	root := t.TempDir()
	m := module{root: root, dir: filepath.Join(root, "store")}
	write(t, filepath.Join(root, "go.mod"), "module example.com/app\n")
	if err := os.Mkdir(m.dir, 0o755); err != nil {
		t.Fatal(err)
	}
	return m
}

func write(t *testing.T, file, text string) {
	t.Helper()
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// run runs a system in a child process, with variables such as SIM_SEED=7.
func (m module) run(t *testing.T, system string, env ...string) (output string, passed bool) {
	t.Helper()
	cmd := exec.Command(os.Args[0], "-test.run=^(Test|Fuzz)InChild$", "-test.v", "-test.timeout=60s")
	cmd.Args = append(cmd.Args, m.flags...)
	cmd.Dir = m.dir
	cmd.Env = append(withoutSim(os.Environ()), append(env, "SIMTEST_SYSTEM="+system)...)
	out, err := cmd.CombinedOutput()
	if errors.Is(err, syscall.ENOEXEC) {
		t.Skipf("this kernel cannot start a program for %s by itself", runtime.GOARCH)
	}
	return string(out), err == nil
}

// withoutSim keeps the variables of the outer test out of the inner one.
func withoutSim(env []string) []string {
	var out []string
	for _, e := range env {
		if !strings.HasPrefix(e, "SIM_") {
			out = append(out, e)
		}
	}
	return out
}

// fails runs a system that must fail and say all of some texts.
func (m module) fails(t *testing.T, system, env string, want ...string) string {
	t.Helper()
	output, passed := m.run(t, system, strings.Fields(env)...)
	if passed {
		t.Errorf("%s, with %q: it passes", system, env)
	}
	contains(t, output, want...)
	return output
}

// passes runs a system that must pass and say all of some texts.
func (m module) passes(t *testing.T, system, env string, want ...string) string {
	t.Helper()
	output, passed := m.run(t, system, strings.Fields(env)...)
	if !passed {
		t.Errorf("%s, with %q: it fails", system, env)
	}
	contains(t, output, want...)
	return output
}

func contains(t *testing.T, output string, want ...string) {
	t.Helper()
	var missing []string
	unwrapped := strings.Join(strings.Fields(output), " ")
	for _, w := range want {
		if !strings.Contains(output, w) && !strings.Contains(unwrapped, w) {
			missing = append(missing, w)
		}
	}
	if len(missing) > 0 {
		t.Errorf("the output lacks %q:\n%s", missing, output)
	}
}

// plans lists the plan files of the child's test.
func (m module) plans(t *testing.T) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(m.dir, "testdata", "sim", "TestInChild", "*.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	for i := range files {
		files[i] = filepath.Base(files[i])
	}
	return files
}

var subtest = regexp.MustCompile(`=== RUN +TestInChild/(\S+)`)

// subtests lists what a child ran, in order.
func subtests(output string) string {
	var names []string
	for _, m := range subtest.FindAllStringSubmatch(output, -1) {
		names = append(names, m[1])
	}
	return strings.Join(names, " ")
}

func fourCrashes() Config {
	cfg := bolt()
	cfg.Faults, cfg.Script = faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1}, nil
	for i := range sim.Time(4) {
		cfg.Script = append(cfg.Script, faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: (1 + i) * 10_000_000, For: time.Millisecond})
	}
	return cfg
}
