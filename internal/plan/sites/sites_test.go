package sites

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/sim"
)

func TestANameHasNoValues(t *testing.T) {
	long := "SELECT " + strings.Repeat("column_name, ", 20)
	for _, c := range []struct {
		protocol   guests.Protocol
		text, want string
	}{
		{guests.Postgres, "SELECT a FROM t WHERE id=$1 [$1='x']", "SELECT a FROM t WHERE id=?"},
		{guests.Postgres, "UPDATE t SET name='it''s', n=12.5 WHERE id IN (1, 2, 3)", "UPDATE t SET name=?, n=? WHERE id IN (?)"},
		{guests.Postgres, long[:150] + "… [$1=7]", "SELECT " + strings.Repeat("column_name, ", 7) + "column_name,…"},
		{guests.Postgres, long[:200] + "… [$1=7]", "SELECT " + strings.Repeat("column_name, ", 7) + "column_name,…"},
		{guests.Redis, `SET order:c1.3 {"token":"secret"}`, "SET order:?"},
		{guests.Redis, "evalsha 0123456789abcdef 1 lock", "evalsha 01234567"},
		{guests.MongoDB, `{find: "users", filter: {name: "a \"b\"", age: 3}}`, `{find: "users", filter: {name: ?, age: ?}}`},
		{guests.HTTP1, `POST /orders/a81f/items?dry=yes {"id": 3} [x-key: v]`, "POST /orders/?/items"},
	} {
		if got := nameOf(c.protocol, c.text); got != c.want {
			t.Errorf("%q: got %q, want %q", c.text, got, c.want)
		}
	}
}

// segment has some data, which no decoder has split into parts.
type segment struct {
	guests.Segment
	protocol guests.Protocol
	data     string
}

func (s segment) Payload() guests.Payload { return guests.Payload{Protocol: s.protocol} }
func (s segment) NewData() []byte         { return []byte(s.data) }

func TestTheLettersOfAWebSocketFrameAreNoName(t *testing.T) {
	for before, want := range map[guests.Protocol]string{guests.HTTP1: Data, "": "wJE"} {
		var c conn
		c.firstRequest(segment{protocol: before}, true)
		if got, _ := c.firstRequest(segment{data: "\x81\x84wJE\x90"}, false); got != want {
			t.Errorf("after the protocol %q: got %q, want %q", before, got, want)
		}
	}
}

func TestOnlyAnEllipsisMatchesABeginning(t *testing.T) {
	for pattern, want := range map[string]bool{"GET /items/?": true, "GET /items": false, "GET /items…": true, "GET /it...": true, "PUT…": false} {
		if got := Matches(pattern, "GET /items/?"); got != want {
			t.Errorf("%q: got %v, want %v", pattern, got, want)
		}
	}
}

func TestANameWithAWordInPlaceOfAValueResemblesItsPattern(t *testing.T) {
	for name, want := range map[string]bool{"GET /items/qWerty/tags": true, "GET /items/?/tags": true, "GET /items/qWerty": false, "GET /users/?/tags": false} {
		if got := Resembles("GET /items/?/tags", name); got != want {
			t.Errorf("%q: got %v, want %v", name, got, want)
		}
	}
}

const second = sim.Time(time.Second)

// twoHalves has a round at 0, 100, 101, 200 and 201 s. Servers 1 and 2 are replicas.
var twoHalves = Schedule{
	Halves:  [2]Span{{0, 101 * second}, {101 * second, 202 * second}},
	Idle:    [2]Span{{50 * second, 100 * second}, {150 * second, 200 * second}},
	Rounds:  []sim.Time{0, 100 * second, 101 * second, 200 * second, 201 * second},
	Service: func(id sim.NodeID) string { return fmt.Sprint(id.IsServer()) },
}

func TestSitesAreTheRequestsThatComeAgain(t *testing.T) {
	var uses []Use
	add := func(at sim.Time, from sim.NodeID, name, during string) {
		uses = append(uses, Use{At: at, From: from, To: sim.Server(3), Type: "tcp:1", Name: name, During: during})
	}
	n1, ms := sim.Server(1), second/1000
	add(0, n1, "migrate", InCall)
	for i, round := range twoHalves.Rounds {
		add(round, sim.Client(1), "of the probe", InCall)
		add(round+ms, sim.Server(1+i%2), "load", InCall)
		add(round+2*ms, n1, "save", InCall)
		add(round+3*ms, n1, "GET /items/"+string(rune('a'+i)), InCall)
		add(round+500*ms, n1, "save", InBackground)
		if i == 0 || i == 4 {
			add(round+600*ms, n1, "evict", InBackground)
		}
	}
	for at := second; at < 200*second; at += 30 * second {
		add(at, n1, "poll", InBackground)
	}
	var got []string
	for _, s := range Learn(uses, twoHalves) {
		got = append(got, fmt.Sprint(s.From, " ", s.Request, " ", s.During, " ", s.Rounds, " ", s.Period))
	}
	want := "[n1 n2] load  1 0s; [n1] save call 1 0s; [n1] GET /items/…  1 0s; [n1] save background 1 0s; [n1] evict  4 0s; [n1] poll  0 30s"
	if text := strings.Join(got, "; "); text != want {
		t.Errorf("got  %s\nwant %s", text, want)
	}
}

func TestASiteNeedsIdleTimeIfNoOtherRoundSendsIt(t *testing.T) {
	for last, want := range map[sim.Time]bool{200 * second: true, 201 * second: false} {
		var uses []Use
		for _, at := range []sim.Time{0, 100 * second, last} {
			uses = append(uses, Use{At: at, From: sim.Server(1), To: sim.Server(3), Name: Connect})
		}
		if got := Learn(uses, twoHalves); len(got) != 1 || got[0].AfterIdle != want {
			t.Errorf("with a last use at %v, got the sites %+v", last, got)
		}
	}
}

func TestNoSiteSelectsTheRequestOfAnother(t *testing.T) {
	var uses []Use
	for i, round := range twoHalves.Rounds {
		uses = append(uses,
			Use{At: round, From: sim.Server(1), To: sim.Server(2), Name: "GET /items/all"},
			Use{At: round + 1, From: sim.Server(1), To: sim.Server(3), Name: "GET /items/all"},
			Use{At: round + 2, From: sim.Server(1), To: sim.Server(2), Name: "GET /items/" + string(rune('k'+i))})
	}
	separate := twoHalves
	separate.Service = sim.NodeID.String
	all := Learn(uses, separate)
	if len(all) != 3 {
		t.Fatalf("got the sites %v, want three", all)
	}
	for i, s := range all {
		for k, u := range uses {
			if s.Selects(u) != (k%3 == i) {
				t.Errorf("%v selects %v: %v", s, u, s.Selects(u))
			}
		}
	}
}

func TestTheProbeHasSitesIfNoServerDoes(t *testing.T) {
	var uses []Use
	for _, round := range twoHalves.Rounds {
		uses = append(uses, Use{At: round, From: sim.Client(1), To: sim.Server(1), Name: "GET /"})
	}
	if got := Learn(uses, twoHalves); len(got) != 1 || !got[0].Selects(uses[0]) {
		t.Errorf("got the sites %v, want the request of the probe", got)
	}
}
