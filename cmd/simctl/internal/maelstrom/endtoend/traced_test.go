package maelstrom_test

import (
	"errors"
	"os"
	"testing"

	"distsim/internal/guests/stdio"
	"distsim/internal/guests/stdionode"
)

// tracedFolder has a copy of echo.pl too.
func tracedFolder(t *testing.T) folder {
	if _, _, err := stdionode.Trace(stdio.Native{Path: "sh"}); errors.Is(err, errors.ErrUnsupported) {
		t.Skip(err)
	}
	needs(t, "perl")
	code, err := os.ReadFile(root + "/testdata/maelstrom/native/echo.pl")
	if err != nil {
		t.Fatal(err)
	}
	f := newFolder(t)
	f.write("server.pl", string(code))
	return f
}

func TestOtherLanguagesAreTraced(t *testing.T) {
	f := tracedFolder(t)
	f.expect(oneEcho+"--bin server.pl", 0, "PASS", "(native, traced)")
	f.expect(oneEcho+"--bin server.pl -- hello", 1, `got "hello" back`)
	f.expect(replay, 0, "Exact replay")
	f.write("node.rb", "#!/usr/bin/env no-such-ruby\n")
	f.expect(oneEcho+"--bin node.rb", 2, `"no-such-ruby" is not in PATH`)
}

func TestScriptsThatAreNoWrappersAreTraced(t *testing.T) {
	f := tracedFolder(t)
	for _, script := range []string{"perl server.pl | cat", "exec perl server.pl", "perl server.pl\necho finished >&2"} {
		f.write("run.sh", script)
		f.expect(oneEcho+"--bin run.sh", 0, "run.sh (native, traced)")
	}
}

func TestStaticExecutablesAreTraced(t *testing.T) {
	tracedFolder(t).expect(oneEcho+"--bin "+compileNative(t, "cc", "init.c", "-static").bin, 1, "exited with status 7", `"type":"init"`)
}

func TestNativeIsRecordedInThePlan(t *testing.T) {
	f := tracedFolder(t)
	f.expect(oneEcho+"--native --bin app/server.py -- hello", 1, `got "hello" back`, "(native, traced)")
	f.expect(replay, 0, "Exact replay")
	f.write("app/new.py", "")
	f.expect(replay, 0, "changed since the plan was recorded: /opt/guest/app")
	f.expect(oneEcho+"--native --bin app", 2, "name the executable")
	f.expect(oneEcho+"--native --lockstep --bin server.pl", 2, "choose one")
}
