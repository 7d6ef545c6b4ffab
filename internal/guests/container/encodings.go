package container

import (
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"html"
	"slices"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// encodings lists the forms that common libraries give a text, each once.
func encodings(text string) []string {
	inHex := hex.EncodeToString([]byte(text))
	forms := slices.Concat(percentForms(text), jsonForms(text), htmlForms(text), base64Forms(text), []string{inHex, strings.ToUpper(inHex)})
	slices.Sort(forms)
	return slices.Compact(forms)
}

// percentForms differ in the punctuation that they keep, in the case of their digits, and in their spaces.
func percentForms(text string) (forms []string) {
	for _, kept := range []string{
		"~",                 // RFC 3986, and curl
		"",                  // PHP's urlencode
		"*",                 // HTML forms, and Java
		"~/",                // Python's quote
		"~!*'()",            // encodeURIComponent
		"~!*'();/?:@&=+$,#", // encodeURI
		"~$&+=:@",           // a segment of a path in Go
		"~$&+,;=",           // a URL's password in Go
		"~!$%&'()*+,",       // the same in JavaScript
		"~ +",               // the same in SQLAlchemy
	} {
		for _, format := range []string{"%%%02X", "%%%02x"} {
			form := percentEncoded(text, kept, format)
			forms = append(forms, form, strings.ReplaceAll(form, "%20", "+"))
		}
	}
	return forms
}

func percentEncoded(text, kept, format string) string {
	kept += "-._0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
	var form []byte
	for _, b := range []byte(text) {
		if strings.IndexByte(kept, b) >= 0 {
			form = append(form, b)
		} else {
			form = fmt.Appendf(form, format, b)
		}
	}
	return string(form)
}

// inJSON has only the escapes that JSON needs, and no quotes.
func inJSON(text string) string {
	var encoded strings.Builder
	encoder := json.NewEncoder(&encoded)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(text) // any string can be encoded
	return strings.TrimSuffix(encoded.String()[1:], "\"\n")
}

// jsonForms differ in the characters that they escape without need.
func jsonForms(text string) []string {
	plain := inJSON(text)
	ascii := escaped(plain, isWide, `\u%04x`)
	forms := []string{plain, ascii, strings.ReplaceAll(ascii, "/", `\/`)} // JavaScript, Python and PHP
	for _, markup := range []string{"<>&", "<>&='"} {                     // Go and Gson
		forms = append(forms, escaped(plain, among(markup), `\u%04x`))
	}
	dotNet := escaped(escaped(plain, isWide, `\u%04X`), among("<>&'+`"), `\u%04X`)
	return append(forms, strings.ReplaceAll(dotNet, `\"`, `\u0022`))
}

// escaped formats some of the UTF-16 code units of a text as numbers.
func escaped(text string, needsEscape func(rune) bool, format string) string {
	var form []byte
	for _, r := range text {
		if !needsEscape(r) {
			form = utf8.AppendRune(form, r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			form = fmt.Appendf(form, format, unit)
		}
	}
	return string(form)
}

func isWide(r rune) bool { return r >= utf8.RuneSelf }

func among(characters string) func(rune) bool {
	return func(r rune) bool { return strings.ContainsRune(characters, r) }
}

// htmlForms differ in their quotes. Go's templates also escape a plus sign.
func htmlForms(text string) []string {
	plain := html.EscapeString(text)
	forms := []string{plain, strings.ReplaceAll(plain, "+", "&#43;")}
	for _, apostrophe := range []string{"'", "&#39;", "&#039;", "&#x27;", "&apos;"} {
		forms = append(forms, strings.NewReplacer("&#34;", "&quot;", "&#39;", apostrophe).Replace(plain))
	}
	return forms
}

// base64Forms find a text at any offset of a longer one, such as the password of HTTP's basic authentication. They lack
// the characters at their ends that also depend on its neighbours.
func base64Forms(text string) (forms []string) {
	const byteBits, characterBits = 8, 6
	for offset := range 3 {
		shifted := append(make([]byte, offset), text...)
		from := (offset*byteBits + characterBits - 1) / characterBits
		to := len(shifted) * byteBits / characterBits
		forms = append(forms, base64.StdEncoding.EncodeToString(shifted)[from:to], base64.URLEncoding.EncodeToString(shifted)[from:to])
	}
	return forms
}
