package features

import (
	"os"
	"os/exec"
	"sync"
	"testing"
	"time"
)

func runsTool(t *testing.T) {
	if err := exec.Command("true").Run(); err != nil {
		t.Fatal(err)
	}
}

// flaky fails if the second goroutine runs first.
func flaky(t *testing.T) {
	order := make(chan int, 2)
	var wg sync.WaitGroup
	for i := range 2 {
		wg.Go(func() { order <- i })
	}
	wg.Wait()
	if <-order != 0 {
		t.Error("overtaken")
	}
}

func good(*testing.T) {}

func TestSuiteWithTool(t *testing.T) {
	t.Run("tool", runsTool)
	t.Run("group (1)", func(t *testing.T) {
		t.Run("tool", runsTool)
		t.Run("flaky", flaky)
	})
	t.Run("flaky", flaky)
	t.Run("good", good)
}

func TestSuiteThatEnds(t *testing.T) {
	t.Run("good", good)
	t.Run("panics", func(*testing.T) { panic("always") })
	t.Run("exits", func(*testing.T) { os.Exit(3) })
	t.Run("slow", func(t *testing.T) {
		if _, native := os.LookupEnv("PATH"); !native { // only virtual time is cheap
			time.Sleep(5 * time.Minute)
		}
	})
	t.Run("flaky", flaky)
}

func TestSuiteInParallel(t *testing.T) {
	parallel := func(name string, test func(*testing.T)) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			time.Sleep(time.Millisecond)
			test(t)
		})
	}
	parallel("flaky", flaky)
	parallel("exits", func(*testing.T) { os.Exit(3) })
	parallel("good", good)
}

func TestSuiteOfSteps(t *testing.T) {
	ready := false
	t.Run("tool", func(t *testing.T) {
		runsTool(t)
		ready = true
	})
	t.Run("next", func(t *testing.T) {
		if !ready {
			t.Error("not ready")
		}
	})
	t.Run("good", good)
}

// Alone, the second subtest always fails, with the same message.
func TestSuiteWithState(t *testing.T) {
	first := make(chan int, 2)
	t.Run("start", func(*testing.T) {
		var wg sync.WaitGroup
		for i := range 2 {
			wg.Go(func() { first <- i + 1 })
		}
		wg.Wait()
	})
	t.Run("check", func(t *testing.T) {
		if len(first) == 0 || <-first != 1 {
			t.Error("wrong start")
		}
	})
}

func TestSuiteWithTeardown(t *testing.T) {
	t.Run("flaky", flaky)
	runsTool(t)
}

func TestSuiteThatFailsItself(t *testing.T) {
	t.Run("good", good)
	panic("always")
}

func TestSuiteThatLeaks(t *testing.T) {
	t.Run("tool", runsTool)
	t.Run("starts", func(*testing.T) {
		go func() { make(chan int) <- 1 }()
	})
}

func TestSuiteOfTools(t *testing.T) {
	t.Run("tool", runsTool)
}

func TestSpinsInASubtest(t *testing.T) {
	t.Run("good", good)
	t.Run("spins", func(*testing.T) {
		for {
		}
	})
}
