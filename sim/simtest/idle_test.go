package simtest

import (
	"testing"
	"time"

	"distsim/sim"
)

// officer shows a role. If that is a known one, it also applies an entry.
type officer struct{ role string }

func (o officer) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	if o.role != "LEADING" && o.role != "FOLLOWING" {
		env.Applied(1, "entry")
	}
}

func (o officer) View(v *sim.View) {
	v.Text("role", o.role)
	v.Int("term", 7)
}

func TestAnInvariantWithNothingToJudgeIsNotTested(t *testing.T) {
	for roles, want := range map[[2]string]bool{{"LEADING", "FOLLOWING"}: true, {"leader", "follower"}: false} {
		o := Try(Config{}, 1, func(w *sim.World) {
			for _, role := range roles {
				w.AddServer(func() sim.Node { return officer{role} })
			}
			w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(time.Second) }))
			w.AddInvariant(sim.OneLeaderPerTerm("term"), sim.ReplicasAgree(), sim.ReplicasCatchUp("term", "term", time.Second))
		})
		if len(o.Result.Properties) != 3 || o.Failed() {
			t.Fatalf("%s: got %v, want three properties that hold", roles, o.Result.Properties)
		}
		for _, p := range o.Result.Properties {
			if p.Vacuous != (want || p.Name == "one-leader-per-term") { // that needs a second leader
				t.Errorf("with the roles %s, %s is vacuous: %t", roles, p.Name, p.Vacuous)
			}
		}
	}
}
