package host

import (
	"cmp"
	"fmt"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/guests/system/wire"
	"distsim/internal/lazyregexp"
)

// The parts of a report of the race detector.
var (
	raceAccess = lazyregexp.New(`(?m)^([A-Za-z ]+) at 0x\w+ by (?:goroutine (\d+)|main goroutine):\n((?: .*\n)*)`)
	raceStart  = lazyregexp.New(`(?m)^Goroutine (\d+) \(\w+\) created at:\n((?: .*\n)*)`)
	raceFrame  = lazyregexp.New(`(?m)^  (.+)\(\)\n +(.+):(\d+) `)
)

// raced handles what the race detector has written.
func (n *node) raced(report string) {
	n.logs.flush()
	if accesses, stacks := readRace(report); accesses != "" {
		n.fail("race", n.spec.Name+" has a data race: "+accesses, stacks)
	} else {
		n.abort("cannot run its race detector: " + strings.TrimSpace(report))
	}
}

// readRace names the two accesses of the first race, and returns their stacks in the form of a stack dump.
func readRace(report string) (accesses, stacks string) {
	report, _, _ = strings.Cut(report, "\n==================\n")
	report += "\n"
	starts := map[string]string{}
	for _, m := range raceStart.FindAllStringSubmatch(report, -1) {
		if f := innermost(m[2]); f != nil {
			starts[m[1]] = fmt.Sprintf("created by %s\n\t%s:%s\n", f[1], f[2], f[3])
		}
	}
	var told, dumps []string
	for _, m := range raceAccess.FindAllStringSubmatch(report, 2) {
		what, goroutine := strings.ToLower(m[1]), cmp.Or(m[2], "1")
		dump := fmt.Sprintf("goroutine %s [%s]:\n", goroutine, what)
		for _, f := range raceFrame.FindAllStringSubmatch(m[3], -1) {
			dump += fmt.Sprintf("%s(...)\n\t%s:%s\n", f[1], f[2], f[3])
		}
		if f := innermost(m[3]); f != nil {
			what += " at " + guests.ShortLine(f[2]+":"+f[3])
		}
		told, dumps = append(told, what+" by goroutine "+goroutine), append(dumps, ownFrame.ReplaceAllString(dump, "")+starts[goroutine])
	}
	return strings.Join(told, ", and "), strings.Join(dumps, "\n")
}

// innermost returns the match of raceFrame that is nearest to the top and in the program, or else the top one, or nil.
func innermost(frames string) []string {
	for _, f := range raceFrame.FindAllStringSubmatch(frames, -1) {
		if wire.OfProgram(f[1], f[2]) {
			return f
		}
	}
	return raceFrame.FindStringSubmatch(frames)
}
