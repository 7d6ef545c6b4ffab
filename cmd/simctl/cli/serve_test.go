package cli_test

import (
	"bufio"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"
)

// The fixtures' simctl has no sources to find, and here no go command either.
func TestServeNeedsOnlyTheBinary(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), env: []string{"PATH="}}
	cmd := in.command("serve", "--port", "0")
	out, err := cmd.StdoutPipe()
	in.do(err)
	in.do(cmd.Start())
	t.Cleanup(func() { _, _ = cmd.Process.Kill(), cmd.Wait() })
	address, err := bufio.NewReader(out).ReadString(' ')
	if address = strings.TrimSpace(address); !strings.HasPrefix(address, "http://127.0.0.1:") {
		t.Fatalf("it listens on %q, %v", address, err)
	}
	body := func(r *http.Response, err error) string {
		in.do(err)
		defer r.Body.Close()
		text, err := io.ReadAll(r.Body)
		in.do(err)
		return string(text)
	}
	if worker := body(http.Get(address + "worker.js")); !strings.Contains(worker, `fetch("engine"`) {
		t.Errorf("the page's worker does not ask the server: %.200s", worker)
	}
	root := address[:strings.LastIndex(strings.TrimSuffix(address, "/"), "/")+1]
	for _, wrong := range []string{root, root + "site.json", root + "engine", root + "OTHER/engine", strings.TrimSuffix(address, "/") + "X/engine"} {
		if got := body(http.Get(wrong)) + body(http.Post(wrong, "", strings.NewReader("{}"))); strings.Count(got, "open the whole address") != 2 {
			t.Errorf("%s lacks the token, but gets %.200s", wrong, got)
		}
	}
	hash := regexp.MustCompile(`\b[0-9a-f]{16}\b`).FindString(on(t, "run", "doomed", "--seed", "2", "--json").stdout)
	request := strings.NewReader(`{"op":"run","path":{"scenario":"doomed","seed":"2"}}`)
	if got := body(http.Post(address+"engine", "", request)); !strings.Contains(got, `"verdict":"violated","hash":"`+hash+`"`) {
		t.Errorf("got %.200s, want a violation with the hash %s", got, hash)
	}
}
