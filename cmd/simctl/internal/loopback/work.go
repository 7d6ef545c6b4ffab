package loopback

import (
	"bufio"
	"fmt"
	"io"
)

// Parent and child exchange lines of JSON: the messages of the browser's worker.
const (
	ready    = `{"ready":true}` + "\n"
	progress = `{"progress":`
)

// Work is the child's side: it answers each line of in with lines of progress and one answer. It returns as
// soon as in ends, even during a request, so that a child does not outlive its parent.
func Work(in io.Reader, out io.Writer, open func(progress func(done, of int)) (answer func([]byte) []byte)) {
	answer := open(func(done, of int) { fmt.Fprintf(out, "%s[%d,%d]}\n", progress, done, of) })
	requests := make(chan []byte)
	defer close(requests)
	go func() {
		for request := range requests {
			fmt.Fprintf(out, "%s\n", answer(request))
		}
	}()
	fmt.Fprint(out, "\n"+ready)
	for lines := bufio.NewReader(in); ; {
		request, err := lines.ReadBytes('\n')
		if err != nil {
			return
		}
		requests <- request
	}
}
