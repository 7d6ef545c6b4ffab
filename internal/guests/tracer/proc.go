//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/linux"
	"distsim/internal/semantics"
)

// A folder is a made-up directory, whose entries are made when they are first used.
type folder map[string]func() *linux.Entry

func (f folder) Lookup(name string) *linux.Entry {
	if entry := f[name]; entry != nil {
		return entry()
	}
	return nil
}

func (f folder) Names() []string { return slices.Sorted(maps.Keys(f)) }
func (folder) Read([]byte, int)  {}

func directory(s linux.Source) *linux.Entry {
	return &linux.Entry{Mode: unix.S_IFDIR | 0o755, Source: s}
}

// link returns nil for no target.
func link(target string) *linux.Entry {
	if target == "" {
		return nil
	}
	return &linux.Entry{Mode: unix.S_IFLNK | 0o777, Text: target}
}

func textFile(format string, a ...any) *linux.Entry {
	return &linux.Entry{Mode: unix.S_IFREG | 0o444, Text: fmt.Sprintf(format, a...)}
}

// mountProc makes the parts of /proc and /sys that servers read.
func (k *tracer) mountProc() {
	const idle = " 0 0 0 0 0 0 0 0 0 0\n"
	mount := k.kernel.Mount
	info := ""
	stat := "cpu " + idle
	mount("/proc", directory(procRoot{k: k}))
	for i := range linux.CPUs {
		info += fmt.Sprintf("processor\t: %d\nmodel name\t: distsim\ncpu MHz\t\t: 1000.000\n"+
			"physical id\t: 0\ncore id\t\t: %[1]d\n%[2]s\n", i, k.flagsLine())
		stat += fmt.Sprint("cpu", i, idle)
		mount(fmt.Sprint("/sys/devices/system/cpu/cpu", i), directory(nil))
	}
	for _, name := range [...]string{"online", "possible", "present"} {
		mount("/sys/devices/system/cpu/"+name, textFile("0-%d\n", linux.CPUs-1))
	}
	mount("/proc/cpuinfo", textFile("%s", info))
	mount("/proc/stat", textFile("%sbtime %d\n", stat, hooks.WallOffset/1e9))
	mount("/proc/meminfo", textFile("MemTotal: %d kB\nMemFree: %d kB\nMemAvailable: %[2]d kB\n"+
		"Buffers: 0 kB\nCached: 0 kB\nSwapTotal: 0 kB\nSwapFree: 0 kB\n", linux.Memory>>10, linux.Memory>>11))
	mount("/proc/loadavg", textFile("0.00 0.00 0.00 1/1 %d\n", k.firstID))
	mount("/proc/mounts", link("self/mounts"))
	mount("/proc/sys/vm/overcommit_memory", textFile("1\n"))
	if k.rules.Has(semantics.SocketTables) {
		mount("/proc/net", directory(folder{"tcp": k.tcpTable(unix.AF_INET), "tcp6": k.tcpTable(unix.AF_INET6)}))
	}
	if k.kernel.HasIPv6() { // Java looks here
		mount("/proc/net/if_inet6", textFile("%032x 01 80 10 80       lo\n", 1))
	}
	mount("/dev/fd", link("/proc/self/fd"))
	if k.Image != nil { // setpriv reads it
		mount("/proc/sys/kernel/cap_last_cap", textFile("%d\n", unix.CAP_LAST_CAP))
	}
	if k.Image != nil && k.rules.Has(semantics.DockerFiles) {
		mount("/.dockerenv", &linux.Entry{Mode: unix.S_IFREG | 0o755, Lower: true})
		mount("/etc/mtab", &linux.Entry{Mode: unix.S_IFLNK | 0o777, Text: "/proc/mounts", Lower: true})
	}
}

func (k *tracer) tcpTable(family int) func() *linux.Entry {
	return func() *linux.Entry {
		e := textFile("%s", k.kernel.TCPTable(family))
		e.Transient = true
		return e
	}
}

// flagsLine names the features of the fixed processor that the scripts of images look for.
func (k *tracer) flagsLine() string {
	if k.Image == nil || !k.Processor.Fixed {
		return ""
	}
	return "flags\t\t: fpu cx8 cmov mmx fxsr sse sse2 lm pni ssse3 fma cx16 sse4_1 sse4_2 movbe popcnt aes xsave avx f16c bmi1 avx2 bmi2\n"
}

// procRoot has the entries of /proc that change. A listing does not show them.
type procRoot struct {
	folder
	k *tracer
}

func (r procRoot) Lookup(name string) (e *linux.Entry) {
	id, _ := strconv.Atoi(name)
	switch p := r.k.process(id); {
	case name == "self" && r.k.running != nil:
		e = link(strconv.Itoa(r.k.running.p.id))
	case name == "uptime":
		e = textFile("%d.%02d 0.00\n", hooks.Mono/1e9, hooks.Mono/1e7%100)
	case p != nil:
		e = directory(processFolder{p: p})
	default:
		return nil
	}
	e.Transient = true
	return e
}

// The made-up size of every process, in pages.
const virtualPages, residentPages = 16384, 4096

// A processFolder is /proc/PID. Some servers read its stat many times a second, so that needs no whole folder.
type processFolder struct {
	folder
	p *process
}

func (f processFolder) Lookup(name string) *linux.Entry {
	if name == "stat" {
		return f.p.procStat()
	}
	return f.p.folder().Lookup(name)
}

func (f processFolder) Names() []string { return f.p.folder().Names() }

func (p *process) folder() folder {
	f := folder{
		"exe":     func() *linux.Entry { return link(p.path) },
		"comm":    func() *linux.Entry { return textFile("%.15s\n", p.name) },
		"cmdline": func() *linux.Entry { return textFile("%s", p.memory(p.arguments)) },
		"environ": func() *linux.Entry { return textFile("%s", p.memory(p.environment)) },
		"mounts":  func() *linux.Entry { return textFile("/dev/root / ext4 rw 0 0\ntmpfs /dev/shm tmpfs rw 0 0\n") },
		"statm":   func() *linux.Entry { return textFile("%d %d 0 0 0 0 0\n", virtualPages, residentPages) },
		"cwd":     p.procCwd,
		"fd":      p.procDescriptors,
		"task":    p.procThreads,
		"maps":    p.procMaps,
		"stat":    p.procStat,
		"status":  p.procStatus,
	}
	if p.k.Image != nil { // the entrypoint of MariaDB needs it
		f["cgroup"] = func() *linux.Entry { return textFile("0::/\n") }
	}
	return f
}

func (p *process) procCwd() *linux.Entry {
	cwd, _ := p.k.kernel.Links(p.files)
	return link(cwd)
}

func (p *process) procDescriptors() *linux.Entry {
	f := folder{}
	_, targets := p.k.kernel.Links(p.files)
	for fd, target := range targets {
		f[strconv.Itoa(fd)] = func() *linux.Entry { return link(target) }
	}
	return directory(f)
}

func (p *process) procThreads() *linux.Entry {
	f := folder{}
	for _, t := range p.threads {
		f[strconv.Itoa(t.id)] = func() *linux.Entry {
			comm := func() *linux.Entry { return textFile("%s\n", t.name) }
			return directory(folder{"stat": p.procStat, "status": p.procStatus, "comm": comm})
		}
	}
	return directory(f)
}

func (p *process) procMaps() *linux.Entry {
	var b strings.Builder
	for _, r := range p.space.regions {
		sharing := 'p'
		if r.shared {
			sharing = 's'
		}
		fmt.Fprintf(&b, "%08x-%08x %c%c%c%c %08x 00:00 0 %s\n",
			r.from, r.to, "-r"[r.prot&1], "-w"[r.prot>>1&1], "-x"[r.prot>>2&1], sharing, r.off, r.name)
	}
	return textFile("%s", &b)
}

func (p *process) state() string {
	switch {
	case p.ended():
		return "Z (zombie)"
	case p.stopped:
		return "T (stopped)"
	}
	return "R (running)"
}

func (p *process) procStat() *linux.Entry {
	return textFile("%d (%.15s) %.1s %d %d %d%s %d 0 %d %d %d 0 0 0 %d%s\n",
		p.id, p.name, p.state(), p.parentID(), p.group, p.session, strings.Repeat(" 0", 13),
		len(p.threads), p.started/1e7, virtualPages*page, residentPages, p.stack, strings.Repeat(" 0", 24))
}

func (p *process) procStatus() *linux.Entry {
	further := ""
	if p.k.Image != nil {
		further = p.containerStatus()
	}
	return textFile("Name:\t%.15s\nState:\t%s\nTgid:\t%d\nPid:\t%d\nPPid:\t%d\nTracerPid:\t0\n"+
		"Uid:%s\nGid:%s\nVmSize:\t%d kB\nVmRSS:\t%d kB\nThreads:\t%d\n%s",
		p.name, p.state(), p.id, p.id, p.parentID(), p.uids.column(), p.gids.column(),
		virtualPages*page>>10, residentPages*page>>10, len(p.threads), further)
}
