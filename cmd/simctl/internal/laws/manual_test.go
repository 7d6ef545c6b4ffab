//go:build linux

package laws

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"distsim/checker/service"
	"distsim/checker/spec"
	"distsim/internal/advice"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// ofTheManual lists the services of docs/programs/guests.md. Their sources have the bugs, and the correct mode has that page's fixes.
func ofTheManual() []subject {
	all := []subject{
		{name: "kvd", define: kvd, Intolerant: []string{"posix"}, Bugs: []bug{{Name: "no-sync", Cause: "linearizable: stale read", Exempt: "later writes repair the key"}}},
		{name: "payments", define: payments, Bugs: []bug{
			{Name: "random-key", Cause: "exactly-once: duplicate charge", Derived: "second-charge"},
			{Name: "ships-at-once", Cause: "exactly-once: partial effect without shipment", Exempt: "the sample does not log its shipments"},
		}},
		{name: "sqlite", define: sqlite, Bugs: []bug{{Name: "synchronous-normal", Cause: "unique-ids: repeated id", Derived: "repeated-id"}}},
	}
	for i := range all {
		all[i].audience = advice.GoTest
		all[i].Intolerant = append(all[i].Intolerant, "disk-errors") // they exit, and have no supervisor
	}
	return all
}

// A fix of a bug replaces a text in a file.
type fix struct{ bug, file, old, new string }

// fixedCopy copies a folder of testdata, and fixes all its bugs but those that are on.
func fixedCopy(t *testing.T, folder, on string, fixes ...fix) (dir string) {
	t.Helper()
	dir = t.TempDir()
	must(t, os.CopyFS(dir, os.DirFS(filepath.Join(testdata, folder))))
	for _, f := range fixes {
		if slices.Contains(strings.Fields(on), f.bug) {
			continue
		}
		file := filepath.Join(dir, f.file)
		text, err := os.ReadFile(file)
		must(t, err)
		if !strings.Contains(string(text), f.old) {
			t.Fatalf("%s/%s lacks %q", folder, f.file, f.old)
		}
		must(t, os.WriteFile(file, []byte(strings.Replace(string(text), f.old, f.new, 1)), 0o777))
	}
	return dir
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// built has the programs of buildFixed, by folder and bugs.
var built = map[[2]string]guest.Program{}

// buildFixed compiles the result of fixedCopy as a module of its own.
func buildFixed(t *testing.T, folder, on string, fixes ...fix) guest.Program {
	t.Helper()
	key := [2]string{folder, on}
	if _, ok := built[key]; !ok {
		dir := fixedCopy(t, folder, on, fixes...)
		must(t, os.WriteFile(filepath.Join(dir, "go.mod"), []byte("module example.com/app\n\ngo 1.25\n"), 0o666))
		must(t, os.WriteFile(filepath.Join(dir, "go.work"), []byte("go 1.25\n\nuse .\n"), 0o666))
		t.Setenv("GOWORK", filepath.Join(dir, "go.work"))
		built[key] = guest.Build(t, dir)
		t.Setenv("GOWORK", "off")
	}
	return built[key]
}

func callers(t *testing.T) guest.Program { return guest.Build(t, "distsim/testdata/laws/callers") }

func kvd(t *testing.T, on string) (simtest.Config, func(*sim.World)) {
	const apply = "\ts.apply(e)\n\tlog.Printf(\"stored"
	server := buildFixed(t, "guesttutorial", on,
		fix{"no-sync", "store.go", apply, "\tif err := s.file.Sync(); err != nil {\n\t\treturn e, err\n\t}\n" + apply})
	editor, cfg := callers(t).Node("editor"), simtest.Standard()
	cfg.Judge = simtest.Linearizable(spec.KV())
	return cfg, func(w *sim.World) {
		w.AddNamedServer("primary", server.Node("-backups", "backup:8080"))
		w.AddNamedServer("backup", server.Node())
		w.AddClient(editor)
		w.AddClient(editor)
	}
}

func payments(t *testing.T, on string) (simtest.Config, func(*sim.World)) {
	server := buildFixed(t, "guestservices", on,
		fix{"random-key", "payments.go", "Key: rand.Text()", "Key: order + rand.Text()[:0]"},
		fix{"ships-at-once", "payments.go", "\t\tship(order)\n", ""},
		fix{"ships-at-once", "payments.go", "\tpay(order)\n", "\tpay(order)\nship(order)\n"})
	p, cfg := callers(t), simtest.Standard()
	cfg.Judge, cfg.Audit = service.ExactlyOnce, p.Node("accountant")
	return cfg, func(w *sim.World) {
		for _, name := range []string{"checkout", "bank", "warehouse"} {
			w.AddNamedServer(name, server.Node(name))
		}
		w.AddClient(p.Node("buyer"))
		w.AddClient(p.Node("buyer"))
	}
}

func sqlite(t *testing.T, on string) (simtest.Config, func(*sim.World)) {
	dir := fixedCopy(t, "guestpython", on, fix{"synchronous-normal", "tickets.py", "= NORMAL", "= FULL"})
	server, visitor := guest.Native(t, filepath.Join(dir, "tickets.py")), callers(t).Node("visitor")
	cfg := simtest.Standard()
	cfg.Judge = service.UniqueIDs
	return cfg, func(w *sim.World) {
		w.AddNamedServer("tickets", server.Node())
		w.AddClient(visitor)
	}
}
