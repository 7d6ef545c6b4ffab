package register

import (
	"encoding/json"
	"time"

	"distsim/sim"
)

// majority sends a message to the servers until more than half of them have replied, and returns their responses.
// It starts with a random server, and retries lost messages.
func majority[Answer any](p *sim.Proc, m sim.Message) []Answer {
	servers := p.Servers()
	answered := map[sim.NodeID]bool{}
	var answers []Answer
	for next := p.Intn("first", len(servers)); len(answers) <= len(servers)/2; next++ {
		id := servers[next%len(servers)]
		if answered[id] {
			continue
		}
		if answer, ok := sim.Call[Answer](p, id, m, 20*time.Millisecond); ok {
			answered[id] = true
			answers = append(answers, answer)
		}
	}
	return answers
}

// save writes what a server has to its disk. Messages sent afterwards are held until the write is durable.
func save(env *sim.Env, s Stored) {
	text, err := json.Marshal(s)
	if err != nil {
		env.Fatal("cannot save %v: %v", s, err)
	}
	f := env.File("stored")
	f.Truncate(0)
	f.Append(text)
	f.Sync()
	env.SyncDir()
}

// load reads what was saved last.
func load(env *sim.Env) (s Stored) {
	if text := env.File("stored").Bytes(); len(text) > 0 {
		if err := json.Unmarshal(text, &s); err != nil {
			env.Fatal("cannot load %s: %v", text, err)
		}
	}
	return s
}
