package traffic

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"io"
	"math/rand/v2"
	"net/rpc"
	"reflect"
	"strings"
	"testing"
	"time"

	"distsim/internal/guests"
)

// A reportedConn is a connection of a recorded run.
type reportedConn struct {
	Conn
	reporter Reporter
}

func (c *reportedConn) send(from Side, data string) guests.Payload {
	return c.reporter.Refine(from, []byte(data), c.Decode(from, []byte(data)))
}

// gobStream returns a function that encodes the next values of a stream.
func gobStream(t testing.TB) func(values ...any) string {
	registerGobTypes()
	var b bytes.Buffer
	e := gob.NewEncoder(&b)
	return func(values ...any) string {
		b.Reset()
		for _, v := range values {
			if err := e.Encode(v); err != nil {
				t.Fatal(err)
			}
		}
		return b.String()
	}
}

type (
	vote struct {
		Term    int
		Granted bool
	}
	scalars struct {
		U uint64
		F float64
		S string
		B []byte
	}
	lists struct {
		L []int
		A [2]bool
		M map[string]vote
		P *vote
	}
	pair struct{ X, Y any }
)

func registerGobTypes() {
	for _, v := range []any{vote{}, scalars{}, lists{}, pair{}} {
		gob.Register(v)
		gob.NewEncoder(io.Discard).Encode(v) // a type that gob first meets in a map has no name
	}
}

// randomGob returns a value for an interface, and its text. Many of its fields are zero.
func randomGob(r *rand.Rand, depth int) (any, string) {
	n, s := r.IntN(2)*(int(r.Int32())-1<<30)>>r.IntN(32), "c1.3"[:r.IntN(5)]
	v := vote{n, r.IntN(2) == 0}
	switch r.IntN(5 + 3*depth) {
	case 0:
		return n, fmt.Sprint(n)
	case 1:
		return v, fmt.Sprintf("vote%+v", v)
	case 2:
		return scalars{uint64(n), float64(n) / 4, s, []byte(s)}, fmt.Sprintf("scalars{U:%d F:%v S:%q B:%[3]q}", uint64(n), float64(n)/4, s)
	case 3:
		return pair{X: lists{}}, "pair{X:lists{L:[] A:[false false] M:[] P:nil} Y:nil}"
	case 4:
		return lists{[]int{0, n}, [2]bool{1: true}, map[string]vote{s: v}, &v}, fmt.Sprintf("lists{L:[0 %d] A:[false true] M:[%q:%+v] P:%+[3]v}", n, s, v)
	}
	x, xText := randomGob(r, depth-1)
	y, yText := randomGob(r, depth-1)
	return pair{x, y}, "pair{X:" + xText + " Y:" + yText + "}"
}

// Each value is sent as it is or in an interface, and all but the first are cut at a random byte.
func TestRandomGobValues(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		c, encode, from := new(reportedConn), gobStream(t), Side(r.IntN(2))
		c.send(from, encode(new(any(pair{}))))
		for range 4 {
			value, want := randomGob(r, 2)
			data := encode([]any{value, &value}[r.IntN(2)])
			at := 1 + r.IntN(len(data)-1)
			if p := c.send(from, data[:at]); !p.Fragment {
				t.Fatalf("the first %d bytes of %q read %s", at, data, p.Title)
			}
			if got := c.send(from, data[at:]).Title; got != cut(want, maxTitle) {
				t.Fatalf("%q:\ngot  %s\nwant %s", data, got, want)
			}
		}
	}
}

func TestSpecialGobValues(t *testing.T) {
	type special struct {
		At       time.Time
		Password string
		Log      []vote
		Data     []byte
		Done     bool
	}
	c, encode := new(reportedConn), gobStream(t)
	got := c.send(Client, encode(special{time.Unix(60, 0), "hush", append(make([]vote, 8), vote{Term: 2}), make([]byte, 40), true})).Title
	if want := "special{At:1970-01-01T00:01:00Z Password:… Log:[len 9, terms 0×8 2] Data:(40 B) Done:true}"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	data := encode(special{Data: make([]byte, 2*maxMessage), Done: true}, vote{})
	got = c.send(Client, data[:maxMessage]).Title + " | " + c.send(Client, data[maxMessage:]).Title
	if want := "special{At:nil Password:… Log:[] Data:… Done:…} | vote{Term:0 Granted:false}"; got != want {
		t.Errorf("a long value and the next: got %s, want %s", got, want)
	}
}

// goConversations have the numbers of their parts after each title.
func goConversations(t testing.TB) map[string][]segment {
	const method = "Raft.RequestVote"
	calls := func(first int) []segment {
		client, server := gobStream(t), gobStream(t)
		return []segment{
			{Client, client(rpc.Request{ServiceMethod: method}, vote{Term: 2}, rpc.Request{ServiceMethod: "KV.Get", Seq: 1}, "k"),
				fmt.Sprintf(`RequestVote{Term:2 Granted:false}; Get{"k"} #%d #%d`, first, first+1)},
			{Server, server(rpc.Response{ServiceMethod: "KV.Get", Seq: 1, Error: "no key"}, struct{}{}), fmt.Sprint("Get reply (error) no key #", first+1)},
			{Server, server(rpc.Response{ServiceMethod: method}, vote{}), fmt.Sprint("RequestVote reply {Term:0 Granted:false} #", first)},
		}
	}
	return map[string][]segment{
		"net/rpc": calls(1),
		"net/rpc over HTTP": append([]segment{
			{Client, "CONNECT /_goRPC_ HTTP/1.0\n\n", "CONNECT /_goRPC_ #1"},
			{Server, "HTTP/1.0 200 Connected to Go RPC\n\n", "200 Connected to Go RPC #1"},
		}, calls(2)...),
		"hashicorp/raft": {
			{Client, "\x00\x84\xa4Addr\xa2n1\xa7Entries\x91\x82\xa4Data\xa4c1.3\xa4Term\x02\xacPrevLogEntry\xcd\x01\x00\xa4Term\x02",
				`AppendEntries{Term:2 PrevLogEntry:256 Entries:[{Term:2 Data:"c1.3"}]} #1`},
			{Client, "\x02\x82\xa4Addr\xa2n1\xa4Size\xd0\x05sta", "InstallSnapshot{Size:5} #2"},
			{Client, "te\x01\x81\xa4Term\x03", "RequestVote{Term:3} #3"},
			{Server, "\xa0\x82\xa7Success\xc2\xa4Te", "[part of a message]"},
			{Server, "rm\x03\xa4full\x80", "AppendEntries reply {Term:3 Success:false}; InstallSnapshot reply (error) full #1 #2"},
			{Server, "\xc1", "0xc1"},
		},
	}
}

func TestGoConversations(t *testing.T) {
	for name, segments := range goConversations(t) {
		var c reportedConn
		for i, s := range segments {
			p := c.send(s.from, s.data)
			for _, x := range p.Parts {
				p.Title += fmt.Sprint(" #", x.Number)
			}
			if p.Title != s.title {
				t.Errorf("%s, segment %d: got %s, want %s", name, i+1, p.Title, s.title)
			}
		}
	}
}

func TestDamagedGoConversations(t *testing.T) {
	all := goConversations(t)
	all["gob"] = []segment{{data: gobStream(t)(pair{lists{L: []int{1}}, pair{scalars{S: "s"}, 1}})}}
	for name, segments := range all {
		r := rand.New(rand.NewPCG(1, 2))
		for range 1000 {
			var c reportedConn
			for _, s := range segments {
				data := []byte(s.data)
				for range r.IntN(3) {
					data[r.IntN(len(data))] = byte(r.Uint32())
				}
				if got := c.send(s.from, string(data)).Title; len(got) > 2*maxTitle || strings.ContainsAny(got, "\x00\n\x1b") {
					t.Fatalf("%s: %q reads %q", name, data, got)
				}
			}
		}
	}
}

func TestReporterKeepsOtherProtocols(t *testing.T) {
	for _, x := range captures(t) {
		var plain Conn
		var c reportedConn
		for _, s := range x.segments {
			if got, want := c.send(s.from, s.data), plain.Decode(s.from, []byte(s.data)); !reflect.DeepEqual(got, want) {
				t.Errorf("%s: got %+v, want %+v", x.file, got, want)
			}
		}
	}
}
