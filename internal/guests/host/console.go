package host

import (
	"slices"

	"distsim/internal/guests/system/wire"
	"distsim/sim"
)

// terminal is a node as its console sees it.
type terminal struct{ n *node }

func (t terminal) Proc() *sim.Proc { return t.n.proc }

func (t terminal) Input(data []byte) {
	for part := range slices.Chunk(data, wire.MaxData) {
		t.n.tell(&wire.Message{Kind: wire.Input, Data: part})
	}
}

func (t terminal) Fail(property, detail string) {
	t.n.logs.flush()
	t.n.fail(property, detail, "")
}

// openConsole connects the standard streams, if the node has a console.
func (n *node) openConsole() {
	if n.spec.Console != nil {
		n.console = n.spec.Console(terminal{n})
		n.tell(&wire.Message{Kind: wire.Input})
		n.console.Boot()
	}
}

// print hands standard output to the console. Its messages are not hashed as they are sent, so the bytes are hashed here.
func (n *node) print(data []byte) {
	n.kernel.Digest(checksum(data))
	n.console.Output(data)
}

// lastLog records what a process has logged in the step in which it hung, as a hint at where. The amount is a
// matter of chance, so only the beginning is kept.
func (n *node) lastLog(effects []byte) {
	const most = 2048
	var log []byte
	var m wire.Message
	for rest, ok := wire.Next(effects, &m); ok && len(log) < most; rest, ok = wire.Next(rest, &m) {
		if m.Kind == wire.Log && m.ID == stderr {
			log = append(log, m.Data...)
		}
	}
	n.logs.write(stderr, log[:min(len(log), most)])
}
