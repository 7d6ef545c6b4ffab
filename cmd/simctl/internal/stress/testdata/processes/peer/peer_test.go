package peer

import (
	"io"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

func TestMain(m *testing.M) {
	socket := os.Getenv("SOCKET")
	if socket == "" {
		m.Run()
		for os.Getenv("STUCK") != "" {
			time.Sleep(time.Hour)
		}
		return
	}
	time.Sleep(rand.N(time.Second))
	c, err := net.Dial("unix", socket)
	if err != nil {
		panic(err)
	}
	io.WriteString(c, os.Getenv("NAME"))
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// greetings starts a child for each name, and returns the names in the order in which they connect.
func greetings(t *testing.T, names ...string) (order string) {
	socket := filepath.Join(t.TempDir(), "s")
	l, err := net.Listen("unix", socket)
	check(t, err)
	defer l.Close()
	for _, name := range names {
		child := exec.Command(os.Args[0])
		child.Env = []string{"SOCKET=" + socket, "NAME=" + name}
		check(t, child.Start())
		defer child.Wait()
	}
	for range names {
		c, err := l.Accept()
		check(t, err)
		name, err := io.ReadAll(c)
		check(t, err)
		order += string(name)
	}
	return order
}

func TestAnyOrder(t *testing.T) {
	if got := greetings(t, "a", "b"); got != "ab" && got != "ba" {
		t.Errorf("the order is %s", got)
	}
}

func TestFixedOrder(t *testing.T) {
	t.Log("this line is no error")
	if got := greetings(t, "a", "b"); got != "ab" {
		t.Errorf("the order is %s", got)
	}
}

func TestNoProcess(t *testing.T) {}

func TestMixed(t *testing.T) {
	t.Run("plain", TestNoProcess)
	t.Run("children", TestAnyOrder)
}

func TestPanics(t *testing.T) { panic("broken") }

func TestSleeps(t *testing.T) { time.Sleep(time.Hour) }

// TestOutside writes to its own folder, and looks for the servers of the test that runs it.
func TestOutside(t *testing.T) {
	check(t, exec.Command("sh", "-c", "cat peer_test.go >written").Run())
	os.WriteFile(os.Getenv("unix")+".written", nil, 0o666)
	for _, network := range []string{"tcp", "unix"} {
		if _, err := net.Dial(network, os.Getenv(network)); err != nil {
			t.Error("no server for", network)
		}
	}
}
