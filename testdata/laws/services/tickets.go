package main

import (
	"errors"
	"fmt"

	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

func init() {
	roles["blocks"] = blocks
	roles["tickets"] = tickets
	roles["visitor"] = func(args []string) { pace(func() { takeTicket(args[0]) }) }
}

const blockSize = 3

// blocks hands out ranges of ids. It saves the end of a range before it replies.
func blocks([]string) {
	var end uint64
	load(&end)
	listen(func([]string) []string {
		first := end
		end += blockSize
		if has("saves-start") {
			save(first)
		} else {
			save(end)
		}
		return []string{fmt.Sprint(first)}
	})
}

// tickets issues the ids of one range after another. It has no disk, so a restart skips the rest of a range.
func tickets([]string) {
	var next, end uint64
	listen(func([]string) []string {
		if next == end {
			reply, err := call("blocks", "reserve")
			switch {
			case err == nil:
				next = number(reply[0])
			case !has("overruns"):
				return nil
			}
			end = next + blockSize
		}
		next++
		return []string{fmt.Sprint(next)}
	})
}

func takeTicket(host string) {
	_, _ = guest.Do(ops.NextID{Count: 1}, func() (uint64, error) {
		reply, err := call(host, "next")
		if err != nil {
			return 0, err
		}
		if len(reply) == 0 {
			return 0, guest.Refused(errors.New("no range is available"))
		}
		return number(reply[0]), nil
	})
}
