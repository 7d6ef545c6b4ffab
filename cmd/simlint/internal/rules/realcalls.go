package rules

import (
	"go/ast"
	"go/types"
	"path/filepath"
	"slices"
	"strings"
)

// realCall applies to the system layer of guests, in place of all other rules. In a Go guest the layer's own system
// calls are simulated, but in the tracer of a native program they reach the real machine.
var realCall = Rule{"realcall", "real system calls in the system layer of guests", checkRealCalls}

// pureSyscalls are the functions of package syscall that only compute.
var pureSyscalls = []string{
	"NsecToTimespec", "NsecToTimeval", "TimespecToNsec", "TimevalToNsec", "CmsgLen", "CmsgSpace", "Getpagesize",
	"UnixRights", "UnixCredentials", "ParseSocketControlMessage", "ParseUnixRights", "ParseUnixCredentials",
}

// guestSyscalls are the uses that only a Go guest reaches, by file.
var guestSyscalls = map[string][]string{"mailbox.go": {"Exit"}, "process.go": {"Getenv", "Unsetenv"}}

func checkRealCalls(p *pass) {
	const instead = "in a tracer that reaches the real machine, so call the layer's own handler"
	p.banImports(map[string]string{
		"os": instead, "os/...": instead, "io/ioutil": instead, "path/filepath": instead,
		"net": instead, "net/...": instead, "net/netip": "", "golang.org/x/sys/...": instead,
	})
	p.inspect(func(n ast.Node, _ []ast.Node) bool {
		id, _ := n.(*ast.Ident)
		f, ok := p.TypesInfo.Uses[id].(*types.Func)
		if !ok || !strings.HasPrefix(f.FullName(), "syscall.") {
			return true
		}
		file := filepath.Base(p.Fset.Position(id.Pos()).Filename)
		if !slices.Contains(pureSyscalls, f.Name()) && !slices.Contains(guestSyscalls[file], f.Name()) {
			p.report(id.Pos(), "use of "+f.FullName(), instead)
		}
		return true
	})
}
