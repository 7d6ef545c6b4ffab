// Package turns has what the seeds of a test with guests take in turn, since they are too few to draw it. The periods
// have no common factor, so each choice meets every value of each other.
package turns

import "math/bits"

// The periods.
const (
	Themes    = 12
	Aging     = 5
	Ages      = 13 // that the aged seeds take in turn
	Settling  = 7
	FirstBoot = 11
	WarmUp    = 17
)

// Theme is the index of a seed's theme.
func Theme(seed uint64) int { return int((seed%Themes + Themes - 1) % Themes) }

// The themes that have episodes, as bits: of a test with clients, of one whose servers are replicas, and of one that has
// only a probe.
const (
	EpisodesOfClients  Episodes = 1<<3 | 1<<8
	EpisodesOfReplicas Episodes = 1 << 8
	EpisodesOfProbe    Episodes = 1<<Themes - 1 - 1<<1 - 1<<5 - 1<<7 - 1<<11
)

// Episodes is a set of themes.
type Episodes uint16

// Of reports whether a seed has episodes, and how many earlier ones have. Seed 0 stands for all seeds, and has none.
func (e Episodes) Of(seed uint64) (turn uint64, has bool) {
	theme := Theme(seed)
	earlier := bits.OnesCount16(uint16(e) & (1<<theme - 1))
	return (seed-1)/Themes*uint64(bits.OnesCount16(uint16(e))) + uint64(earlier), seed != 0 && e>>theme&1 == 1
}

// Settles reports whether a seed waits for late effects although idle time is expensive.
func Settles(seed uint64) bool { return seed%Settling == 2 }

// HasFaultsAtFirstBoot reports whether a seed's faults and clients do not wait for the servers.
func HasFaultsAtFirstBoot(seed uint64) bool { return seed%FirstBoot == 7 }

// AgesBriefly reports whether a seed ages its servers for the least time.
func AgesBriefly(seed uint64) bool { return seed%Aging == Aging-1 }

// Age is the index of the age of a seed that ages its servers for longer; -1 for any other.
func Age(seed uint64) int {
	if seed == 0 || seed%Aging != 0 {
		return -1
	}
	return int((seed/Aging - 1) % Ages)
}

// Of is which of n things a seed takes, for any n. Each round of the themes begins with the next one.
func Of(seed uint64, n int) int {
	round, theme := (seed-1)/Themes, uint64(Theme(seed))
	return int((round%uint64(n) + theme) % uint64(n))
}

// FileSystem is which of n a seed takes; seed 1 takes the first. It also moves on against Of.
func FileSystem(seed uint64, n int) int {
	m := uint64(n)
	return int((seed%m + seed/Themes%m + seed/(Themes*Themes)%m + m - 1) % m)
}

// BootSeed is the first of the seeds that begin like one. Each boot seed costs a boot of every program.
func BootSeed(seed uint64) uint64 {
	const seeds = 48
	return (seed-1)/seeds*seeds + 1
}

// WarmsUp reports whether the clients of a seed begin like those of others. About one in four has its own from the start.
func WarmsUp(seed uint64) bool { return seed%WarmUp%4 != 3 }

// BootsAlone reports whether a seed has a first boot of its own although that is expensive, as a bug may be a race in it.
// Most tests get few seeds, so those come early.
func BootsAlone(seed uint64) bool { return seed <= Themes && seed%3 == 2 }
