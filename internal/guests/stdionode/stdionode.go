// Package stdionode runs programs as nodes that talk on their standard streams, for simctl maelstrom and try. Its
// functions take internal types, and are not part of the API.
package stdionode

import (
	"distsim/internal/guests/build"
	"distsim/internal/guests/container"
	"distsim/internal/guests/host"
	"distsim/internal/guests/process"
	"distsim/internal/guests/stdio"
	"distsim/internal/guests/system/wire"
	"distsim/sim"
)

// interpreterBoot is about the work of starting Python or Node.js; see guests.BootWork.
const interpreterBoot = 80_000

// Adopt makes a Program of processes that are not guests. The digest identifies what they run.
func Adopt(name, digest string, secrets container.Secrets, start func(args []string, seed uint64) stdio.Process) stdio.Program {
	return program(host.Spec{Name: name, Digest: digest, Boot: interpreterBoot, Secrets: secrets}, func(args []string, seed uint64) host.Process { return &adopted{Process: start(args, seed)} })
}

// Compile builds a guest, and returns a hash of the executable.
func Compile(s stdio.Source) (stdio.Program, string, error) {
	exe, err := build.Build(build.Target{Dir: s.Dir, Package: s.Package, Tags: s.Tags, LinkFlags: s.LinkFlags})
	if err != nil {
		return nil, "", err
	}
	return program(host.Spec{Name: s.Name, Digest: exe.Digest, Secrets: s.Secrets}, func(args []string, seed uint64) host.Process {
		return process.New(process.Command{Executable: exe.File, Emulator: exe.Emulator, Seed: seed, Limit: stdio.Hang, Args: append([]string{s.Name}, args...), Env: s.Env})
	}), exe.Digest, nil
}

func program(s host.Spec, start func(args []string, seed uint64) host.Process) stdio.Program {
	return func(args []string, open func(stdio.Terminal) stdio.Console) func() sim.Node {
		processes := map[sim.NodeID]host.Process{}
		return host.New(host.Spec{
			Name: s.Name, Digest: s.Digest, Limit: stdio.Hang, Boot: s.Boot, Secrets: s.Secrets,
			Start: func(in host.Incarnation) host.Process {
				processes[in.ID] = start(args, in.Seed)
				return processes[in.ID]
			},
			Console: func(t stdio.Terminal) stdio.Console {
				console := open(t)
				if a, ok := processes[t.Proc().ID()].(*adopted); ok {
					a.console = console
				}
				return console
			},
		})
	}
}

// adopted makes a process look like a guest that uses only its clocks and standard streams.
type adopted struct {
	stdio.Process
	console stdio.Console
	effects []byte
}

func (a *adopted) Step(events []byte) process.Reply {
	var turn stdio.Turn
	var m wire.Message
	for rest, ok := wire.Next(events, &m); ok; rest, ok = wire.Next(rest, &m) {
		switch m.Kind {
		case wire.Clock:
			turn.Monotonic, turn.Wall = m.Time, m.N
		case wire.Input:
			turn.Input = append(turn.Input, m.Data...)
		}
	}
	reply := a.Process.Step(turn)
	if reply.Busy {
		a.console.Busy(reply.Where)
	}
	a.effects = a.effects[:0]
	a.print(2, reply.Log)
	a.print(1, reply.Output)
	if reply.Hung || reply.Ended != "" || reply.Trouble != "" {
		return process.Reply{Effects: a.effects, End: &process.End{Hung: reply.Hung, Status: reply.Ended, Trouble: reply.Trouble}}
	}
	a.effects = wire.Append(a.effects, &wire.Message{Kind: wire.Idle, Time: reply.Wake})
	return process.Reply{Effects: a.effects}
}

func (a *adopted) print(stream int64, data []byte) {
	for len(data) > 0 {
		n := min(len(data), wire.MaxData)
		a.effects, data = wire.Append(a.effects, &wire.Message{Kind: wire.Log, ID: stream, Data: data[:n]}), data[n:]
	}
}

// Answer is never called, as no batch ends with wire.Ask.
func (a *adopted) Answer(int64) process.Reply { return process.Reply{} }
