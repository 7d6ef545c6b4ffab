//go:build linux && (amd64 || arm64)

package stress

import (
	"strings"
	"testing"
)

func TestListenerIsDualStack(t *testing.T) {
	if o := runOnce(t, "TestDualStack"); o.Kind != "" {
		t.Errorf("got %s: %s, want a pass", o.Kind, o.Summary)
	}
}

func TestDocumentedLimitsAreCauses(t *testing.T) {
	for test, want := range map[string]string{
		"Multicast": "socket option", "Address": "no IPv6 address but ::1", "IPv6Name": "IPv6 address for localhost",
		"NamedPipe": "what a guest lacks", "SharedMemory": "/dev/shm", "Trace": "execution trace",
		"Permissions": "file permissions", "CPUTime": "CPU time", "Nothing": "",
	} {
		o := runOnce(t, "TestLacks"+test)
		if got := must(features())(t).causeOf(o); o.Kind == "" || !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s ends with %q: the reason is %q, want %q in it", test, o.Summary, got, want)
		}
	}
}

func TestOnlyRestrictiveModesAreSigns(t *testing.T) {
	for code, want := range map[string]bool{
		"os.Chmod(dir, 0)": true, "f.Chmod(0o444)": true, "os.Mkdir(dir, 0555)": true,
		"os.Chmod(dir, 0o600)": false, "os.MkdirAll(dir, 0755)": false, "os.OpenFile(name, os.O_RDONLY, 0)": false,
		"os.WriteFile(name, make([]byte, 0), 0o644)": false, `wantError(t, err, "permission denied for table seats")`: false,
	} {
		if got := firstLimit(limitsInCode, code); (got != "") != want {
			t.Errorf("%s: the reason is %q; want one: %v", code, got, want)
		}
	}
}
