package host

import (
	"strings"

	"distsim/internal/lazyregexp"
)

var (
	crashStart  = lazyregexp.New(`(?m)^(panic: |fatal error: |SIG[A-Z]+: )`)
	recovered   = lazyregexp.New(` \[recovered(, repanicked)?\]`)
	stacksStart = lazyregexp.New(`(?m)^(goroutine \d+ .*:|runtime stack:)$`)

	// A header has more about threads in the report of a fatal error, and a frame has its registers.
	internals = lazyregexp.New(`(?m) gp=0x\w+ m=\w+( mp=0x\w+)?| \+0x\w+( fp=0x\w+ sp=0x\w+ pc=0x\w+)?$`)

	// The arguments of a frame, which are mostly addresses.
	arguments = lazyregexp.New(`(?m)\([^()\n]*0x[^()\n]*\)$`)

	// The frames of the system layer and of the runtime, which say nothing about the program.
	ownFrame = lazyregexp.New(`(?m)^(0distsim/|runtime\.|internal/sync\.|syscall\.sim|sync/atomic\.sim).*\n\t.*\n`)
)

// splitCrash divides what Go's runtime has printed into earlier output, the reason of a crash, and the stacks.
func splitCrash(printed string) (before, headline, stacks string) {
	end := len(printed)
	if at := stacksStart.FindStringIndex(printed); at != nil {
		end = at[0]
	}
	at := crashStart.FindStringIndex(printed[:end])
	if at == nil {
		return printed, "", ""
	}
	headline, _, _ = strings.Cut(printed[at[0]:end], "\n[signal ") // addresses
	return printed[:at[0]], strings.Join(strings.Fields(recovered.ReplaceAllString(headline, "")), " "), printed[end:]
}

// tidyStacks keeps the frames of the program, and the goroutines that have any.
func tidyStacks(dump string) string {
	if strings.HasPrefix(dump, "thread ") { // a tracer's are tidy
		return dump
	}
	var kept []string
	dump = arguments.ReplaceAllString(internals.ReplaceAllString(dump, ""), "(...)")
	for stack := range strings.SplitSeq(dump, "\n\n") {
		stack = ownFrame.ReplaceAllString(strings.TrimRight(stack, "\n")+"\n", "")
		header, frames, _ := strings.Cut(stack, "\n")
		if strings.HasPrefix(header, "goroutine ") && frames != "" && !strings.HasPrefix(frames, "created by ") {
			kept = append(kept, stack)
		}
	}
	return strings.Join(kept, "\n")
}

// running picks the goroutine that crashed: the runtime prints it first.
func running(dump string) string {
	first, _, _ := strings.Cut(tidyStacks(dump), "\n\n")
	return first
}
