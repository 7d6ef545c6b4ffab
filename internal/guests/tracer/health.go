//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"time"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/linux"
	"distsim/internal/guests/system/wire"
)

// A healthCheck runs Config.Health, one try at a time. It needs no shell.
type healthCheck struct {
	k      *tracer
	env    []string
	files  *linux.Files // as the first process began with them
	limits limits
	tries  int
	output []byte // its end
	timer  timer

	id int64 // of the wire.CheckHealth that it answers; 0: it repeats until it succeeds
}

// healthPauses precede the tries. Computing takes no virtual time, so the first seldom fails.
var healthPauses = [...]time.Duration{1e8, 2e8, 5e8, 1e9, 2e9, 5e9, 10e9}

// initHealthCheck is called before the first process has run.
func (k *tracer) initHealthCheck(first *process, env []string) {
	k.health = healthCheck{k: k, env: env, files: k.kernel.Fork(0), limits: first.limits}
	if k.Health.AtBoot {
		k.health.pause()
	}
}

// request starts a single try, which is independent of any other.
func (h *healthCheck) request(id int64) {
	single := &healthCheck{k: h.k, env: h.env, files: h.files, limits: h.limits, id: id}
	single.after(time.Nanosecond, single.try)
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
	if h.id != 0 {
		p.check = h
	}
	h.output = nil
	k.kernel.Redirect(h.take)
	p.onEnd = h.conclude
	h.after(k.Health.Timeout, func() {
		h.output = fmt.Appendf(nil, "no result within %v", k.Health.Timeout)
		h.killDescendants(p)
		p.end(int(syscall.SIGKILL))
	})
	if file, e := k.running.execInPath(k.Health.Command, h.env); e != 0 {
		const notFound = 127
		h.output = fmt.Appendf(nil, "cannot start %s: %v", file, e)
		k.running.dead = true // it has no real process yet
		p.end(notFound << 8)
	}
}

// killDescendants ends the other processes of a requested try. The node's first process does not inherit them, since it
// might take their status for the crash of a child of its own.
func (h *healthCheck) killDescendants(top *process) {
	for _, p := range slices.Backward(slices.Clone(h.k.processes)) {
		if p.check != h || p == top {
			continue
		}
		p.parent = nil
		if !p.ended() {
			p.end(int(syscall.SIGKILL))
		}
	}
}

func (h *healthCheck) take(b []byte) {
	const most = 1024
	h.output = append(h.output, b[max(len(b)-most, 0):]...)
	h.output = h.output[max(len(h.output)-most, 0):]
}

// conclude takes a status as wait4 reports it.
func (h *healthCheck) conclude(status int) {
	h.k.setTimer(&h.timer, 0, 0)
	switch {
	case h.id != 0:
		h.k.kernel.Emit(wire.Message{Kind: wire.HealthChecked, ID: h.id, Name: h.failure(status)})
	case status == 0:
		h.k.kernel.Log(Healthy)
	default:
		h.k.kernel.Log(Unhealthy + h.failure(status))
		h.pause()
	}
}

// failure words a status as a shell would, and adds the last line of output. It is "" for a success.
func (h *healthCheck) failure(status int) string {
	if status == 0 {
		return ""
	}
	text := fmt.Sprint("status ", cmp.Or(status>>8, 128+status&0x7f))
	if output := strings.TrimSpace(string(h.output)); output != "" {
		text += ", " + output[strings.LastIndexByte(output, '\n')+1:]
	}
	return text
}
