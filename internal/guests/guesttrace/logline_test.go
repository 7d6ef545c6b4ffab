package guesttrace

import "testing"

func TestLogLinesLoseTheirPreamble(t *testing.T) {
	for line, want := range map[string]string{
		`2024/01/01 00:00:00 listening on :7000`:        "listening on :7000",
		`[100] 2024/01/01 00:00:00.120 [INF] Ready`:     "[INF] Ready",
		`100:M 01 Jan 2024 00:00:00.120 * Ready`:        "Ready",
		`2024-01-01 00:00:00.120 UTC [100] LOG:  ready`: "LOG:  ready",
		`{"level":"warn","ts":"2024-01-01T00:00:00Z","caller":"wal.go:7","msg":"slow fsync","took":1.5,"error":"a\nb"}`: "WARN slow fsync took=1.5 error=a\nb",
		`{"@message":"elected","@level":"info","term":2}`:                                                               "INFO elected term=2",
		`{"msg":"cut short","data":"abc`:                                                                                "cut short",
		`{"key":"k","value":1}`:                                                                                         `{"key":"k","value":1}`,
		`redis: 2024/01/01 00:00:03 pool.go:368: unread data`:                                                           "redis: pool.go:368: unread data",
		`[2024-01-01 00:00:03,120: WARNING/MainProcess] lost`:                                                           "[WARNING/MainProcess] lost",
		`[2024-01-01 00:00:03,120] [PID 101] [Thread-4] [a.b] [WARNING] lost [x]`:                                       "[WARNING] lost [x]",
		`{not JSON}`: `{not JSON}`,
	} {
		if got := Message(line); got != want {
			t.Errorf("%s is quoted as %q, want %q", line, got, want)
		}
	}
}
