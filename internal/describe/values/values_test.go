package values

import (
	"fmt"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"distsim/sim"
)

type (
	entry struct {
		term    int
		members []sim.NodeID
	}
	link struct {
		name string
		hits int
		next *link
	}
	// terse hides a field from its text.
	terse struct{ shown, hidden int }
	base  struct{ commit int }
	state struct {
		base
		mu    sync.Mutex
		log   []entry
		peers map[sim.NodeID]*entry
		acks  sim.PerNode[int]
		ring  []*link
		terse terse
		text  string
		data  []byte
	}
)

func (t terse) String() string { return fmt.Sprint(t.shown) }

func newState() *state {
	a, b := &link{name: "a"}, &link{name: "b"}
	a.next, b.next = b, a
	s := &state{peers: map[sim.NodeID]*entry{}, ring: []*link{a, b}, text: strings.Repeat("x", 200)}
	for i := 1; i <= 100; i++ {
		s.log = append(s.log, entry{term: i})
		s.peers[sim.Server(i)] = &entry{term: i}
	}
	return s
}

func TestAChangeIsTheSmallestPartThatDiffers(t *testing.T) {
	n2 := sim.Server(2)
	for _, c := range []struct {
		change func(*state)
		want   []Change
	}{
		{func(s *state) { s.mu.Lock() }, nil},
		{func(s *state) { s.commit++ }, []Change{{"commit", "0", "1"}}},
		{func(s *state) { s.log[50].term = 7 }, []Change{{"log[50].term", "51", "7"}}},
		{func(s *state) { s.log = append(s.log, entry{3, []sim.NodeID{n2}}) }, []Change{{"log[100]", "", "{term:3 members:[n2]}"}}},
		{func(s *state) { s.log = s.log[2:] }, []Change{{"log[0:2]", "[{term:1} {term:2}]", ""}}},
		{func(s *state) { s.log = append(s.log[:98], entry{term: 5}) }, []Change{{"log[98:100]", "[{term:99} {term:100}]", ""}, {"log[98]", "", "{term:5}"}}},
		{func(s *state) { s.peers[n2].term++ }, []Change{{"peers[n2].term", "2", "3"}}},
		{func(s *state) { delete(s.peers, n2) }, []Change{{"peers[n2]", "{term:2}", ""}}},
		{func(s *state) { *s.acks.Of(n2) = 4 }, []Change{{"acks", "{}", "{n2:4}"}}},
		{func(s *state) { s.ring[1].hits++ }, []Change{{"ring[1].hits", "0", "1"}}},
		{func(s *state) { s.terse.hidden++ }, []Change{{"terse", "0", "{hidden:1}"}}},
		{func(s *state) { s.text = s.text[:100] + "y" + s.text[101:] }, []Change{{"text", "…xxxxxxxxxxxxxxxxxxxxxxxxx…", "…xxxxxxxxxxxxyxxxxxxxxxxxx…"}}},
		{func(s *state) { s.data = []byte{0, 1} }, []Change{{"data", `""`, "[0 1]"}}},
	} {
		s := newState()
		before := newCopier().twice(reflect.ValueOf(s))
		c.change(s)
		if got := diff("", before, newCopier().twice(reflect.ValueOf(s))); !reflect.DeepEqual(got, c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestALongMessageKeepsAllItsFields(t *testing.T) {
	got := payload(struct {
		Entries []entry
		Commit  int
	}{Entries: newState().log})
	if !strings.HasPrefix(got, "{Entries:[{term:1} …") || !strings.HasSuffix(got, "{term:100}] Commit:0}") || len(got) > 400 {
		t.Errorf("got %s", got)
	}
}

func TestAMessageShowsWhatItsDescriptionOmits(t *testing.T) {
	for m, want := range map[terse]string{{shown: 3}: "3", {shown: 3, hidden: 7}: "{3; hidden:7}"} {
		if got := payload(m); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestValuesThatContainThemselvesEnd(t *testing.T) {
	loop := map[string]any{}
	for _, key := range strings.Fields("a b c d e f") {
		loop[key] = loop
	}
	if got := payload(loop); !strings.Contains(got, "…") || len(got) > 2000 {
		t.Errorf("got %d bytes: %.200s", len(got), got)
	}
}

type (
	session struct {
		id    int
		owner *awkward
	}
	endless struct{ next *endless }
	awkward struct {
		sessions map[*session]bool
		keys     map[any]int
		ring     *endless
		count    atomic.Int64
		when     time.Time
		large    [][]int
		last     int
	}
)

func (e *endless) String() string {
	if e.next == nil {
		return "end"
	}
	return e.next.String()
}

func TestAwkwardStateShowsOnlyTrueChanges(t *testing.T) {
	s := &awkward{sessions: map[*session]bool{}, keys: map[any]int{1: 1, int64(1): 2}, ring: &endless{}, when: time.Unix(0, sim.WallEpoch), last: 7}
	s.ring.next = s.ring
	for id := range 30 {
		s.sessions[&session{id, s}] = true
	}
	before := newCopier().twice(reflect.ValueOf(s))
	s.keys[1] = 3
	s.count.Add(1)
	s.when = s.when.Add(24 * time.Hour)
	s.large = [][]int{make([]int, maxValues)}
	c := newCopier()
	var changed []string
	for _, change := range diff("", before, c.twice(reflect.ValueOf(s))) {
		changed = append(changed, change.Field)
	}
	if got := strings.Join(changed, " "); got != "keys count when large" || c.cuts == 0 {
		t.Errorf("got changes of %s and %d cuts, want keys, count, when and large, and a cut", got, c.cuts)
	}
}
