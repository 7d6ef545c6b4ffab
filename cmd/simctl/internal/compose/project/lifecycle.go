package project

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"distsim/internal/guests"
	"distsim/internal/guests/container"
)

const maxWait = container.MaxWait

func (s *service) readHealth() {
	check := s.config.HealthCheck
	if check == nil {
		return
	}
	off := check.Disable || len(check.Test) > 0 && check.Test[0] == "NONE"
	if s.Container != nil {
		s.Container.NoHealth = off
	}
	if off || len(check.Test) == 0 && s.Container == nil {
		return
	}
	health := container.Health{
		Command:     container.HealthCommand(check.Test),
		Timeout:     s.duration("healthcheck.timeout", check.Timeout),
		Interval:    s.duration("healthcheck.interval", check.Interval),
		StartPeriod: s.duration("healthcheck.start_period", check.StartPeriod),
	}
	if health.Command == nil && len(check.Test) > 0 {
		s.refuse("healthcheck.test", "a list must be [NONE], or begin with CMD or CMD-SHELL and go on with a command", "")
	}
	if check.Retries != nil {
		health.Retries = int(min(*check.Retries, math.MaxInt32))
	}
	s.SetHealth(health)
	if s.Container != nil {
		s.Container.Health = health
	}
}

// SetHealth gives the service a health check.
func (s *Service) SetHealth(h container.Health) {
	s.Health, s.Since3.HealthTimeout, s.Since3.HealthPatience = h.Command, h.Timeout, h.Patience()
}

// duration is 0 if it is not set, and at most maxWait.
func (s *service) duration(key string, d *types.Duration) time.Duration {
	switch {
	case d == nil:
		return 0
	case *d < 0:
		s.refuse(key, "it cannot be negative; want a duration such as 30s", "")
		return 0
	case time.Duration(*d) > maxWait:
		s.note(key, "it counts as %v, the longest that a run waits", maxWait)
	}
	return min(time.Duration(*d), maxWait)
}

func (s *service) readStop() {
	if grace := s.config.StopGracePeriod; grace != nil {
		s.Since3.StopGrace = max(s.duration("stop_grace_period", grace), time.Nanosecond)
	}
	s.Since3.StopSignal = guests.ParseSignal(s.config.StopSignal)
	if s.config.StopSignal != "" && s.Since3.StopSignal == 0 {
		s.refuse("stop_signal", fmt.Sprintf("%q is no signal; want a name such as SIGINT, or a number", s.config.StopSignal), "")
	}
}

// readRestart needs the final role.
func (s *service) readRestart() {
	key, policy, attempts := s.restartPolicy()
	switch {
	case policy == "":
	case policy == container.Never:
		s.Since3.Policy = policy
	case s.Role == SetupJob && policy == container.Always:
		s.refuse(key, "another service awaits its completion, but it would always start again", reset(strings.Split(key, ".")))
	case s.Role != Server && s.Role != SetupJob:
		s.ignore(key, "only servers and setup jobs restart after an exit")
	default:
		s.Restart = true
		s.Since3.Policy, s.Since3.Attempts = policy, attempts
	}
}

// restartPolicy reads deploy.restart_policy, or else restart. The policy is "" if there is no valid one.
func (s *service) restartPolicy() (key string, policy container.Policy, attempts int) {
	key, text := "restart", s.config.Restart
	if s.config.Deploy != nil && s.config.Deploy.RestartPolicy != nil {
		deployed := s.config.Deploy.RestartPolicy
		key, text = "deploy.restart_policy", cmp.Or(deployed.Condition, "any")
		if deployed.MaxAttempts != nil && text == string(container.OnFailure) {
			text = fmt.Sprint(text, ":", *deployed.MaxAttempts)
		}
	}
	name, limit, hasLimit := strings.Cut(text, ":")
	count, err := strconv.ParseUint(limit, 10, 31)
	switch {
	case text == "":
	case slices.Contains([]string{"no", "none", "false"}, text):
		policy = container.Never
	case slices.Contains([]string{"always", "unless-stopped", "any"}, text):
		policy = container.Always
	case name != string(container.OnFailure):
		s.refuse(key, fmt.Sprintf("%q is no policy; %s", text, suggest(text, []string{"no", "always", "on-failure", "unless-stopped"})), "")
	case hasLimit && err != nil:
		s.refuse(key, fmt.Sprintf("%q is no number of attempts; want a policy such as on-failure:3", limit), "")
	default:
		policy, attempts = container.OnFailure, int(count)
	}
	return key, policy, attempts
}
