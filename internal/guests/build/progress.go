package build

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"time"
)

// progressEvery is how often a build says that it is under way.
const progressEvery = 15 * time.Second

// showProgress prints a line at each tick, until its result is called. temp is the GOTMPDIR of the build.
func showProgress(out io.Writer, ticks <-chan time.Time, name, temp string) (stop func()) {
	stopped := make(chan struct{})
	go func() {
		advice := "; a first build takes minutes, and resumes if it is interrupted"
		compiled := 0
		for {
			select {
			case <-stopped:
				return
			case <-ticks:
				compiled = max(compiled, compiledIn(temp))
				fmt.Fprintf(out, "guest: still compiling %s (packages compiled: %d)%s\n", name, compiled, advice)
				advice = ""
			}
		}
	}()
	return func() { stopped <- struct{}{} }
}

// compiledIn counts the archives in the work folder of a running go command, since go test -c has no flag that lists
// the packages. One from the build cache has no archive there.
func compiledIn(temp string) int {
	archives, _ := fs.Glob(os.DirFS(temp), "go-build*/b*/_pkg_.a") // the pattern is valid
	return len(archives)
}
