//go:build !js

package cli

import (
	"strings"
	"testing"
)

func TestCredentialsAreToldFromSettings(t *testing.T) {
	credentials := []string{
		"DATABASE_URL=postgres://app:hunter2secret@db", "CACHE=redis://:hunter2@cache", "REMOTE=https://hunter2@example.com/a.git",
		"DB=app:hunter2@tcp(db)/shop", "DB=host=db password=hunter2", `CONFIG={"token": "hunter2"}`, "HEADER=Bearer hunter2",
		"AUTH_HEADER=Bearer hunter2", "FLAGS=--requirepass hunter2", "DBPASS=hunter2", "MYSQL_PW=hunter2", "PGPASSWORD=hunter2",
		"API_TOKEN=hunter2", "API_KEY=changeme", "SECRET_KEY_BASE=hunter2", "PIN=4711",
		"AUTH_HEADER=Token 9f8e7d6c", "COOKIE_HEADER=sid=9f8e7d6c", "PAGERDUTY_ROUTING_KEY=9f8e7d6c5b4a",
	}
	settings := []string{
		"SORT_KEY=created_at", "SESSION_TIMEOUT=1500ms", "AUTH_MODE=disabled", "AUTH=disabled", "SESSION_IDLE=1m30s", "MAX_TOKENS=100000",
		"TOKEN_FILE=/run/token", "DATABASE_URL=postgres://app@db:5432/shop", "BYPASS=caches", "KIND=on-disk", "API_TOKEN=",
		"AUTH_HEADER=X-Api-Key", "auth.header=X-Api-Key", "ROUTING_KEY=orders.created", "SORT_KEY=col2",
	}
	for want, entries := range map[bool][]string{true: credentials, false: settings} {
		for _, entry := range entries {
			if name, value, _ := strings.Cut(entry, "="); isCredential(name, value) != want {
				t.Errorf("%s is a credential: got %t, want %t", entry, !want, want)
			}
		}
	}
}
