package faults

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/internal/kernel"
	"distsim/internal/plan/faultkind"
	"distsim/sim"
)

// causes are the faults that bring about what an override decides, although the run could not
// have drawn it.
func causes(id sim.Identity) []Kind {
	switch id.Purpose {
	case sim.ForLoss:
		return faultkind.In[Kind](faultkind.Loses)
	case sim.ForDuplicate:
		return []Kind{"duplicate"}
	case sim.ForReorder:
		return []Kind{"reorder", "delay"}
	case sim.ForCorrupt:
		return []Kind{"corrupt"}
	case sim.ForFailure:
		return []Kind{"sync_fail"}
	case sim.ForPhantom:
		return []Kind{"phantom_write"}
	case sim.ForMisdirect:
		return []Kind{"misdirect"}
	case sim.ForStep:
		return []Kind{"slow"}
	case sim.ForLatency:
		if id.Subject == sim.OfSync {
			return []Kind{"disk_stall"}
		}
		return []Kind{"delay"}
	default:
		return nil
	}
}

// longest is how much longer than drawn something may take by faults within the model.
func (m Model) longest(id sim.Identity) time.Duration {
	switch {
	case !slices.ContainsFunc(causes(id), m.Allows):
		return 0
	case id.Purpose == sim.ForStep:
		return m.Slow
	case id.Purpose == sim.ForReorder:
		return max(m.Window, m.Delay)
	case id.Subject == sim.OfSync:
		return cmp.Or(m.Most, MaxDuration)
	default:
		return m.Delay
	}
}

// Outside returns an error if an [Override] has forced an outcome that cannot occur under the fault model m. An
// example is a lost message, if the network loses none by itself and m allows no fault that drops messages.
// Latencies up to those in d can occur. It is not part of the API.
func (o *Overriding) Outside(m Model, d kernel.Delays) error {
	for i, x := range o.list {
		longest := either(x.ID.Subject == sim.OfSync, d.Sync, d.Message)
		if !o.used[i] || x.ID.Purpose == sim.ForLatency && x.Value <= int64(longest) {
			continue
		}
		if why := x.beyond(o.among[i], m); why != "" {
			return fmt.Errorf("override %d (%v): %s", i+1, x, why)
		}
	}
	return nil
}

// Impossible returns an error if an override has forced a duration that cannot occur. Such a duration lies between the
// two ranges of a bimodal distribution, and cannot be reached by adding a delay that d allows.
func (o *Overriding) Impossible(d kernel.Delays, net sim.NetConfig, disk sim.DiskConfig) error {
	for i, x := range o.list {
		dist, added := o.among[i].Dist, time.Duration(0)
		switch {
		case !o.used[i] || x.Kind != sim.Value:
			continue
		case x.ID.Purpose == sim.ForLatency && x.ID.Subject == sim.OfSync:
			dist, added = disk.Sync, d.Sync-disk.Sync.Max()
		case x.ID.Purpose == sim.ForLatency:
			dist, added = net.Latency, d.Message-net.Latency.Max()
		case x.ID.Purpose != sim.ForValue:
			continue
		}
		if v := time.Duration(x.Value); v > dist.Min() && v < dist.Max() && !dist.Gives(v-added, v) {
			return fmt.Errorf("override %d (%v): the run samples from %v, which has no such value. Remove the override, or delete the plan and search again", i+1, x, dist)
		}
	}
	return nil
}

// beyond says why an outcome is outside the model; "": it is not.
func (o Override) beyond(among sim.Outcomes, m Model) string {
	switch {
	case among.Kind == sim.Chance && o.Value == 1 && among.PPM == 0 && !slices.ContainsFunc(causes(o.ID), m.Allows):
		return "this never happens without a fault, and the fault model has none that causes it"
	case among.Kind == sim.Value && (o.Value > int64(among.Dist.Max()+m.longest(o.ID)) || o.ID.Purpose == sim.ForValue && o.Value < int64(among.Dist.Min())):
		return fmt.Sprintf("the run samples from %v, and the fault model adds at most %v", among.Dist, m.longest(o.ID))
	default:
		return ""
	}
}
