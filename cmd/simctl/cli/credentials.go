//go:build !js

package cli

import (
	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
)

// isCredential reports whether the value of a variable is a credential, or contains one.
func isCredential(name, value string) bool {
	const shortest = 4
	if embedded.MatchString(value) {
		return true
	}
	if entry := name + "=" + value; len(value) < shortest || plainSetting.MatchString(entry) || namesData.MatchString(entry) {
		return false
	}
	return guests.NamesCredential(name) || joinedName.MatchString(name)
}

var (
	// embedded finds a credential in a URL, a connection string, JSON, a header, a flag or a PEM file.
	embedded = lazyregexp.New(`(?i)://[^/:@\s]*:\S+@|https?://[^/:@\s]+@|:[^\s/]+@(tcp|unix)\(|` +
		`(password|passwd|pwd|secret|token|(api|access|account)[_-]?key)["']?\s*[=:]\s*\S|[?&]sig=|` +
		`(\bBearer|--password|--requirepass)\s+\S|\bBasic\s+[\w+/]{12}|PRIVATE KEY-----`)

	// joinedName matches a name such as DBPASS, whose words nothing separates. BYPASS is none.
	joinedName = lazyregexp.New(`(?i)(db|pg|sql|ssh|root|admin|user|redis|smtp|mail|ftp|ldap|key|store|require)(pass|pwd?)([^a-z]|$)|passw(or)?d|secret`)

	// plainSetting matches a NAME=VALUE that is only about credentials.
	plainSetting = lazyregexp.New(`(?i)^[^=]*[_.-](file|path|dir|name|prefix|type|mode|method|scheme|provider|backend|algorithm|` +
		`ttl|timeout|expiry|lifetime|interval|length|enabled|count|limit|rate|size)=|` +
		`^m(ax|in)_\w+=\d+$|^[^=]*=(true|false|none|(en|dis)abled|required|optional|(\d+(\.\d+)?(ns|us|ms|s|m|h))+)$`)

	// namesData matches a NAME=VALUE whose value is the name of a header or of a key of data, and so is a word.
	namesData = lazyregexp.New(`(?i)^([^=]*[_.-])?(header|(sort|partition|shard|routing|cache|foreign|group|order|index|range|row|lock)_keys?)=[a-z_.,-]{1,31}\d{0,2}$`)
)
