package engine

import (
	"fmt"
	"runtime/debug"
	"syscall/js"
)

// Work answers the messages that the page posts to this worker, for ever. The page waits for
// {"ready": true}, and for each answer before it asks again.
func (e *Engine) Work() {
	// The collector shares the only thread with the runs, so trade memory for time.
	debug.SetGCPercent(400)
	debug.SetMemoryLimit(1 << 30)

	post := func(message string) { js.Global().Call("postMessage", message) }
	e.Progress = func(done, of int) { post(fmt.Sprintf(`{"progress":[%d,%d]}`, done, of)) }
	requests := make(chan string, 1) // a callback of JavaScript must not block
	js.Global().Set("onmessage", js.FuncOf(func(_ js.Value, args []js.Value) any {
		requests <- args[0].Get("data").String()
		return nil
	}))
	post(`{"ready":true}`)
	for r := range requests {
		post(string(e.Answer([]byte(r))))
	}
}
