package election

import (
	"encoding/json"

	"distsim/sim"
)

// Saved is the state that must survive a crash.
type Saved struct {
	Term int
	Vote sim.NodeID // whom this server has voted for in that term; 0: nobody
}

// save writes it to the disk. Messages sent afterwards are held until the write is durable.
func save(env *sim.Env, s Saved) {
	text, err := json.Marshal(s)
	if err != nil {
		env.Fatal("cannot save %v: %v", s, err)
	}
	f := env.File("saved")
	f.Truncate(0)
	f.Append(text)
	f.Sync()
	env.SyncDir()
}

// load reads what was saved last.
func load(env *sim.Env) (s Saved) {
	if text := env.File("saved").Bytes(); len(text) > 0 {
		if err := json.Unmarshal(text, &s); err != nil {
			env.Fatal("cannot load %s: %v", text, err)
		}
	}
	return s
}
