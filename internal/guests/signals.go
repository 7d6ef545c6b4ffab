package guests

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// signals has the names of Linux on amd64, from number 1 on.
var signals = [...]string{
	"HUP", "INT", "QUIT", "ILL", "TRAP", "ABRT", "BUS", "FPE", "KILL", "USR1", "SEGV", "USR2", "PIPE", "ALRM", "TERM", "STKFLT",
	"CHLD", "CONT", "STOP", "TSTP", "TTIN", "TTOU", "URG", "XCPU", "XFSZ", "VTALRM", "PROF", "WINCH", "IO", "PWR", "SYS",
}

// The numbers of some signals.
const (
	SIGINT  = 2
	SIGTERM = 15

	firstRealTime, lastRealTime = 34, 64
)

// SignalName is the name of a signal, such as SIGTERM or SIGRTMIN+3.
func SignalName(number int) string {
	if 1 <= number && number <= len(signals) {
		return "SIG" + signals[number-1]
	}
	return fmt.Sprintf("SIGRTMIN%+d", number-firstRealTime)
}

// ParseSignal reads a number, or a name in any case and with or without SIG. It returns 0 for any other text.
func ParseSignal(text string) int {
	name := strings.TrimPrefix(strings.ToUpper(text), "SIG")
	if i := slices.Index(signals[:], name); i >= 0 {
		return i + 1
	}
	base := 0
	if offset, ok := strings.CutPrefix(name, "RTMIN"); ok {
		base, text = firstRealTime, offset
	} else if offset, ok := strings.CutPrefix(name, "RTMAX"); ok {
		base, text = lastRealTime, offset
	}
	if text == "" {
		return base
	}
	offset, err := strconv.Atoi(text)
	if number := base + offset; err == nil && 1 <= number && number <= lastRealTime {
		return number
	}
	return 0
}
