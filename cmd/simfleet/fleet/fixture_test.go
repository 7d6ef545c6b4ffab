//go:build unix

package fleet_test

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"

	"distsim/cmd/simctl/cli"
	"distsim/cmd/simfleet/fleet"
	"distsim/internal/dev/testlevel"
	"distsim/scenarios"
	"distsim/sim"
)

// The test's executable is also each program that it starts, so all can be killed for real.
func TestMain(m *testing.M) {
	all := append(scenarios.All(), dice())
	switch os.Getenv("FLEET_TEST_PROGRAM") {
	case "simfleet":
		os.Setenv("FLEET_TEST_PID", fmt.Sprint(os.Getpid()))
		os.Exit(fleet.Main(all...))
	case "simctl":
		os.Exit(cli.Main(all...))
	case "nats-server":
		natsServer(os.Args[1])
	default:
		testlevel.Smoke(TestTheLowestFailingSeed, TestResultsOfFirstRelease)
		m.Run()
	}
}

func natsServer(config string) {
	options, err := server.ProcessConfigFile(config)
	if err != nil {
		panic(err)
	}
	s, err := server.NewServer(options)
	if err != nil {
		panic(err)
	}
	s.ConfigureLogger()
	s.Start()
	s.WaitForShutdown()
}

// dice is a server that throws one, and fails one time in 500. Its parameters make it misbehave.
func dice() *scenarios.Scenario {
	return &scenarios.Scenario{
		Name: "dice", Hang: -1, // it waits at gates
		Params: []scenarios.Param{
			{Name: "exit", Default: "0", Help: "the seed that ends the process"},
			{Name: "leak", Default: "0", Help: "the seed whose trace depends on the process"},
		},
		Declare: func(scenarios.Values) scenarios.Declaration { return scenarios.Declaration{Chaos: time.Second} },
		Config:  func(scenarios.Values) sim.Config { return sim.Config{} },
		Build:   buildDice,
	}
}

func buildDice(b *scenarios.Build) {
	seed, thrown := int(b.World.Seed()), -1
	if seed == b.Values.Int("exit") {
		os.Exit(9)
	}
	waitAtGate(seed)
	b.World.AddServer(sim.Go(func(p *sim.Proc) {
		if seed == b.Values.Int("leak") {
			p.Sleep(time.Duration(os.Getpid()))
		}
		for range p.Intn("throws", 20) { // so that the sum of events notices a wrong seed
			p.Sleep(time.Millisecond)
		}
		thrown = p.Intn("throw", 500)
	}))
	b.World.AddInvariant(sim.Assert("lucky", func(*sim.World, sim.NodeID) error {
		if thrown == 0 {
			return errors.New("threw 0")
		}
		return nil
	}))
}

// waitAtGate tells the test that this process has come to one of the seeds that it has named, and waits
// until the test hangs up.
func waitAtGate(seed int) {
	gate := strings.Fields(os.Getenv("FLEET_TEST_GATE"))
	if !slices.Contains(gate, fmt.Sprint(seed)) {
		return
	}
	if conn, err := net.Dial("tcp", gate[0]); err == nil { // else the gate is open for good
		fmt.Fprintln(conn, os.Getpid())
		_, _ = io.Copy(io.Discard, conn)
	}
}
