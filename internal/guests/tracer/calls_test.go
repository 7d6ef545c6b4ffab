//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/linux"
	"distsim/internal/guests/tracee"
)

var update = flag.Bool("update", false, "rewrite the list of system calls in the manual")

func allCalls() (all []systemCall) {
	for _, topic := range systemCalls() {
		all = append(all, topic.calls...)
	}
	return all
}

func nameOf(number int) string { return linux.CallName(uint64(number)) }

func TestTableMatchesTheSystemLayer(t *testing.T) {
	hooks.Runtime.Syscall = func(_, _, _, _, _, _, _ uintptr) (_, _, failure uintptr) { return 0, 0, uintptr(syscall.ENOSYS) }
	defer func() { hooks.Runtime.Syscall = nil }()
	goGuest, native := linux.Answered()
	listed := map[int]bool{}
	for _, c := range allCalls() {
		name := nameOf(c.number)
		if listed[c.number] {
			t.Errorf("%s has two lines", name)
		}
		listed[c.number] = true
		if answered := slices.Contains(goGuest, c.number); answered == (c.goGuest == absent) {
			t.Errorf("%s: a Go guest has a handler: %v, but the table says %q", name, answered, c.goGuest.text())
		}
		if c.route.forwards && !slices.Contains(native, c.number) {
			t.Errorf("%s is passed to the system layer, which has no handler for it", name)
		}
		byLayer := c.route.forwards && c.native.reported // the conformance tests check those
		refusesHere := c.route.refusal != 0 || c.native.level == levelRefused && !byLayer
		if refusesHere && c.native != refused(c.route.refusal) {
			t.Errorf("%s: fails() has the errno %d, but the table says %q", name, c.route.refusal, c.native.text())
		}
	}
	for _, number := range native {
		if !listed[number] {
			t.Errorf("the system layer answers %s; give it a line in calls.go", nameOf(number))
		}
	}
}

func TestFilterPassesOnlyTheCallsOfRealLinux(t *testing.T) {
	var want, got []string
	for _, c := range allCalls() {
		if !c.route.forwards && c.route.handler == nil {
			want = append(want, nameOf(c.number))
		}
	}
	for number := range callLimit {
		if v := verdictOn(t, number); v != unix.SECCOMP_RET_TRACE && v != unix.SECCOMP_RET_TRAP { // both stop for the tracer
			got = append(got, nameOf(number))
		}
	}
	slices.Sort(want)
	slices.Sort(got)
	if !slices.Equal(got, want) {
		t.Errorf("the filter keeps %v from the tracer, but the lines with realLinux are %v", got, want)
	}
}

// verdictOn runs the seccomp filter on a call from outside the stub, whose arguments are 0.
func verdictOn(t *testing.T, number int) uint32 {
	data := [16]uint32{uint32(number), unix.AUDIT_ARCH_X86_64} // struct seccomp_data
	code, loaded := tracee.Filter(), uint32(0)
	for pc := 0; ; pc++ {
		switch op := code[pc]; op.Code {
		case unix.BPF_LD | unix.BPF_W | unix.BPF_ABS:
			loaded = data[op.K/4]
		case unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K:
			if loaded == op.K {
				pc += int(op.Jt)
			} else {
				pc += int(op.Jf)
			}
		case unix.BPF_RET | unix.BPF_K:
			return op.K
		default:
			t.Fatalf("the filter has the unknown instruction %+v", op)
		}
	}
}

func TestManualListsTheTable(t *testing.T) {
	const (
		page  = "../../../docs/programs/guest-reference.md"
		begin = "<!-- begin generated: system calls -->\n"
		end   = "<!-- end generated: system calls -->\n"
	)
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, _ := strings.Cut(string(text), begin)
	got, after, found := strings.Cut(rest, end)
	switch want := manualList(); {
	case !found:
		t.Fatalf("%s lacks the lines\n%s%s", page, begin, end)
	case got == want:
	case *update:
		if err := os.WriteFile(page, []byte(before+begin+want+end+after), 0o666); err != nil {
			t.Fatal(err)
		}
	default:
		t.Errorf("%s differs from calls.go; run go test ./internal/guests/tracer -run Manual -update", page)
	}
}

const manualHead = `
These are the calls of linux/amd64. Any other fails with ENOSYS, and the trace names it.

| support | meaning |
|---|---|
| simulated | It works as on Linux, within the [limits](#limits) |
| partly | It works, except as the note says |
| no effect | It succeeds, and does nothing |
| refused | It fails with that error, as it can on Linux. The trace does not name it |
| reported | It fails with that error, and the trace names it |

The column for Go guests applies to calls made through ` + "`os`, `net`, `syscall` or `golang.org/x/sys/unix`" + `. Goroutines, timers,
the heap, ` + "`os/signal` and `os.Exit`" + ` need none of them. A star marks the calls at which the fault ` + "`stall`" + ` can delay a native program.
`

// manualList has a table for each topic, in which calls with the same support share a row.
func manualList() string {
	var b strings.Builder
	b.WriteString(manualHead)
	for _, topic := range systemCalls() {
		fmt.Fprintf(&b, "\n### Calls: %s\n\n| calls | native programs | Go guests |\n|---|---|---|\n", strings.ToLower(topic.name))
		var rows [][2]support
		names := map[[2]support][]string{}
		for _, c := range topic.calls {
			row := [2]support{c.native, c.goGuest}
			if names[row] == nil {
				rows = append(rows, row)
			}
			name := "`" + nameOf(c.number) + "`"
			if c.stalls {
				name += `\*`
			}
			names[row] = append(names[row], name)
		}
		slices.SortStableFunc(rows, func(a, b [2]support) int {
			return slices.Compare([]level{a[0].level, a[1].level}, []level{b[0].level, b[1].level})
		})
		for _, row := range rows {
			native, goGuest := row[0].text(), row[1].text()
			if goGuest == native && row[1].note != "" {
				goGuest = "the same"
			}
			fmt.Fprintf(&b, "| %s | %s | %s |\n", strings.Join(names[row], ", "), native, goGuest)
		}
	}
	return b.String() + "\n"
}

func (s support) text() string {
	name := unix.ErrnoName(s.errno)
	if s.errno == syscall.EOPNOTSUPP { // which is also ENOTSUP
		name = "EOPNOTSUPP"
	}
	switch {
	case s.reported:
		return "reported: " + name
	case s.level == levelRefused:
		return "refused: " + name
	case s.level == levelNoEffect:
		return "no effect: " + s.note
	case s.level == levelPartly:
		return "partly: " + s.note
	}
	return "simulated"
}
