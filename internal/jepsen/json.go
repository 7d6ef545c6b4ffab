package jepsen

import (
	"bytes"
	"encoding/json"
	"strings"
)

// JSON is a value as JSON text, without spaces and with sorted keys. It is empty if the field is missing.
type JSON string

// normal gives equal values one spelling. The text is valid.
func normal(raw json.RawMessage) JSON {
	if len(raw) == 0 {
		return ""
	}
	return Encode(withNumbers(JSON(raw).decode(), plainNumber))
}

// plainNumber spells 1.0 as 1, since JSON has one kind of number.
func plainNumber(n json.Number) any {
	if strings.Contains(string(n), ".") && !strings.ContainsAny(string(n), "eE") {
		return json.Number(strings.TrimSuffix(strings.TrimRight(string(n), "0"), "."))
	}
	return n
}

// withNumbers replaces each number within a value.
func withNumbers(v any, replace func(json.Number) any) any {
	switch v := v.(type) {
	case json.Number:
		return replace(v)
	case []any:
		for i := range v {
			v[i] = withNumbers(v[i], replace)
		}
	case map[string]any:
		for key := range v {
			v[key] = withNumbers(v[key], replace)
		}
	}
	return v
}

// Encode spells a number, a text, or a list or map of those.
func Encode(v any) JSON {
	var text bytes.Buffer
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil {
		panic(err) // these can be encoded
	}
	return JSON(bytes.TrimSpace(text.Bytes()))
}

func (j JSON) decode() (v any) {
	d := json.NewDecoder(strings.NewReader(string(j)))
	d.UseNumber()
	_ = d.Decode(&v) // a missing value is nil
	return v
}

// IsNull reports null, or a missing value.
func (j JSON) IsNull() bool { return j == "" || j == "null" }

// text is a string without its quotes, "" for null, and any other value as it is. So 1 and "1" have the same text.
func (j JSON) text() string {
	if s, ok := j.decode().(string); ok || j.IsNull() {
		return s
	}
	return string(j)
}

// name is the text of a string or a number.
func (j JSON) name() (text string, ok bool) { return nameOf(j.decode()) }

func nameOf(v any) (text string, ok bool) {
	if n, ok := v.(json.Number); ok {
		return string(n), true
	}
	text, ok = v.(string)
	return text, ok
}

// names reads a list of strings and numbers.
func (j JSON) names() ([]string, bool) {
	list, ok := j.decode().([]any)
	texts := make([]string, len(list))
	for i := 0; ok && i < len(list); i++ {
		texts[i], ok = nameOf(list[i])
	}
	return texts, ok
}

// oneOrMore reads a name, or a list of at least one.
func (j JSON) oneOrMore() ([]string, bool) {
	if text, ok := j.name(); ok {
		return []string{text}, true
	}
	texts, ok := j.names()
	return texts, ok && len(texts) > 0
}

// pair takes a list of two values apart.
func (j JSON) pair() (a, b JSON, ok bool) {
	list, _ := j.decode().([]any)
	if len(list) != 2 {
		return "", "", false
	}
	return Encode(list[0]), Encode(list[1]), true
}

// as reads a value of a type. null is none, also as an element of a list.
func as[T any](j JSON) (v T, ok bool) {
	list, _ := j.decode().([]any)
	for _, element := range list {
		if element == nil {
			return v, false
		}
	}
	return v, !j.IsNull() && json.Unmarshal([]byte(j), &v) == nil
}
