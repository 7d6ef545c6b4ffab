package maelstrom

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/checker/txn"
	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/internal/guests/container"
	"distsim/internal/hunt/engine"
	"distsim/internal/kernel/names"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Name is that of the scenario in plans.
const Name = "maelstrom"

// MostNodes is the largest number of nodes.
const MostNodes = 100

// The course of a run.
const (
	setup    = 200 * time.Millisecond // before the first operation
	recovery = 10 * time.Second       // between the end of the faults and the final reads
)

// pipeLatency is that of every message. With none at all, a program that retries at once would stop the clock.
const pipeLatency = 250 * time.Microsecond

// Services are clients of the simulator, so that faults aimed at servers spare them, as Maelstrom's do.
var services = []string{"lin-kv", "seq-kv", "lww-kv", "lin-tso"}

// workloads create the state of a workload for one run.
var workloads = map[string]func(*cluster) workload{
	"echo":            func(*cluster) workload { return echo{} },
	"unique-ids":      func(*cluster) workload { return uniqueIDs{} },
	"broadcast":       func(*cluster) workload { return &set{add: "broadcast", element: "message", all: "messages"} },
	"g-set":           func(*cluster) workload { return &set{add: "add", element: "element", all: "value"} },
	"g-counter":       func(*cluster) workload { return counter{} },
	"pn-counter":      func(*cluster) workload { return counter{least: -5} },
	"lin-kv":          func(*cluster) workload { return &linKV{} },
	"kafka":           newKafka,
	"txn-rw-register": func(c *cluster) workload { return newTxns(c, ops.StepWrite) },
	"txn-list-append": func(c *cluster) workload { return newTxns(c, ops.StepAppend) },
}

// Scenario returns the scenario, and gives nodes Maelstrom's names in this process from now on.
func Scenario() *scenarios.Scenario {
	if !slices.Equal(names.Current().Services, services) {
		NameNodes("")
	}
	return &scenarios.Scenario{
		Name: Name, Shows: "a program that speaks Maelstrom's protocol", Params: Params(),
		Validate: func(v scenarios.Values) error {
			o, err := optionsOf(v)
			if err == nil {
				NameNodes(v.Text("nodes"))
				_, err = o.open()
			}
			return err
		},
		Declare: func(v scenarios.Values) scenarios.Declaration {
			o := validOptions(v)
			return scenarios.Declaration{Model: o.model(), Least: o.end(), Chaos: o.end(), Quiet: recovery + time.Minute,
				Accept: []string{string(doubt.NoSuccess)}} // each workload has its own rule for that
		},
		Config: func(scenarios.Values) sim.Config {
			return sim.Config{Net: sim.NetConfig{Latency: sim.Fixed(pipeLatency)}}
		},
		Script:         func(v scenarios.Values, seed uint64) []faults.Entry { return validOptions(v).script(seed) },
		Build:          build,
		Operations:     vocabulary(),
		CheckOperation: checkRequest,
	}
}

// Check says what is wrong with parameters, without looking at the program.
func Check(given []scenarios.Value) error {
	values, err := (&scenarios.Scenario{Name: Name, Params: Params()}).Resolve(given)
	if err == nil {
		_, err = optionsOf(values)
	}
	return err
}

// Params have the names and defaults of Maelstrom's flags.
func Params() []scenarios.Param {
	text := func(name, usual, help string) scenarios.Param {
		return scenarios.Param{Name: name, Kind: scenarios.Text, Default: usual, Keep: true, Help: help}
	}
	choice := func(name, usual, help string, words ...string) scenarios.Param {
		return scenarios.Param{Name: name, Kind: scenarios.Choice, Default: usual, Words: words, Keep: true, Help: help}
	}
	return []scenarios.Param{
		text("bin", "", "the `program` to test"),
		text("args", "", "its arguments, as a JSON array"),
		{Name: "lockstep", Kind: scenarios.Bool, Default: "false", Keep: true, Help: "the program speaks the lockstep protocol itself"},
		{Name: "native", Kind: scenarios.Bool, Default: "false", Keep: true, Help: "trace the program, even if its language has a preamble"},
		text("env", "", "its variables, as a JSON array of NAME=VALUE, or $NAME for a secret"),
		text("secrets", "", "short digests of its secrets, for the record"),
		text("dir", "", "its working directory"),
		text("interpreter", "", "that of a script, with its options, as a JSON array"),
		text("build", "", "of a Go program, as a JSON array of -tags=LIST and -X=NAME=VALUE"),
		text("runtime", "", "its language and toolchain, for the record"),
		text("hash", "", "of its code, for the record"),
		{Name: "clients-version", Default: "2", Min: 1, Max: 2, Keep: true, Help: "the version of the clients' behaviour"},
		choice("workload", "lin-kv", "the `name` of the workload", slices.Sorted(maps.Keys(workloads))...),
		{Name: "time-limit", Kind: scenarios.Duration, Default: "1m0s", Min: int64(100 * time.Millisecond), Max: int64(time.Hour), Help: "how many virtual `seconds` operations and faults go on"},
		{Name: "node-count", Default: "5", Min: 1, Max: MostNodes, Help: "the `number` of nodes"},
		text("nodes", "", "the `names` of the nodes, separated by commas, in place of n0, n1, …"),
		text("concurrency", "1n", "the `number` of clients; 2n is two for each node"),
		text("rate", "5", "the `number` of operations per second, of all clients together"),
		{Name: "latency", Kind: scenarios.Duration, Default: "0s", Max: int64(time.Minute), Keep: true, Help: "the mean delay between nodes and to services, in `milliseconds`"},
		choice("latency-dist", "constant", "the `distribution` of the latency", "constant", "uniform", "exponential"),
		text("nemesis", "", "the `faults`, separated by commas: partition, kill, pause, or some of the simulator's own"),
		{Name: "nemesis-interval", Kind: scenarios.Duration, Default: "10s", Min: int64(10 * time.Millisecond), Max: int64(time.Hour), Keep: true, Help: "the mean `seconds` for which a fault lasts, and between faults"},
		choice("topology", "grid", "the `shape` of the neighbours in broadcast", "grid", "line", "total", "tree", "tree2", "tree3", "tree4"),
		text("availability", "", "the `fraction` of operations that must succeed, or total"),
		text("consistency-models", "strict-serializable", "the isolation `levels` of transactions, separated by commas"),
		{Name: "key-count", Default: "10", Min: 1, Max: 10_000, Help: "the `number` of keys in use at a time"},
		{Name: "max-txn-length", Default: "4", Min: 1, Max: 1000, Help: "the largest `number` of steps in a transaction"},
		{Name: "max-writes-per-key", Default: "16", Min: 1, Max: 1_000_000, Keep: true, Help: "the `number` of writes after which a key is retired"},
	}
}

// options are the parameters, with the texts parsed.
type options struct {
	scenarios.Values
	args         []string
	nodes        int
	clients      int
	rate         float64
	availability float64
	nemeses      []string
	levels       []txn.Level
}

const (
	mostClients    = 1000
	mostOperations = 1_000_000
)

func optionsOf(v scenarios.Values) (*options, error) {
	o := &options{Values: v, nodes: v.Int("node-count"), nemeses: list(v.Text("nemesis"))}
	if text := v.Text("args"); text != "" && json.Unmarshal([]byte(text), &o.args) != nil {
		return nil, o.wrong("args", `a JSON array such as ["-v"]`)
	}
	number, perNode := strings.CutSuffix(v.Text("concurrency"), "n")
	if o.clients, _ = strconv.Atoi(number); perNode && o.clients <= mostClients {
		o.clients *= o.nodes
	}
	if o.clients < 1 || o.clients > mostClients {
		return nil, o.wrong("concurrency", fmt.Sprintf("1 to %d clients, such as 10, or 2n for two at each node", mostClients))
	}
	return o, errors.Join(o.parseRate(), o.parseAvailability(), o.parseLevels(), o.checkNemeses(), o.checkNames())
}

// validOptions is optionsOf for values that have passed Validate.
func validOptions(v scenarios.Values) *options {
	o, _ := optionsOf(v)
	return o
}

func (o *options) parseRate() (err error) {
	o.rate, err = strconv.ParseFloat(o.Text("rate"), 64)
	if err != nil || !(o.rate == 0 || o.rate >= 0.001) || o.rate*o.Duration("time-limit").Seconds() > mostOperations {
		return o.wrong("rate", fmt.Sprintf("operations per second, at most %d within the time limit", mostOperations))
	}
	return nil
}

func (o *options) parseAvailability() (err error) {
	switch text := o.Text("availability"); text {
	case "":
	case "total":
		o.availability = 1
	default:
		if o.availability, err = strconv.ParseFloat(text, 64); err != nil || !(o.availability >= 0 && o.availability <= 1) {
			return o.wrong("availability", "total, or a number from 0 to 1")
		}
	}
	return nil
}

func (o *options) parseLevels() error {
	for _, name := range list(o.Text("consistency-models")) {
		level, ok := txn.ParseLevel(name)
		if !ok {
			o.levels = nil
			break
		}
		o.levels = append(o.levels, level)
	}
	if len(o.levels) == 0 {
		return o.wrong("consistency-models", "some of "+strings.ReplaceAll(strings.Trim(fmt.Sprint(txn.Levels()), "[]"), " ", ", "))
	}
	return nil
}

func (o *options) wrong(name, want string) error {
	return &engine.ParamError{Scenario: Name, Name: name, Text: o.Text(name), Want: want}
}

// firstVersion reports whether the clients behave as they did before plans recorded their version.
func (o *options) firstVersion() bool { return o.Int("clients-version") == 1 }

// end is when operations and faults end.
func (o *options) end() time.Duration { return setup + o.Duration("time-limit") }

func list(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ' ' })
}

// cluster is what the nodes and clients of one run share.
type cluster struct {
	*options
	world    *sim.World
	workload workload
	address  map[string]sim.NodeID
	ready    map[sim.NodeID]bool // the nodes that have been set up once

	reconnects int             // of clients, so far
	finished   int             // clients
	retried    map[string]bool // the types of requests that were tried again, and whether that succeeded

	messages     int64 // so far; it numbers them
	betweenNodes int64 // those of them that involve no client
	loops        loops
	secrets      container.Secrets
	malformed    *malformedResponse // the first
}

func build(b *scenarios.Build) {
	c := &cluster{options: validOptions(b.Values), world: b.World, address: map[string]sim.NodeID{}, ready: map[sim.NodeID]bool{}, retried: map[string]bool{}}
	c.workload, c.loops = workloads[c.Choice("workload")](c), newLoops()
	p, _ := c.open() // Validate has opened it
	c.secrets = p.Masked
	node := p.Node(c.args, c.console)
	var remote []sim.NodeID
	for range c.nodes {
		remote = append(remote, b.World.AddServer(node))
	}
	for _, name := range services {
		remote = append(remote, b.World.AddClient(func() sim.Node { return newService(c, name) }))
	}
	for i := range c.clients {
		b.World.AddClient(sim.Go(func(p *sim.Proc) { newClient(c, p, i).run(b.Workload) }))
	}
	for _, id := range slices.Concat(b.World.Servers(), b.World.Clients()) {
		c.address[id.String()] = id
	}
	if mean := c.Duration("latency"); mean > 0 {
		delays := map[string]sim.Dist{"constant": sim.Fixed(mean), "uniform": sim.Uniform(0, 2*mean), "exponential": sim.Exponential(0, mean, 20*mean)}
		b.World.Disturb(sim.LinkRule{From: remote, To: remote, Delay: delays[c.Choice("latency-dist")], Name: "latency"})
	}
	c.measure(b)
	b.JudgeBy(c.judge)
}

func isService(id sim.NodeID) bool { return id.IsClient() && id.Ordinal() <= len(services) }
