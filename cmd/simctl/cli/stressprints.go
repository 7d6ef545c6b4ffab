//go:build !js

package cli

import (
	"errors"
	"fmt"
	"strings"

	"distsim/cmd/simctl/internal/stress"
)

// checkPrints checks --prints and --schedule, after --stall-at was read.
func (f *stressFlags) checkPrints(changed func(string) bool) error {
	switch prints := f.stalls.Prints; {
	case changed("prints") && prints != stress.PrintsFree && prints != stress.PrintsStall:
		return fmt.Errorf("--prints %q: want free or stall", prints)
	case prints == stress.PrintsStall && f.stalls.NamesByText():
		return errors.New("--prints stall cannot name lines by their text; give --stall-at a file and a line number, such as store.go:41")
	case changed("schedule") && !changed("seed"):
		return errors.New("--schedule needs --seed; omit it to run many seeds")
	case changed("schedule") && (len(f.schedule) != 8 || strings.Trim(f.schedule, "0123456789abcdef") != ""):
		return fmt.Errorf("--schedule %q: want the 8 hexadecimal digits from a replay command", f.schedule)
	}
	if !f.isEarlierReplay(changed) {
		return nil
	}
	f.stalls.Prints = stress.PrintsStall
	defaults := map[string]string{"leaks": stress.LeaksOn, "unpaced": "true", "tier": stress.TierGuest} // of those releases
	if !f.opt.Shares() {
		defaults["timeout"] = "1m"
	}
	var err error
	for name, value := range defaults {
		if !changed(name) {
			err = errors.Join(err, f.set.Set(name, value))
		}
	}
	return err
}

const earlierReplayNote = "note: this is read as a replay command of an earlier release, with its rules for prints and its defaults; " +
	"for the current ones, add --prints free"

// isEarlierReplay recognizes the replay commands of the releases that had no --prints.
func (f *stressFlags) isEarlierReplay(changed func(string) bool) bool {
	isReplay := changed("seed") && (changed("stall-at") || changed("late"))
	return isReplay && !changed("prints") && !changed("schedule") && !f.stalls.NamesByText()
}
