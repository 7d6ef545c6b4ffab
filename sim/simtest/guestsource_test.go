//go:build linux && (amd64 || arm64)

package simtest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

// tickets is a module with the service in testdata/tickets.
type tickets struct{ debugged }

// TestSweepSourceOfGuests uses coverage and Delve as the manual says. The parts share their builds.
func TestSweepSourceOfGuests(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	app := tickets{debugged{app: newApp(t)}}
	if err := os.CopyFS(filepath.Join(app.dir, "store"), os.DirFS("testdata/tickets")); err != nil {
		t.Fatal(err)
	}
	app.setUpAsInTheManual(t)
	app.source = app.mustRun(t, "cat store/main.go")
	t.Run("cover", app.testCover)
	found, _ := app.run(t, "SIM_SHRINK=2s go test -v -vet=off ./store -run Tickets")
	t.Run("delve", func(t *testing.T) { app.testDelve(t, found) })
	t.Run("continue", func(t *testing.T) {
		app.continues(t, "go test -vet=off ./store -run SoldOut", "faults to 0.") // that panic needs none
	})
}

// place is the line with a mark.
func (a tickets) place(mark string) string { return a.placeBelow(mark, 0) }

// placeBelow is some lines further. A block of a coverage profile begins at its first statement.
func (a tickets) placeBelow(mark string, lines int) string {
	before, _, _ := strings.Cut(a.source, "// stop: "+mark+"\n")
	return fmt.Sprint("store/main.go:", strings.Count(before, "\n")+1+lines)
}

func (a tickets) testCover(t *testing.T) {
	runs := func(flags string) string {
		return strings.Join(regexp.MustCompile(`run: .*`).FindAllString(a.mustRun(t, "go test -vet=off -v -run Runs "+flags), -1), "\n")
	}
	plain := runs("./store")
	contains(t, plain, "main.locked.func1+1 at example.com/app/store/main.go:", "kit.Install[...].func")
	if covered := runs("./store -coverpkg=./... -covermode=count -coverprofile=c.out"); covered != plain {
		t.Errorf("with -cover:\n%s\nwithout:\n%s", covered, plain)
	}
	profile := a.mustRun(t, "cat c.out")
	for mark, want := range map[string]string{"main": "4", "doomed": "2", "buy": "10", "error": "0"} {
		if got := submatch(t, profile, a.placeBelow(mark, 1)+`\.\d+,\S+ \d+ (\d+)`); got != want {
			t.Errorf("the block at %q has the count %s, want %s", mark, got, want)
		}
	}
	submatch(t, a.mustRun(t, "go tool cover -func c.out"), `(?s)(Install)\s+100.0%.*next\s+100.0%`)

	// A test that does not import the program.
	a.mustRun(t, `mkdir e2e && sed 's/"\."/"..\/store"/; /buyer.Node/d; /^var buyer/,/^})/d; s/TestRuns/TestApart/' store/main_test.go >e2e/main_test.go`)
	a.mustRun(t, `echo 'package main; import ("os"; "testing"); func TestMain(m *testing.M) { os.MkdirTemp(".", "started"); m.Run() }' >e2e/once_test.go`)
	a.mustRun(t, "go test -vet=off -run Apart -coverpkg=./... -coverprofile=c.out ./...")
	if n := strings.Count(a.mustRun(t, "ls e2e"), "started"); n != 1 {
		t.Errorf("TestMain has run %d times, want once", n)
	}
	submatch(t, a.mustRun(t, "go tool cover -func c.out"), `(load)\s+100.0%\n.*next\s+0.0%`)
}

func (a tickets) testDelve(t *testing.T, found string) {
	stops := func(command, mark string, input ...string) string {
		t.Helper()
		output := a.delve(t, command, append(input, "quit", "y")...)
		if got := submatch(t, output, `Frame \d+: (\S+)`); !strings.HasSuffix(got, strings.TrimPrefix(a.place(mark), "store")) {
			t.Errorf("%s: stopped at %s, want %s\n%s", mark, got, a.place(mark), output)
		}
		return output
	}
	replay := submatch(t, found, `debug: +(.*) --break \d+`)
	events := a.mustRun(t, replay+" --events")
	last := func(event string) string {
		return replay + " --break " + submatch(t, events, `(?s:.*)\n\S+ +(\d+) +`+event)
	}
	contains(t, stops(last("n1 +log"), "log", "print ticket - last", "continue"), "(dlv) 1\n", "[returned] main.next()", "log.Printf(")
	if !testlevel.Further(t) {
		return
	}
	stops(last("n1 +boot"), "main")
	stops(last("n1 +deliver .*tcp.Ack"), "accept")
	contains(t, a.delve(t, replay+" --break 100000"), "the run ends at record ", "exit status 2")
	contains(t, a.delve(t, "SIM_BREAK="+submatch(t, found, `--break (\d+)`)+" "+submatch(t, found, `replay: +(.*)`)), "there is no input for Delve")

	found, _ = a.run(t, "SIM_SHRINK=0 go test -vet=off ./store -run SoldOut")
	stops(submatch(t, found, `debug: +(.*)`), "panic")
}
