package compose

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/guests"
	"distsim/internal/guests/bootcache"
	"distsim/internal/hunt"
	"distsim/internal/run"
	"distsim/sim"
)

// A store is a hunt.Store in the cache of boots.
type store struct {
	cache bootcache.Cache
	key   string // covers all that is known before a run
}

// storeOf returns nil if no result can be kept.
func storeOf(p *project.Project, nodes []node) hunt.Store {
	cache, _ := bootcache.Open() // the first run reports an invalid limit
	settings, err := json.Marshal(p)
	if err != nil || !cache.Writable() || run.BuildID() == "" {
		return nil
	}
	h := sha256.New()
	fmt.Fprintf(h, "%s %s\n", run.BuildID(), settings)
	for _, n := range nodes {
		s := n.service
		fmt.Fprintf(h, "%q %q %q %v\n", s.Command, s.Env, s.Health, s.MountsProject) // JSON omits the last, and invalid UTF-8
		fmt.Fprintln(h, n.build().(guests.Identified).Identity())
		for _, c := range n.workload.all() {
			fmt.Fprintln(h, c.name)
		}
	}
	return store{cache, string(h.Sum(nil))}
}

func (s store) Load(name string) ([]byte, bool) { return s.cache.LoadResult(s.key + name) }

func (s store) Save(name string, data []byte, worlds ...*sim.World) {
	if len(worlds) == 0 {
		return
	}
	all := bootcache.Inputs{}
	for _, w := range worlds {
		if w == nil || len(w.Internals().Guests()) == 0 { // it was dropped or reset
			return
		}
		for _, m := range w.Internals().Guests() {
			inputs, _ := m.Inputs.(bootcache.Inputs)
			for in, seen := range inputs {
				all.Add(in, seen)
			}
		}
	}
	s.cache.SaveResult(s.key+name, data, all)
}
