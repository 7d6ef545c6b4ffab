package weaken

import (
	"distsim/faults"
)

// million is all of a chance in parts per million.
const million = 1_000_000

// disks takes away that a disk keeps what was synced. Only a crash shows it.
func disks(m faults.Model) []Weakening {
	var all []Weakening
	if !m.Allows("crash") {
		return nil
	}
	if rulesOut(m, "phantom_write") {
		all = append(all, Weakening{Name: "lying-disk", Shows: "half of all syncs report success but persist nothing", Allow: "phantom_write", Idle: noCrash,
			Faults: afterCrashes(func(c *Control) []faults.Entry {
				return c.always(faults.PhantomWrite{PPM: million / 2, Storage: faults.Storage{Target: faults.On(c.Servers...)}})
			})})
	}
	if rulesOut(m, "wipe") {
		all = append(all, Weakening{Name: "erased-disk", Shows: "a crashed server restarts with an empty disk", Allow: "wipe", Idle: noCrash,
			Faults: afterCrashes(wiped)})
	}
	return all
}

const noCrash = "no server crashed"

// afterCrashes leaves out runs in which no server crashes.
func afterCrashes(change func(*Control) []faults.Entry) func(*Control) []faults.Entry {
	return func(c *Control) []faults.Entry {
		for _, e := range c.Faults {
			if _, ok := crashed(e); ok {
				return change(c)
			}
		}
		return nil
	}
}

// crashed is whom a fault crashes, if it is a crash of servers.
func crashed(e faults.Entry) (faults.Target, bool) {
	crash, ok := e.Fault.(faults.Crash)
	if !ok {
		return faults.Target{}, false
	}
	for _, id := range crash.Target.Known() {
		if id.IsServer() {
			return crash.Target, true
		}
	}
	return faults.Target{}, false
}

// wiped erases the disks of servers that crash.
func wiped(c *Control) []faults.Entry {
	all := append([]faults.Entry{}, c.Faults...)
	for i, e := range all {
		target, ok := crashed(e)
		if !ok {
			continue
		}
		if crash := e.Fault.(faults.Crash); crash.BeforeEffect > 0 {
			continue // in the middle of a step: a wipe strikes between steps
		}
		all[i].Fault = faults.Wipe{Target: target}
	}
	return all
}
