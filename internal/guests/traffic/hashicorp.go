package traffic

import (
	"bytes"
	"slices"
	"strconv"

	"distsim/internal/guests"
)

// raftTransport decodes the NetworkTransport of hashicorp/raft. A request is a byte for its method and a struct in
// MessagePack. A reply is an error text and a struct, and replies come in order.
type raftTransport struct{ open []*rpcCall }

var (
	raftMethods = []string{"AppendEntries", "RequestVote", "InstallSnapshot", "TimeoutNow", "RequestPreVote"}

	// raftRoutine are the fields that name the sender, or say nothing about the protocol.
	raftRoutine = []string{"Addr", "AppendedAt", "Candidate", "Extensions", "ID", "Leader", "NoRetryBackoff", "Peers", "ProtocolVersion"}
)

func beginsRaft(b []byte) bool {
	return len(b) > 2 && int(b[0]) < len(raftMethods) && b[1]>>4 == 8 &&
		(bytes.HasPrefix(b[2:], []byte("\xa4Addr")) || bytes.Contains(b, []byte("\xafProtocolVersion")))
}

func (p *raftTransport) next(t *title, from Side, b []byte) int {
	r := msgpackReader{cursor{data: b}}
	if from == Server {
		err, reply := r.value(0), r.value(0)
		if r.require(len(p.open) > 0) {
			t.result(p.open[0], reply, unquoted(err.text))
			p.open = p.open[1:]
		}
		return r.length()
	}
	method, args := int(r.bigEndian(1)), r.value(0)
	if !r.require(method < len(raftMethods) && len(p.open) < maxEntries) {
		return r.length()
	}
	p.open = append(p.open, t.call(raftMethods[method], args))
	snapshot, _ := strconv.ParseUint(args.get("Size"), 10, 30) // follows its request
	return r.length() + int(snapshot)
}

func (*raftTransport) flush(*title)          {}
func (*raftTransport) name() guests.Protocol { return guests.HashicorpRaft }

// A msgpackReader reads the types of MessagePack that this transport uses.
type msgpackReader struct{ cursor }

func (r *msgpackReader) value(depth int) datum {
	r.require(depth < maxDepth)
	element := func() datum { return r.value(depth + 1) }
	switch tag := r.bigEndian(1); {
	case tag < 0x80, tag >= 0xe0:
		return datum{text: strconv.Itoa(int(int8(tag)))}
	case tag < 0x90:
		return r.structure(tag-0x80, element)
	case tag < 0xa0:
		return r.list(tag-0x90, element)
	case tag < 0xc0:
		return bytesOf(r.take(tag - 0xa0))
	case tag == 0xc0:
		return datum{text: "[]"} // only slices are nil
	case tag == 0xc2, tag == 0xc3:
		return datum{text: strconv.FormatBool(tag == 0xc3)}
	case 0xc4 <= tag && tag <= 0xc6:
		return bytesOf(r.take(r.bigEndian(1 << (tag - 0xc4))))
	case 0xcc <= tag && tag <= 0xcf:
		return datum{text: strconv.FormatUint(r.bigEndian(1<<(tag-0xcc)), 10)}
	case 0xd0 <= tag && tag <= 0xd3:
		number := reader(r.take(1 << (tag - 0xd0)))
		return datum{text: strconv.FormatInt(number.int(len(number)), 10)}
	case 0xd9 <= tag && tag <= 0xdb:
		return bytesOf(r.take(r.bigEndian(1 << (tag - 0xd9))))
	case tag == 0xdc, tag == 0xdd:
		return r.list(r.bigEndian(2<<(tag-0xdc)), element)
	}
	r.require(false)
	return datum{}
}

// structure puts the term first and the entries last, as the fields come in alphabetical order.
func (r *msgpackReader) structure(n uint64, element func() datum) datum {
	var first, middle, last []member
	for ; n > 0 && r.ok(); n-- {
		m := member{unquoted(element().text), element().text}
		switch {
		case m.name == "Term":
			first = append(first, m)
		case m.name == "Entries", m.name == "Data":
			last = append(last, m)
		case !slices.Contains(raftRoutine, m.name):
			middle = append(middle, m)
		}
	}
	return structOf(slices.Concat(first, middle, last))
}
