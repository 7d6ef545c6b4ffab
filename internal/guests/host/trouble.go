package host

import (
	"fmt"
	"strconv"
	"strings"

	"distsim/internal/guests/process"
	"distsim/internal/lazyregexp"
)

// machineMemory is what a guest is told that its machine has. A program that asks for more at once is at fault,
// as after it has read a damaged length.
const machineMemory = 8 << 30

var (
	outOfMemory = lazyregexp.New(`^fatal error: .*(out of memory|cannot allocate memory|failed to reserve)`)
	blockSize   = lazyregexp.New(`cannot allocate (\d+)-byte block|runtime\.sysMap\w*\(0x\w+\??, (0x\w+)`)

	// What Go's runtime prints for a signal that another process has sent: SI_USER or SI_TKILL.
	sentSignal = lazyregexp.New(`(?m)^(SIG[A-Z]+): .*\nPC=\w+ m=\d+ sigcode=(0|18446744073709551610)\b`)
)

// trouble says what the real machine has done to end a process, and what to do about that. It returns "" if the
// end is the program's doing.
func trouble(end *process.End, headline, printed string) string {
	if signal := sentSignal.FindStringSubmatch(printed); signal != nil {
		return "was sent " + signal[1] + " by another process; run it again"
	}
	if outOfMemory.MatchString(headline) && !asksTooMuch(printed) {
		return "ran out of real memory; free some, raise the limit (ulimit -d and -v, or the container's), or run fewer seeds at once"
	}
	if strings.HasPrefix(headline, "fatal error: newosproc") {
		return "could not start a thread; raise the limit on processes (ulimit -u)"
	}
	if headline == "" {
		return end.Trouble
	}
	return ""
}

func asksTooMuch(printed string) bool {
	m := blockSize.FindStringSubmatch(printed)
	if m == nil {
		return false
	}
	size, err := strconv.ParseUint(m[1]+m[2], 0, 64)
	return err == nil && size >= machineMemory
}

// abort ends the run with an error, which is no verdict on the program.
func (n *node) abort(what string) {
	n.forbidSaving()
	n.ended = true
	n.kernel.Abort(fmt.Sprintf("%s on %v %s", n.spec.Name, n.proc.ID(), what))
}
