package guests

import "testing"

func TestShortLine(t *testing.T) {
	for line, want := range map[string]string{
		"github.com/go-redis/redis/v7@v7.4.0/internal/pool/pool.go:265": "redis/internal/pool/pool.go:265",
		"github.com/jackc/puddle@v1.1.0/pool.go:265":                    "puddle/pool.go:265",
		"kvd.(*Store).Put+5@atomic at example.com/kvd/store.go:41":      "kvd/store.go:41",
		"example.com/kvd/store.go:41@atomic":                            "kvd/store.go:41@atomic",
		"example.com/kvd/store_test.go:41":                              "store_test.go:41",
		"store.go:*":                                                    "store.go:*",
		"postgres:fsync":                                                "postgres:fsync",
	} {
		if got := ShortLine(line); got != want {
			t.Errorf("%s: got %s, want %s", line, got, want)
		}
	}
	got := ShortLines("waits at example.com/a@v1.0.0/mux.go:7 for a mutex locked at example.com/app/b/mux.go:7; and so on")
	if want := "waits at a/mux.go:7 for a mutex locked at b/mux.go:7; and so on"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
