package host

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/container"
	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracer"
	"distsim/sim/history"
)

// healthLoop repeats its arguments until they succeed, in a node without an image. Computing takes no virtual time, so the first try seldom fails.
const healthLoop = `sleep 0.1
set -- timeout %v "$@"
pauses="0.2 0.5 1 2 5 10"
while :; do
	output=$("$@" 2>&1)
	status=$?
	if [ $status = 0 ]; then
		echo "distsim: the health check succeeds"
		exit
	fi
	echo "distsim: the health check fails: status $status${output:+, }${output##*
}"
	sleep ${pauses%%%% *}
	pauses=${pauses#* }
done`

// InContainer completes the options of a Spec with those of a service.
func (s Spec) InContainer(c *container.Options) Spec {
	s.Container = c
	s.Expand = nil
	field := "ready"
	if c.Settings.Health != nil {
		field = "healthy"
	}
	if c.Health != nil || c.Settings.Health != nil {
		s.Patterns = append(slices.Clip(s.Patterns), healthPatterns(field)...)
	}
	return s
}

// healthPatterns have no anchor at the start: a line of the check may follow an unfinished one of the program.
func healthPatterns(field string) []Pattern {
	return []Pattern{
		{Match: regexp.MustCompile(tracer.Healthy + `$`), Set: map[string]string{field: "1"}},
		{Match: regexp.MustCompile(tracer.Unhealthy + `(?P<health>.*)`)},
	}
}

const healthTimeout = 30 * time.Second

// settings are those of its container that apply to an incarnation.
func (s Spec) settings(in Incarnation) container.Settings {
	if s.Container == nil {
		return container.Settings{Secrets: s.Secrets}
	}
	return s.Container.Settings.Under(in.Rules)
}

// healthCheck is the command that runs beside the program of an incarnation; nil: none.
func (s Spec) healthCheck(in Incarnation) []string {
	if s.Container == nil || !in.SettingUp {
		return nil
	}
	settings := s.settings(in)
	check := slices.Concat(s.Container.Health, settings.Health) // it has at most one
	if len(check) == 0 {
		return nil
	}
	loop := fmt.Sprintf(healthLoop, cmp.Or(settings.HealthTimeout, healthTimeout).Seconds())
	return append([]string{"/bin/sh", "-c", loop, "health-check"}, check...)
}

func (n *node) hostname() string {
	if c := n.spec.Container; c != nil {
		return c.Hostname
	}
	return n.kernel.Name(uint32(n.proc.ID()))
}

// failedStarts is how often the restart delay of a service doubles, while none of its boots has opened a port or lasted.
// A mistake in its settings would otherwise cost a boot for each second. Docker's delay doubles from 100 ms to a minute,
// with or without a port, and begins anew after a life of 10 s.
func (n *node) failedStarts() int {
	const most, lasting = 4, 10 * time.Second
	m := n.machine
	lasted := slices.ContainsFunc(m.Exits, func(e guests.Exit) bool { return e.At-e.Booted >= lasting })
	if n.spec.Container == nil || m.Listened || lasted || len(m.Exits) < len(m.Boots) {
		return 0
	}
	return min(len(m.Exits)-1, most)
}

// noteSharedWrite gives the run a caveat if other nodes would see an effect on the disk under Docker.
func (n *node) noteSharedWrite(m *wire.Message) {
	if n.settings.Shared == nil {
		return
	}
	if text := n.settings.Shared(n.disk.Changes(m)); text != "" {
		n.machine.Caveats = guests.WithCaveat(n.machine.Caveats, text)
	}
}

// beginCommand opens the operation of a client that counts as one.
func (n *node) beginCommand() {
	var input any
	if n.isProbe() {
		input = guests.ProbeRun{}
	} else if c := n.spec.Container; c != nil && c.Operation != nil {
		input = c.Operation.Masked(n.settings.Secrets)
	}
	if input != nil {
		n.command = n.proc.Invoke(n.proc.NextOp(), input)
		n.kernel.InvokedBy(0)
	}
}

func (n *node) isProbe() bool { return n.kernel.IsProbe() }

// endCommand follows an exit.
func (n *node) endCommand(succeeded bool, how string) {
	switch {
	case n.command == nil:
	case succeeded:
		n.command.OK(history.OK.String())
	default:
		n.command.Unknown(how)
	}
}

// recordOfService makes coverage points of what an SDK writes, and passes on the reports of a shell.
func (n *node) recordOfService(r *sdkRecord) {
	a := r.Assertion
	if n.spec.Container.NeedsAssertions && (r.Version != nil || a != nil && !a.Hit) {
		n.reachOnce(guests.UsesSDK)
	}
	if a != nil && a.Hit {
		n.reachOnce(guests.Asserted)
	}
	switch {
	case r.Setup != nil:
		n.reachOnce(guests.SetupComplete)
	case r.Shell != nil && n.shell != nil:
		n.shell.listener.Report(strings.Trim(string(r.Shell), `"`))
	case a == nil || a.Type != "always" || !a.MustHit:
	case a.Hit:
		n.reachOnce(fmt.Sprintf("always: %.200s", a.Message))
	default:
		n.reachOnce(fmt.Sprintf("%salways: %.200s", guests.NotYet, a.Message))
	}
}

// reachOnce spares the trace the repetitions of each further process.
func (n *node) reachOnce(probe string) {
	if n.probes == nil {
		n.probes = map[string]bool{}
	}
	if !n.probes[probe] {
		n.probes[probe] = true
		n.proc.Reached(probe)
	}
}
