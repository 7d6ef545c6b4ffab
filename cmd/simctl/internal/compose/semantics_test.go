//go:build linux && amd64

package compose

import (
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/semantics"
)

// clientLinesOf returns what the service user prints under a version of the semantics.
func clientLinesOf(t *testing.T, p *project.Project) func(version int) string {
	return func(version int) string { return clientLines(logOf(runUnder(t, version, p))) }
}

func TestRuleWritableMounts(t *testing.T) {
	p := projectOf(folder(t, nil), script("user", project.Client, `touch new 2>/dev/null; echo $? "[$PYTHONDONTWRITEBYTECODE]"`))
	semanticstest.Sides(t, semantics.WritableMounts, "1 []\n", "0 [1]\n", clientLinesOf(t, p))
}

func TestRuleJVMOptions(t *testing.T) {
	p := loaded(t, "  user: {command: ./java Main, x-sim: {role: client}}", map[string]string{"java": shebang + `echo "$@"`})
	const options = "-XX:+UseSerialGC -XX:-UsePerfData -XX:TieredStopAtLevel=1 "
	semanticstest.Sides(t, semantics.JVMOptions, "Main\n", options+"Main\n", clientLinesOf(t, p))
}

// The first check exceeds the fixed time of one try, and the second that of all tries.
func TestRuleHealthTimes(t *testing.T) {
	for _, keys := range []string{"test: sleep 40, timeout: 1m", "test: test -e /tmp/up, start_period: 3m"} {
		p := loaded(t, `
  s: {command: "sh -c 'sleep 150; : >/tmp/up; exec sleep infinity'", healthcheck: {`+keys+`}}
  user: {command: echo healthy, depends_on: {s: {condition: service_healthy}}, x-sim: {role: client}}`, nil)
		semanticstest.Sides(t, semantics.HealthTimes, "", "healthy\n", clientLinesOf(t, p))
	}
}

func TestRuleCommandsAwaitPorts(t *testing.T) {
	commands := map[string]string{"first_a": ":", "singleton_driver_a": ":"}
	p := templated(t, commands, script("s", project.Server, "sleep 5; "+listen("9999")))
	semanticstest.Sides(t, semantics.CommandsAwaitPorts, 0, 5*time.Second, func(version int) time.Duration {
		return operationOf(t, runUnder(t, version, p), "first_a").InvokedAt.Truncate(time.Second)
	})
}

func TestRulesOfAnInstalledPostgres(t *testing.T) {
	p := loaded(t, `
  db: {image: postgres, healthcheck: {test: sleep 1}}
  user: {command: "true", depends_on: {db: {condition: service_healthy}}, x-sim: {role: client}}`, nil)
	logs := map[int]string{}
	logHas := func(text string) func(int) bool {
		return func(version int) bool {
			if logs[version] == "" {
				logs[version] = logOf(runUnder(t, version, p))
			}
			return strings.Contains(logs[version], text)
		}
	}
	semanticstest.Sides(t, semantics.PostgresSocket, false, true, logHas("listening on Unix socket"))
	semanticstest.Sides(t, semantics.InstalledHealthChecks, false, true, logHas("the health check succeeds"))
}
