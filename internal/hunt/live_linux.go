package hunt

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// liveCPUTime is that of the descendants of this process that are still running. CPUTime has a guest only once it has ended.
func liveCPUTime() time.Duration { return cpuTimeBelow("self") }

func cpuTimeBelow(pid string) (sum time.Duration) {
	lists, _ := filepath.Glob("/proc/" + pid + "/task/*/children")
	for _, list := range lists {
		children, _ := os.ReadFile(list) // the thread may have ended
		for _, child := range strings.Fields(string(children)) {
			sum += cpuTimeOf(child) + cpuTimeBelow(child)
		}
	}
	return sum
}

// cpuTimeOf is that of a process and of the children that it has waited for; see proc_pid_stat(5).
func cpuTimeOf(pid string) (sum time.Duration) {
	const tick = 10 * time.Millisecond
	const utime, cstime = 11, 14 // among the fields after the name
	stat, _ := os.ReadFile("/proc/" + pid + "/stat")
	fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
	for i := utime; i <= cstime && i < len(fields); i++ {
		ticks, _ := strconv.ParseInt(fields[i], 10, 64)
		sum += time.Duration(ticks) * tick
	}
	return sum
}
