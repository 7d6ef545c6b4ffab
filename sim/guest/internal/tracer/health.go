//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"fmt"
	"strings"
	"syscall"
	"time"

	"distsim/sim/guest/internal/system/hooks"
	"distsim/sim/guest/internal/system/linux"
)

// A healthCheck repeats the command of an image until it succeeds. It needs no shell there.
type healthCheck struct {
	k      *tracer
	env    []string
	files  *linux.Files // as the first process began with them
	limits limits
	tries  int
	output []byte // its end
	timer  timer
}

// healthPauses precede the tries. Computing takes no virtual time, so the first seldom fails.
var healthPauses = [...]time.Duration{1e8, 2e8, 5e8, 1e9, 2e9, 5e9, 10e9}

// startHealthCheck is called before the first process has run.
func (k *tracer) startHealthCheck(first *process, env []string) {
	h := &healthCheck{k: k, env: env, files: k.kernel.Fork(0), limits: first.limits}
	h.pause()
}

func (h *healthCheck) after(d time.Duration, do func()) {
	h.timer.fire = func(int64) { do() }
	h.k.setTimer(&h.timer, hooks.Mono+int64(d), 0)
}

func (h *healthCheck) pause() {
	h.after(healthPauses[min(h.tries, len(healthPauses)-1)], h.try)
	h.tries++
}

func (h *healthCheck) try() {
	k := h.k
	k.kernel.Enter(h.files)
	p := k.newBeside(h.limits)
	h.output = nil
	k.kernel.Redirect(h.take)
	p.onEnd = h.conclude
	h.after(k.Image.HealthTimeout, func() {
		h.output = fmt.Appendf(nil, "no result within %v", k.Image.HealthTimeout)
		p.end(int(syscall.SIGKILL))
	})
	if file, e := k.running.execInPath(k.Image.Health, h.env); e != 0 {
		const notFound = 127
		h.output = fmt.Appendf(nil, "cannot start %s: %v", file, e)
		k.running.dead = true // it has no real process yet
		p.end(notFound << 8)
	}
}

func (h *healthCheck) take(b []byte) {
	const most = 1024
	h.output = append(h.output, b[max(len(b)-most, 0):]...)
	h.output = h.output[max(len(h.output)-most, 0):]
}

// conclude takes a status as wait4 reports it, and words it as a shell would.
func (h *healthCheck) conclude(status int) {
	h.k.setTimer(&h.timer, 0, 0)
	if status == 0 {
		h.k.kernel.Log(Healthy)
		return
	}
	text := fmt.Sprint(Unhealthy, "status ", cmp.Or(status>>8, 128+status&0x7f))
	if output := strings.TrimSpace(string(h.output)); output != "" {
		text += ", " + output[strings.LastIndexByte(output, '\n')+1:]
	}
	h.k.kernel.Log(text)
	h.pause()
}
