package project

import (
	"strings"
	"testing"
)

func TestCredentialsAreKnownByNameOrByForm(t *testing.T) {
	for variable, want := range map[string]string{
		"PGPASSWORD=x": "x", "db_pass=x": "x", "SECRET_KEY_BASE=x": "x", "GH_TOKEN_2=x": "x", "APIKEY=x": "x", "MYSQL_PWD=x": "x", "BASIC_AUTH=x": "x",
		"URL=postgres://app:p%40ss@db/app": "p%40ss", "CONN=Host=db;Password=abc;Port=1": "abc",
		"DBPASS=x": "x", "MASTERKEY=x": "x", "ERLANG_COOKIE=x": "x", "DB=app:x@tcp(db:3306)/app": "x", `CONFIG={"password": "x"}`: "x",
		"REPO=https://x@host/": "x", "HEADER=Bearer x": "x", "ARGS=--requirepass x --port 1": "x",
		"KEY_COUNT=3": "", "MAX_TOKENS=5": "", "MAX_BOT_TOKEN=x": "x", "BYPASS=1": "",
		"PASSED=x": "", "KEYCLOAK_HOST=x": "", "TOKENIZER=x": "", "DB_PASSWORD_FILE=x": "", "AUTH_URL=http://a:80/b@c": "", "TOKEN=": "",
	} {
		name, value, _ := strings.Cut(variable, "=")
		if got := strings.Join(credentialsIn(name, value), " "); got != want {
			t.Errorf("%s: got %q, want %q", variable, got, want)
		}
	}
}
