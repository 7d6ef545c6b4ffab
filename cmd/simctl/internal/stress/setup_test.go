//go:build linux && amd64

package stress

import (
	"errors"
	"strings"
	"testing"
	"time"

	"distsim/internal/dev/sweep"
	"distsim/internal/guests/suite"
)

func outputWith(t *testing.T, flags ServerFlags, test string) string {
	t.Helper()
	p := services(t, Options{Timeout: time.Minute}, nil)
	p.Servers = must(PrepareServers(flags))(t)
	return strings.Join(replayed(t, p, test, 1).Output, "\n")
}

func TestSweepPostgresHasALocale(t *testing.T) {
	sweep.Only(t)
	for locale, want := range map[string]string{
		"":  `sorted: Fig öl pear Zoo\n.*ignores case: t`,
		"C": `sorted: Fig Zoo pear öl\n.*ignores case: f`,
	} {
		flags := ServerFlags{With: []string{"postgres"}, Locale: locale}
		wantMatch(t, "with the locale "+locale, outputWith(t, flags, "TestCollation"), want)
	}
}

func TestLocaleDependsOnTheInstallation(t *testing.T) {
	for _, c := range []struct{ name, accepted, want string }{
		{"", "locale", `--icu-locale=en-US\|$`},
		{"sv_SE.utf8", "locale", `--icu-locale=sv-SE\|$`},
		{"", "--locale=en_US.UTF-8", `^--locale=en_US.UTF-8\|$`},
		{"", "--no-locale", `^\|--with postgres: add --locale C`},
		{"C", "--no-locale", `^--no-locale\|$`},
		{"sv-SE", "--no-locale", `\|--locale sv-SE: the installed PostgreSQL lacks it`},
		{"", "nothing", `\|--with postgres: refused$`},
		{"en; ls", "locale", `want a name such as`},
	} {
		options, err := chooseLocale(c.name, func(setup suite.Postgres) error {
			if !strings.Contains(setup.Locale, c.accepted) {
				return errors.New("refused")
			}
			return nil
		})
		got := options + "|"
		if err != nil {
			got += err.Error()
		}
		wantMatch(t, "--locale "+c.name+" where initdb accepts "+c.accepted, got, c.want)
	}
}

// The test reaches both servers by their host names, on the ports of the URLs.
func TestSweepPasswordOfAURLIsChecked(t *testing.T) {
	sweep.Only(t)
	for user, want := range map[string]string{
		"app:it's%20%7Bn%7D%5C": `postgres: true.*postgres: false.*redis: true.*redis: false.*PASS`,
		"app":                   `postgres: true.*postgres: true.*redis: true.*redis: true.*PASS`,
	} {
		with := []string{"postgres://" + user + "@localhost:5433/shop", "redis://" + user + "@localhost:6380"}
		wantMatch(t, "the logins of "+user, outputWith(t, ServerFlags{With: with}, "TestLogins"), want)
	}
}

func TestUserWithTwoPasswordsIsNotChecked(t *testing.T) {
	endpoints := must(parseEndpoints([]string{"postgres://app:a@localhost/x", "postgres://app:b@localhost/y", "postgres://admin:c@localhost"}))(t)
	if got := accessRules(endpoints); strings.Contains(got, "app") || !strings.Contains(got, "admin") {
		t.Errorf("got the rules\n%swant one for admin, and none for app", got)
	}
}

func TestSweepOtherPortOfAServerIsAMiss(t *testing.T) {
	sweep.Only(t)
	got := outputWith(t, ServerFlags{With: []string{"redis://localhost:6380"}}, "TestDialsOtherPortOfServer")
	wantMatch(t, "the output", got, `nothing simulated listens at tcp [\d.]+:6390.*connection refused`)
}

func TestSweepFailureOnEverySeedWithAServerIsInconclusive(t *testing.T) {
	sweep.Only(t)
	p := withRedis(t)
	result, reason, err := p.diagnose(t.Context(), []*group{{example: replayed(t, p, "TestExpectsAKey", 1)}})
	if err != nil || result != Inconclusive || !strings.Contains(reason, notRunNatively) {
		t.Errorf("got %s (%s) and the error %v, want %s", result, reason, err, Inconclusive)
	}
}

func TestSweepComputingInAServerIsInconclusive(t *testing.T) {
	sweep.Only(t)
	p := services(t, Options{Timeout: time.Minute}, []string{"postgres"})
	result, reason := checkedFailure(t, p, "TestSlowQueryIsCancelled").result()
	wantMatch(t, "the result", result+": "+reason, `^inconclusive: .*computing in postgres takes no virtual time`)
}
