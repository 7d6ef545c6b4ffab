package host

import (
	"strings"
	"testing"
	"time"
)

type quietLogs struct{}

func (quietLogs) Log([]byte, int64) bool { return false }

func TestLastWordsQuoteTheError(t *testing.T) {
	const later = "later" // in place of a line, lets time pass
	for name, c := range map[string]struct{ lines, want string }{
		"an error": {"ready|cannot bind", `"cannot bind"`},
		"Java": {
			"ERROR Unexpected exception, exiting abnormally|java.io.IOException: no snapshot|\tat a.B.c(B.java:1)|ERROR Exiting JVM with code 1",
			`"java.io.IOException: no snapshot" and then "ERROR Exiting JVM with code 1"`,
		},
		"an abort of Node.js": {
			"Error: Connection terminated|    at f (a.js:1:1)|----- Native stack trace -----| 1: 0xb8 node::Abort|10: 0xb9|1: handler (a.js:2:2)",
			`"Error: Connection terminated"`,
		},
		"pytest": {
			"E   ConnectionResetError|FAILED t.py::test_ping - ConnectionResetError: reset|1 failed, 2 warnings in 2.23s",
			`"FAILED t.py::test_ping - ConnectionResetError: reset" and then "1 failed, 2 warnings in 2.23s"`,
		},
		"pytest that cannot import": {
			"ERROR t.py|!!! Interrupted: 1 error during collection !!!|=== 1 error in 0.12s ===",
			`"ERROR t.py" and then "=== 1 error in 0.12s ==="`,
		},
		"unittest": {"AssertionError: 1 != 2|Ran 1 test in 0.001s|FAILED (failures=1)", `"AssertionError: 1 != 2" and then "FAILED (failures=1)"`},
		"Jest": {
			"FAIL ./api.test.js|  ● pings|Test Suites: 1 failed, 1 total|Tests:       1 failed, 1 total|Ran all test suites.",
			`"FAIL ./api.test.js" and then "Ran all test suites."`,
		},
		"colors":       {"\x1b[91mERROR\x1b[39m no disk|\x1b[1;32mbye\x1b[0m", `"ERROR no disk" and then "bye"`},
		"a farewell":   {"could not open the log|bye", `"could not open the log" and then "bye"`},
		"an old error": {"could not open the log|later|bye", `"bye"`},
		"no error":     {"ready|bye", `"bye"`},
	} {
		var now time.Duration
		l := logs{kernel: quietLogs{}, native: true, now: func() time.Duration { return now }}
		for line := range strings.SplitSeq(c.lines, "|") {
			if line == later {
				now += 2 * shortlyBefore
			} else {
				l.write(stderr, []byte(line+"\n"))
			}
		}
		if got, want := l.lastWords().text, " after printing "+c.want; got != want {
			t.Errorf("%s: got%s, want%s", name, got, want)
		}
	}
}

func TestFirstErrorHasItsException(t *testing.T) {
	for lines, want := range map[string]string{
		"ERROR cannot load|java.io.IOException: old epoch|\tat Peer.load|java.lang.Error: other": "ERROR cannot load: IOException: old epoch",
		"ERROR cannot load|java.io.EOFException":                                                 "ERROR cannot load: EOFException",
		"ERROR cannot load|INFO closing|java.io.IOException: closed":                             "ERROR cannot load",
		"distsim: the health check fails: cannot connect|ERROR cannot load":                      "ERROR cannot load",
		"(Background on this error at: a link)|ERROR cannot load":                                "ERROR cannot load",
		"java.io.IOException: old epoch":                                                         "java.io.IOException: old epoch",
	} {
		l := logs{kernel: quietLogs{}, native: true, findsError: true, now: func() time.Duration { return 0 }}
		l.write(stderr, []byte(strings.ReplaceAll(lines, "|", "\n")+"\nbye\n"))
		if got := l.firstAndLastWords().text; got != `; its first error was "`+want+`", and its last line "bye"` {
			t.Errorf("%q: got%s, want %q", lines, got, want)
		}
	}
}

func TestCrashReportDoesNotBuryTheErrorOfAStart(t *testing.T) {
	const failedStart = "cannot read the config\n"
	report := strings.Repeat("a register\n", 100)
	for _, c := range []struct {
		printed string
		at      time.Duration
		want    string
	}{
		{failedStart + report, 0, `; its first error was "cannot read the config", and its last line "a register"`},
		{failedStart + report, time.Minute, ` after printing "a register"`},
		{failedStart + "Assertion `n > 0' failed.\n", 0, " after printing \"Assertion `n > 0' failed.\""},
	} {
		l := logs{kernel: quietLogs{}, native: true, findsError: true, now: func() time.Duration { return c.at }}
		l.write(stderr, []byte(c.printed))
		if got := l.wordsOfCrash(0).text; got != c.want {
			t.Errorf("at %v: got%s, want%s", c.at, got, c.want)
		}
	}
}
