package journal

import (
	"errors"
	"fmt"
	"slices"

	"distsim/nodes/wal"
	"distsim/nodes/wal/record"
	"distsim/sim"
)

// Append asks for a record to be kept: the operation N of a client's process.
type Append struct {
	Process, N int
	Record     string
}

// Read asks for all records.
type Read struct{}

// Result answers both.
type Result struct {
	Place   int      // Append: of the record, from 1
	Records []string // Read
}

// String prints the place of a record, or the records that were read.
func (r Result) String() string {
	if r.Place > 0 {
		return fmt.Sprint(r.Place)
	}
	return fmt.Sprintf("%q", r.Records)
}

// Summary describes the request in a transcript.
func (m *Append) Summary() string { return fmt.Sprintf("#%d append %q", m.N, m.Record) }

// Summary describes the answer in a transcript.
func (r *Result) Summary() string { return r.String() }

// durable is the notice to oneself that the log is on the disk up to a place.
type durable struct{ End int }

// Server is the machine that keeps the records.
type Server struct {
	log     wal.Log
	records []string
	latest  map[int]kept // by process: it asks for nothing older again
}

// kept is where a process's record is.
type kept struct{ n, place int }

// New is the build function of a server; for World.AddServer.
func New() sim.Node { return &Server{latest: map[int]kept{}} }

// Step handles one message.
func (s *Server) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		if mended, ok := s.log.Open(env, "journal", s.replay); ok && mended {
			env.Send(env.ID(), durable{s.log.End()})
		}
	case *Append:
		s.onAppend(env, m)
	case *Read:
		env.Reply(env.ReplyTo(), &Result{Records: slices.Clone(s.records)})
	case durable:
		s.log.Marked(m.End)
	}
}

// onAppend keeps a record, once, and says where. An older one is a late copy, which no
// client waits for.
func (s *Server) onAppend(env *sim.Env, m *Append) {
	if m.N < s.latest[m.Process].n {
		return
	}
	if m.N > s.latest[m.Process].n {
		b := record.AppendInt(record.AppendInt(s.log.Begin(), m.Process), m.N)
		s.log.Append(record.AppendText(b, m.Record))
		s.log.Sync()
		env.Send(env.ID(), durable{s.log.End()})
		s.keep(m)
	}
	env.Reply(env.ReplyTo(), &Result{Place: s.latest[m.Process].place})
}

func (s *Server) keep(m *Append) {
	s.records = append(s.records, m.Record)
	s.latest[m.Process] = kept{m.N, len(s.records)}
}

func (s *Server) replay(payload []byte) error {
	d := record.Decode(payload)
	m := &Append{Process: d.Int(), N: d.Int(), Record: d.Text()}
	if !d.End() {
		return errors.New("a frame has a valid checksum but an invalid record")
	}
	s.keep(m)
	return nil
}

// View shows how many records there are.
func (s *Server) View(v *sim.View) { v.Int("records", int64(len(s.records))) }
