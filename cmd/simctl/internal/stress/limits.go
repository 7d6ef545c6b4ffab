package stress

import "distsim/internal/lazyregexp"

// A limit is something that a guest lacks without refusing a system call; see "Limits" in docs/programs/guest-reference.md.
type limit struct {
	sign   lazyregexp.Regexp
	reason string
}

// limitsInMessages show in the errors of a test.
var limitsInMessages = []limit{
	{lazyregexp.New(`requires cgo|CGO_ENABLED=0|plugin: not implemented`), "it needs cgo, which a guest lacks"},
	{lazyregexp.New(`made a system call in assembly`), "it makes a system call in assembly, which a guest cannot"},
	{lazyregexp.New(`tracing is not supported`), "it needs an execution trace, which a guest cannot record"},
	{lazyregexp.New(`/dev/shm\S*: no such file`), "it needs /dev/shm, which a guest lacks"},
	{lazyregexp.New(`inappropriate ioctl for device`), "it uses ioctl, which a guest lacks"},
	{
		lazyregexp.New(`bind: cannot assign requested address|no such (multicast )?network interface`),
		"it needs an address or interface of the real machine: a guest has only lo and eth0, and no IPv6 address but ::1",
	},
	{
		lazyregexp.New(`localhost: no suitable address found`),
		"it needs an IPv6 address for localhost, which in a guest is only 127.0.0.1",
	},
}

// limitsInCode give a wrong result without an error, so only the code of a test shows them.
var limitsInCode = []limit{
	{
		lazyregexp.New(`\b(runtime\.ReadMemStats|testing\.AllocsPerRun)\(`),
		"it reads memory statistics, which are zero in a guest",
	},
	{
		lazyregexp.New(`\b(pprof\.StartCPUProfile|(syscall|unix)\.Getrusage)\(`),
		"it measures CPU time, which a guest does not count",
	},
	{
		lazyregexp.New(`\b(ErrPermission|IsPermission|EACCES)\b|` +
			`\b(Chmod|Mkdir|MkdirAll|WriteFile)\((.*, )?0o?[0-5]?[0-7]{0,2}\)($|[^,])`), // a mode that restricts the owner
		"it relies on file permissions, which a guest does not enforce",
	},
	{
		lazyregexp.New(`\b(syscall|unix)\.(Sendfile|Splice|CopyFileRange)\(`),
		"it calls sendfile, splice or copy_file_range, which a guest lacks",
	},
	{
		lazyregexp.New(`\bRLIMIT_(AS|CPU|DATA|MEMLOCK|NPROC|STACK)\b`),
		"it relies on a resource limit that a guest does not enforce",
	},
	{
		lazyregexp.New(`\bdebug\.SetPanicOnFault\(`),
		"it expects a memory fault, but a store to a mapped file never raises SIGBUS in a guest",
	},
}

// firstLimit returns the reason of the first limit whose sign is in a text, or "".
func firstLimit(limits []limit, text string) string {
	for _, l := range limits {
		if l.sign.MatchString(text) {
			return l.reason
		}
	}
	return ""
}
