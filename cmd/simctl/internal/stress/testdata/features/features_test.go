// Package features has tests that use what stress offers, and that fail in each way that it knows.
package features

import (
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"sync"
	"testing"
	"time"
)

var prepared bool

func TestMain(m *testing.M) {
	prepared = true
	os.Exit(m.Run())
}

func TestPassMain(t *testing.T) {
	if !prepared {
		t.Fatal("TestMain has not run")
	}
}

func TestPassFiles(t *testing.T) {
	text, err := os.ReadFile("testdata/sub/greeting.txt")
	if string(text) != "hello {node}\n" {
		t.Fatalf("read %q, %v", text, err)
	}
	if err := os.WriteFile(filepath.Join(t.TempDir(), "copy"), text, 0o666); err != nil {
		t.Fatal(err)
	}
	if dir, err := os.Getwd(); filepath.Base(dir) != "features" {
		t.Fatalf("the working directory is %q, %v", dir, err)
	}
}

func TestPassLoopback(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	go func() {
		if c, err := l.Accept(); err == nil {
			fmt.Fprint(c, "pong")
			c.Close()
		}
	}()
	c, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if body, err := io.ReadAll(c); string(body) != "pong" {
		t.Fatalf("read %q, %v", body, err)
	}
}

func TestPassTimerFiresWhileGoroutinesCompute(t *testing.T) {
	timeout, ping := time.After(50*time.Microsecond), make(chan int)
	defer close(ping)
	go func() {
		for range ping {
		}
	}()
	for range 2000 {
		select {
		case ping <- 1:
		case <-timeout:
			return
		}
	}
	t.Fatal("2,000 messages took less than 50µs")
}

func TestPassSmallWriteArrivesWhole(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	client, _ := net.Dial("tcp", l.Addr().String())
	server, _ := l.Accept()
	for range 100 {
		fmt.Fprint(client, "ping")
		if n, err := server.Read(make([]byte, 4)); n != 4 {
			t.Fatalf("read %d bytes, %v", n, err)
		}
	}
}

func TestPassSystemCallsTakeTime(t *testing.T) {
	start := time.Now()
	for range 200 {
		os.Stat("testdata")
	}
	if took := time.Since(start); took < time.Millisecond {
		t.Fatalf("200 calls took %v", took)
	}
}

func TestPassStallsDoNotAddUp(t *testing.T) {
	var mu sync.Mutex
	start := time.Now()
	for range 5000 {
		mu.Lock()
		mu.Unlock()
	}
	if took := time.Since(start); took > time.Second {
		t.Fatalf("5,000 locks took %v", took)
	}
}

func ExamplePass() {
	fmt.Println("hello")
	// Output: hello
}

func TestSkips(t *testing.T) { t.Skip("not today") }

func TestSubtests(t *testing.T) {
	t.Run("good", func(*testing.T) {})
	t.Run("bad", func(t *testing.T) { t.Fatal("always") })
}

func note(t *testing.T, text string) {
	t.Helper()
	t.Log(text)
}

func TestReportsLikeTestify(t *testing.T) {
	defer fmt.Println("closing")
	t.Fatal("\n\tError Trace:\ta.go:1\n\t            \tb.go:2\n\tError:      \tNot equal:\n\t            \texpected: 1\n\tTest:       \tTestA")
}

func TestTakesLong(t *testing.T) { time.Sleep(2 * time.Minute) }

func TestLostUpdate(t *testing.T) {
	var mu sync.Mutex
	var wg sync.WaitGroup
	note(t, "before")
	defer note(t, "after")
	count := 0
	for range 2 {
		wg.Go(func() {
			mu.Lock()
			seen := count
			mu.Unlock()
			mu.Lock() // the stall that matters
			count = seen + 1
			mu.Unlock()
		})
	}
	if wg.Wait(); count != 2 {
		t.Errorf("count = %d, want 2", count)
	}
}

func TestStuckInAccept(t *testing.T) {
	signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	l.Accept()
}

func TestNeverEnds(t *testing.T) {
	for {
		time.Sleep(time.Second)
	}
}

func TestPanics(t *testing.T) { panic("boom") }

func TestNeedsFinalizer(t *testing.T) {
	done := make(chan int)
	runtime.SetFinalizer(new([64]byte), func(*[64]byte) { close(done) })
	runtime.GC()
	<-done
}

func TestNeedsMemStats(t *testing.T) {
	var m runtime.MemStats
	if runtime.ReadMemStats(&m); m.Sys == 0 {
		t.Fatal("no memory")
	}
}

func TestNeedsProcess(t *testing.T) {
	if err := exec.Command("/bin/true").Run(); err != nil {
		t.Fatal(err)
	}
}

func TestNeedsFile(t *testing.T) {
	if _, err := os.Stat("/bin/sh"); err != nil {
		t.Fatal(err)
	}
}

// The next tests pass with go test, which gives them a PATH. In a guest nothing shows why they fail, as with a race.
func native() bool { return os.Getenv("PATH") != "" }

func TestHiddenFailure(t *testing.T) {
	runtime.Gosched() // no runtime.GC() here
	if _, err := os.Stat(filepath.Join(t.TempDir(), "result")); !native() {
		t.Fatal(err)
	}
}

func TestHiddenWait(t *testing.T) {
	for !native() {
		time.Sleep(10 * time.Second)
	}
}

func TestHiddenBesideMissingFile(t *testing.T) {
	if rand.IntN(2) == 0 && !native() {
		t.Fatal("no result")
	}
	if _, err := os.Stat("/bin/sh"); err != nil {
		t.Fatal(err)
	}
}

func TestRemovesTestdata(t *testing.T) {
	if !native() {
		os.Remove("testdata/sub/greeting.txt")
	}
	if _, err := os.Stat("testdata/sub/greeting.txt"); err != nil {
		t.Fatal(err)
	}
}

// It does without a file that only the real machine has, and then fails for another reason.
func TestHiddenAfterLoggedFile(t *testing.T) {
	if _, err := os.Stat("/bin/sh"); err != nil {
		t.Log("using defaults:", err)
	}
	TestHiddenFailure(t)
}

func TestNeedsHelper(t *testing.T) { TestNeedsMemStats(t) }

func TestCalendar(t *testing.T) {
	if _, err := time.LoadLocation("Asia/Tokyo"); err != nil || time.Now().YearDay() == 1 {
		t.Fatal(time.Now(), err)
	}
}

func TestLogsAfterALongSleep(t *testing.T) {
	time.Sleep(2 * time.Minute)
	go func() {
		time.Sleep(time.Millisecond)
		t.Error("too late")
	}()
}

func TestSubtestLogsAfterALongSleep(t *testing.T) { t.Run("slow", TestLogsAfterALongSleep) }

func TestMayLeakAfterALongSleep(t *testing.T) {
	time.Sleep(2 * time.Minute)
	if rand.IntN(2) == 0 {
		go func() { <-make(chan int) }()
	}
}
