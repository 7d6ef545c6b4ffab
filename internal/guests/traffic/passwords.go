package traffic

import (
	"strings"

	"distsim/internal/lazyregexp"
)

// hidden stands for a password.
const hidden = "…"

var (
	userInfo       = lazyregexp.New(`://[^/?#\s"]*@`)
	queryPassword  = lazyregexp.New(`(?i)([?&;](?:\w*password|passwd|pwd|(?:client_)?secret|api[_-]?key|(?:access|refresh|auth)_token)=)[^&#\s"]+`)
	optionPassword = lazyregexp.New(`(?is)(password\s*=\s*)(?:''(?:\\''|\\.|[^'])*(?:''|$)|\\?'(?:\\.|[^'])*'|(?:\\.|''|[^\s'])+)`)
	quotation      = lazyregexp.New(`(?s) ".*"`)
)

// hideInURL hides the credentials of the URLs in a text.
func hideInURL(text string) string {
	text = userInfo.ReplaceAllString(text, "://"+hidden+"@")
	return queryPassword.ReplaceAllString(text, "$1"+hidden)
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
