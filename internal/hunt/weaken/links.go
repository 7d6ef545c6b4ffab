package weaken

import (
	"time"

	"distsim/faults"
	"distsim/internal/plan/faultkind"
	"distsim/sim"
)

// links takes away what the network guarantees.
func links(m faults.Model) []Weakening {
	ruledOut := []struct {
		kinds []faults.Kind
		Weakening
	}{
		{[]faults.Kind{"loss"}, onLinks("lost-messages", "one message in five is lost", "loss (LossPPM)", faults.Loss{PPM: million / 5})},
		{[]faults.Kind{"duplicate"}, onLinks("duplicate-messages", "half of all messages arrive twice, up to 100ms apart", "duplicate (DuplicatePPM)",
			faults.Duplicate{PPM: million / 2}, faults.Delay{Extra: sim.Uniform(0, 100*time.Millisecond)})},
		{[]faults.Kind{"reorder", "delay"}, onLinks("reordered-messages", "half of all messages can be overtaken by later ones", "reorder (Window)",
			faults.Reorder{PPM: million / 2, Window: 100 * time.Millisecond})},
		{[]faults.Kind{"delay", "reorder"}, onLinks("late-messages", "one message in twenty takes up to a second longer", "delay (Delay)",
			faults.Reorder{PPM: million / 20, Window: time.Second})},
		{faultkind.In[faults.Kind](faultkind.CutsOffServers), cutOff()},
	}
	var all []Weakening
	for _, x := range ruledOut {
		if rulesOut(m, x.kinds...) {
			all = append(all, x.Weakening)
		}
	}
	if !m.Allows("corrupt") || !m.Undetected {
		all = append(all, altered())
	}
	return all
}

// onLinks disturbs all links all the time.
func onLinks(name, shows, allow string, all ...faults.Fault) Weakening {
	return Weakening{Name: name, Shows: shows, Allow: allow, Faults: func(c *Control) []faults.Entry { return c.always(all...) }}
}

// cutOff isolates one server after the other. One server alone has none to be cut off from.
func cutOff() Weakening {
	return Weakening{Name: "partitions", Shows: "servers are partitioned from the others", Allow: "isolate", Idle: "there is one server", Faults: func(c *Control) []faults.Entry {
		if len(c.Servers) < 2 {
			return nil
		}
		return c.often(4, func(int) faults.Fault { return faults.Isolate{Target: faults.Aim(faults.Any)} })
	}}
}

// altered damages messages in a way that their receivers do not notice, if there are such messages.
func altered() Weakening {
	return Weakening{Name: "altered-messages", Shows: "one message in a hundred is delivered corrupted",
		Allow: "corrupt (CorruptPPM, Undetected)", Idle: "no message is a sim.Corruptible", Faults: func(c *Control) []faults.Entry {
			if !c.Alterable {
				return nil
			}
			return c.always(faults.Corrupt{PPM: million / 100, Undetected: true})
		}}
}
