package host

import (
	"fmt"
	"hash/crc32"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/process"
	"distsim/internal/guests/system/wire"
)

// apply carries out a batch of effects, and reports whether the guest waits for the outcome of the last.
func (n *node) apply(reply process.Reply) (errno int64, asked bool) {
	if reply.End != nil && reply.End.Hung { // how far it has got is a matter of chance
		if n.console != nil {
			n.lastLog(reply.Effects)
		} else if n.spec.Alone != nil {
			n.lastOutput(reply.Effects)
		}
		_, _, stack := splitCrash(string(reply.Printed))
		n.hung(stack, false)
		return 0, false
	}
	n.unapplied = reply
	if reply.End == nil {
		n.logs.write(stderr, reply.Printed)
	}
	var m wire.Message
	for batch := reply.Effects; !n.ended; {
		n.unapplied = process.Reply{Effects: batch, End: reply.End}
		rest, ok := wire.Next(batch, &m)
		if n.debugged != nil {
			n.debugged.Effect(ok && m.Kind == wire.Idle)
		}
		if ok {
			n.settleMissedFolders(&m)
		}
		switch {
		case n.ended:
		case !ok && reply.End != nil:
			n.net.Flush()
			n.crashed(reply.End, reply.Printed)
		case !ok:
			n.malformed("an incomplete batch")
		case m.Kind == wire.Ask && reply.End == nil:
			return errno, true
		case m.Kind == wire.Idle && reply.End == nil:
			n.unapplied = process.Reply{}
			n.idle(&m)
			return 0, false
		case m.Kind == wire.Point: // unlike an effect, it must not flush the log or the network
			n.point(&m)
		case n.spec.Alone != nil && n.observe(&m): // likewise
		case m.Kind == wire.Observed && len(m.Data) > 0: // likewise
			n.observed(m.Data)
		case m.Kind == wire.Looked && n.looked(&m): // likewise
		default:
			errno = n.effect(&m)
		}
		batch = rest
	}
	return 0, false
}

// checksum relies on MakeTable to cache its table. With a package variable, each process of a guest.Func would compute one as it starts.
func checksum(data []byte) uint64 {
	return uint64(crc32.Checksum(data, crc32.MakeTable(crc32.Castagnoli)))
}

func (n *node) effect(m *wire.Message) (errno int64) {
	if n.spec.Alone != nil {
		n.beforeEffect(m)
	}
	if m.Kind == wire.Connect || m.Kind == wire.Datagram {
		n.noteCall(m.Peer)
	}
	if m.Kind.OfNetwork() {
		m.Local, m.Peer = n.fromProgram(m.Local), n.destination(m)
	}
	if m.Kind == wire.Exit || m.Kind == wire.Killed || m.Kind == wire.HealthChecked || m.Kind == wire.Forbidden {
		m.Name = n.settings.Secrets.MaskString(m.Name)
	}
	n.output(m)
	if m.Kind != wire.Log {
		n.logs.record()
	}
	if !m.Kind.OfNetwork() && m.Kind != wire.Log { // a crash at this effect comes after the writes before it
		n.net.Flush()
	}
	switch {
	case m.Kind == wire.Bind || m.Kind == wire.TimeWait:
		return n.net.ApplyTimeWait(m, time.Duration(m.Time-n.memory.origin))
	case n.isQuery(m):
		n.takeQuery(m)
	case m.Kind.OfNetwork():
		if len(m.Data) > 0 {
			n.kernel.Digest(checksum(m.Data))
		}
		n.net.Apply(m)
		n.endCall(m)
		if m.Kind == wire.Listen {
			n.machine.Listened, n.machine.ListenedAs = true, n.proc.Incarnation()
		}
	case m.Kind == wire.Bypass:
		if p, ok := n.process.(supplier); ok {
			p.Supply(n.disk.Bypass(m))
		}
	case m.Kind.OfDisk():
		if (m.Kind == wire.Create || m.Kind == wire.Rename) && !n.spec.Disk.StrictDirs {
			n.machine.LaxDirs = true
		}
		n.noteSharedWrite(m)
		n.noteVolumeWrite(m)
		return n.disk.Apply(m)
	case m.Kind == wire.Log && m.ID == stdout && n.console != nil:
		n.print(m.Data)
	case m.Kind == wire.Log && (m.ID == stdout || m.ID == stderr):
		n.logs.write(int(m.ID), m.Data)
		n.checkSDK(m.Data)
		n.checkRecovered(m.Data)
	case m.Kind == wire.Log && m.ID == assertionStream:
		n.assertions(m.N, m.Data)
	case m.Kind == wire.Log && m.ID == wire.HistoryStream:
		n.history(m.N, m.Data)
	case m.Kind == wire.Note:
		n.note(m)
	case m.Kind == wire.Stalled:
		if !n.stalls.delayed(n.proc.Env, m) {
			n.malformed("a delay by a stall that is not in force")
		}
		n.kernel.Delayed(time.Duration(m.Time))
	case m.Kind == wire.Loop:
		n.loop(guests.ShortLines(m.Name), string(m.Data))
	case m.Kind == wire.Computed && n.metered:
		n.notePause(m)
	case m.Kind == wire.Refused:
		n.refused(m.Name)
	case n.spec.Alone != nil && n.aloneEffect(m):
	case n.modulesEffect(m):
	case m.Kind == wire.Race:
		n.raced(string(m.Data))
	case m.Kind == wire.Exit:
		if n.native() {
			n.kernel.Digest(uint64(m.Time))
		}
		n.exited(m.N, m.ID, string(m.Data), m.Name)
	case m.Kind == wire.Deadlock:
		n.deadlocked(m.N == wire.AllBlocked, guests.ShortLines(m.Name), tidyStacks(string(m.Data)))
	case !n.native() || !n.nativeEffect(m):
		n.malformed(fmt.Sprint("an effect of kind ", m.Kind))
	}
	return 0
}
