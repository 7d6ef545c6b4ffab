package project

import (
	"maps"
	"slices"
	"strings"

	"distsim/internal/guests/container"
	"distsim/internal/lazyregexp"
)

// This file says what runs mask without the rule PrivateValues. The trace hashes of stored plans depend on it, so it
// must not change. It has no say in what a plan stores, or in a new run.

var (
	credentialName = lazyregexp.New(`(?i)(PASSWORD|PASSWD|PASSPHRASE|SECRET|TOKEN|CREDENTIAL|(API|APP|ACCESS|AUTH|MASTER|PRIVATE|SECRET)KEY|(DB|PG|SSH|ROOT|ADMIN|REQUIRE)PASS)S?([^A-Z]|$)` +
		`|(^|[^A-Z])(KEYS?|PASS|PWD?|PAT|SALT|DSN)([^A-Z]|$)|(^|[^A-Z])(AUTH|AUTHORIZATION|COOKIE)$`)

	// settingName is that of a variable which is only about a credential.
	settingName = lazyregexp.New(`(?i)[^A-Z](FILE|PATH|DIR|NAME|PREFIX|TYPE|TTL|TIMEOUT|LENGTH|ENABLED|COUNT|RATE|SIZE)$`)

	// numericLimit is a variable such as MAX_TOKENS=5.
	numericLimit = lazyregexp.New(`(?i)^M(AX|IN)_\w+=\d{1,9}$`)

	// embedded finds the password in a URL, a connection string, JSON, a header or a flag.
	embedded = lazyregexp.New(`://[^/:@\s]*:([^/\s]+)@|(?i:password|pwd|secret|token|api[_-]?key)(?:\s*=|"\s*:)\s*["']?([^\s;&"']+)` +
		`|:([^\s/]+)@(?:tcp|unix)\(|https?://([^/:@\s]+)@|(?:Bearer|--password|--requirepass)\s+(\S+)`)

	// keyAndValue finds the settings in a file of variables, of YAML or of JSON.
	keyAndValue = lazyregexp.New(`([\w.-]+)"?[ \t]*[=:][ \t]*(?:"([^"\n]*)"|'([^'\n]*)'|([^\s,{}]+))`)
)

// credentialsIn returns the value of a variable whose name marks it as a credential, and the passwords within any value.
func credentialsIn(name, value string) (found []string) {
	if value != "" && credentialName.MatchString(name) && !settingName.MatchString(name) && !numericLimit.MatchString(name+"="+value) {
		found = append(found, value)
	}
	for _, m := range embedded.FindAllStringSubmatch(value, mostSecretLines) {
		found = append(found, strings.Join(m[1:], ""))
	}
	return found
}

// earlierMasks needs p.Variables.
func (r *reader) earlierMasks(p *Project) container.Secrets {
	m := r.newMasker()
	m.isEarlier = true
	for _, name := range slices.Sorted(maps.Keys(r.secrets)) {
		m.add(name, r.secrets[name])
		m.add(name, credentialsIn("", r.secrets[name])...)
		for _, setting := range keyAndValue.FindAllStringSubmatch(r.secrets[name], mostSecretLines) {
			m.add(name, credentialsIn(setting[1], strings.Join(setting[2:], ""))...)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(p.Variables)) {
		m.add(name, r.secretsOf(name, p.Variables[name])...)
	}
	for _, s := range p.Services {
		for _, variable := range s.Env {
			name, value, _ := strings.Cut(variable, "=")
			m.add(name, credentialsIn(name, value)...)
		}
	}
	return m.sorted()
}

// secretsOf is credentialsIn for a variable that may be the source of a declared secret.
func (r *reader) secretsOf(name, value string) []string {
	for _, secret := range r.top.Secrets {
		if secret.Environment == name && value != "" {
			return []string{value}
		}
	}
	return credentialsIn(name, value)
}

// wasOrdinary is isOrdinary for those runs.
func (m *masker) wasOrdinary(text string) bool {
	isNumber := strings.Trim(text, "0123456789") == ""
	return len(text) < shortest || isNumber && len(text) < shortestNumber || strings.Contains(m.public, strings.ToLower(text))
}
