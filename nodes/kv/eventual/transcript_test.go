package eventual_test

import (
	"bytes"
	"testing"
	"time"

	"distsim/internal/describe/transcript"
	"distsim/internal/dev/golden"
	"distsim/nodes/kv/eventual"
	"distsim/sim"
)

// story is one tale of the store, kept in testdata/eventual.
type story struct {
	name    string
	servers int
	cfg     eventual.Config
	crucial []string // what the story is about, in its order
	script  func(c *cluster)
}

func TestTranscripts(t *testing.T) {
	for _, s := range stories {
		t.Run(s.name, s.tell)
	}
}

// tell runs a story. What is crucial must be in it, whatever the golden file says.
func (s story) tell(t *testing.T) {
	c := newCluster(t, s.servers, s.cfg)
	s.script(c)
	var got bytes.Buffer
	if err := transcript.Prose(&got, c.Trace(), transcript.Options{Fields: []string{"rows", "tombstones", "hints", "deleted"}}); err != nil {
		t.Fatal(err)
	}
	golden.InOrder(t, got.String(), s.crucial...)
	golden.Compare(t, "eventual/"+s.name+".txt", got.Bytes())
}

var stories = []story{
	// A server that is no home of the key keeps the write for one that is down.
	{
		name: "a-hint-is-handed-off", servers: 4,
		cfg:     eventual.Config{Sloppy: true, N: 2, R: 2, W: 2, AntiEntropy: -1},
		crucial: []string{"crash", "hints 0→1", "put(k1,\"a\") -> ok", "rows 0→1", "hints 1→0"},
		script: func(c *cluster) {
			home := eventual.Config{N: 2}.Homes("k1", c.Servers())[0]
			c.run(time.Millisecond)
			c.Crash(home, sim.LoseAll)
			c.ask(1, put("k1", "a"))
			c.Restart(home)
			c.run(300 * time.Millisecond)
		},
	},
	// The clock of n2 is a second behind, so its put is acknowledged and loses.
	{
		name: "a-slow-clock-loses-a-write", servers: 3,
		crucial: []string{`put(k1,"first") -> ok`, `put(k1,"second") -> ok`, `get(k1) -> "first"`},
		script: func(c *cluster) {
			c.run(time.Millisecond)
			c.StepWall(sim.Server(2), -time.Second)
			c.ask(1, put("k1", "first"))
			c.ask(2, put("k1", "second"), get("k1"))
		},
	},
	// n3 misses a delete, and is away until the others have forgotten it.
	{
		name: "a-deleted-key-comes-back", servers: 3,
		cfg:     eventual.Config{Grace: 100 * time.Millisecond, AntiEntropy: 50 * time.Millisecond},
		crucial: []string{"delete(k1) -> ok", "tombstones 1→0", "get(k1) -> nil", "rows 0→1", `get(k1) -> "a"`},
		script: func(c *cluster) {
			c.ask(1, put("k1", "a"))
			c.run(10 * time.Millisecond)
			begin, heal := c.FaultBegins("n3 is cut off"), c.cut([]int{1, 2}, []int{3})
			c.ask(1, remove("k1"))
			c.run(time.Second)
			c.ask(1, get("k1"))
			heal()
			c.FaultEnds(begin, "n3 is back")
			c.run(200 * time.Millisecond)
			c.ask(1, get("k1"))
		},
	},
}
