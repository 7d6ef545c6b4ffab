package traffic

import (
	"strings"

	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
)

// hidden stands for a password.
const hidden = "…"

var (
	userInfo       = lazyregexp.New(`://[^/?#\s"]*@`)
	queryPassword  = lazyregexp.New(`(?i)([?&;](?:\w*password|passwd|pwd|(?:client_)?secret|api[_-]?key|(?:access|refresh|auth)_token)=)[^&#\s"]+`)
	parameter      = lazyregexp.New(`[?&;][\w.-]+=[^&#\s"]+`)
	optionPassword = lazyregexp.New(`(?is)(password\s*=\s*)(?:''(?:\\''|\\.|[^'])*(?:''|$)|\\?'(?:\\.|[^'])*'|(?:\\.|''|[^\s'])+)`)
	quotation      = lazyregexp.New(`(?s) ".*"`)
)

// hideInURL hides the credentials of the URLs in a text.
func hideInURL(text string) string {
	text = userInfo.ReplaceAllString(text, "://"+hidden+"@")
	text = queryPassword.ReplaceAllString(text, "$1"+hidden)
	return parameter.ReplaceAllStringFunc(text, func(setting string) string {
		name, value, _ := strings.Cut(setting[1:], "=")
		if len(value) < shortestToken || !guests.NamesCredential(name) || name == "key" && len(value) < shortestKey {
			return setting
		}
		return strings.TrimSuffix(setting, value) + hidden
	})
}

// Shorter values are shown, since they are more likely the data of a test.
const (
	shortestPassword = 4  // under a name that says so
	shortestToken    = 8  // under any name
	shortestKey      = 20 // under the name key, which stores use too
)

// harmlessHeader matches the names of headers that explain a request or a response, and have no credentials.
var harmlessHeader = lazyregexp.New(`(?i)idempot|fenc|-id$|^(if|content|access-control|x-forwarded)-|` +
	`^(allow|etag|expires|grpc-encoding|location|origin|range|referer|retry-after|soapaction|traceparent|upgrade|via|x-amz-target|x-real-ip)$`)

// hideInHeader hides the value of a header unless that is known to be harmless, since any name may carry a credential.
func hideInHeader(name, value string) string {
	switch {
	case guests.NamesCredential(name) && len(value) >= shortestPassword:
		return hidden
	case len(value) < shortestToken, harmlessHeader.MatchString(name):
		return hideInURL(value)
	}
	return hidden
}

// mayHavePassword spares most texts for PostgreSQL the search.
func mayHavePassword(text string) bool {
	return strings.Contains(text, "://") || strings.Contains(strings.ToLower(text), "password")
}

// hideInConnectionString hides the password of one for PostgreSQL, which may be within a string of SQL.
func hideInConnectionString(text string) string {
	if !mayHavePassword(text) {
		return text
	}
	text = userInfo.ReplaceAllString(text, "://"+hidden+"@")
	return optionPassword.ReplaceAllString(text, "$1"+hidden)
}

// hideQuotations hides all that an error quotes of a statement.
func hideQuotations(text string) string { return quotation.ReplaceAllString(text, " "+hidden) }
