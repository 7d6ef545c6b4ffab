package maelstrom

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"

	"distsim/internal/guests/container"
	"distsim/internal/lazyregexp"
	"distsim/sim"
)

// object is a JSON object to be sent.
type object = map[string]any

// fields is a JSON object that was received. Unlike in a struct, the case of its keys matters.
type fields map[string]json.RawMessage

// split finds the members of an object, which stay slices of data. The result is nil for any other value.
// It is about twice as fast as json.Unmarshal, and runs for every message.
func split(data []byte) (f fields, err error) {
	d := decoders.Get().(*jsontext.Decoder)
	defer decoders.Put(d)
	d.Reset(bytes.NewBuffer(data), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	next := func() (value []byte) {
		if err == nil {
			value, err = d.ReadValue()
		}
		return data[int(d.InputOffset())-len(value) : d.InputOffset()]
	}
	if d.PeekKind() != '{' {
		next()
	} else {
		f = fields{}
		for _, err = d.ReadToken(); err == nil && d.PeekKind() != '}'; {
			key := unquote(next())
			f[key] = next()
		}
		if err == nil {
			_, err = d.ReadToken()
		}
	}
	if err == nil && len(bytes.Trim(data[d.InputOffset():], " \t\r\n")) > 0 {
		err = errors.New("text follows the value")
	}
	return f, err
}

var decoders = sync.Pool{New: func() any { return new(jsontext.Decoder) }}

// text is the value of a key if that is a string.
func (f fields) text(key string) string { return unquote(f[key]) }

func unquote(raw []byte) string {
	if len(raw) >= 2 && raw[0] == '"' && !bytes.ContainsRune(raw, '\\') {
		return string(raw[1 : len(raw)-1])
	}
	var s string
	_ = json.Unmarshal(raw, &s) // "" for any other value
	return s
}

func (f fields) integer(key string) (int64, bool) {
	n, err := strconv.ParseInt(string(f[key]), 10, 64)
	return n, err == nil
}

// isInteger reports whether a JSON value is a number of any size without a fraction or an exponent.
func isInteger(raw json.RawMessage) bool {
	return len(raw) > 0 && len(bytes.Trim(raw, "-0123456789")) == 0
}

// unknownKey returns the first key, by the alphabet, that is not among some.
func (f fields) unknownKey(known ...string) (first string, found bool) {
	for key := range f {
		if !slices.Contains(known, key) && (!found || key < first) {
			first, found = key, true
		}
	}
	return first, found
}

// canonical spells a JSON value so that equal values are equal texts. Numbers keep all their digits.
func canonical(raw json.RawMessage) string {
	if len(raw) == 0 {
		return "null"
	}
	if !bytes.ContainsAny(raw, `[{\`) {
		return string(raw)
	}
	var v any
	d := json.NewDecoder(bytes.NewReader(raw))
	d.UseNumber()
	_ = d.Decode(&v) // it is a part of a valid line
	return string(encode(v))
}

// encode is json.Marshal without escapes for HTML, for values that cannot fail.
func encode(v any) []byte {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil {
		panic(err)
	}
	return bytes.TrimSuffix(b.Bytes(), []byte("\n"))
}

// message travels through the simulator. Faults and traces know it by the type of its body.
type message struct {
	id        int64
	src, dest string
	kind      string
	body      json.RawMessage
	remark    string // for people only
	response  bool   // it has in_reply_to
	depth     int    // the length of the chain of messages that have caused it, each at once; 0: a client or a timer has

	secrets container.Secrets // that its summary and its type name hide
}

// TypeName implements sim.Named.
func (m *message) TypeName() string {
	odd := func(r rune) bool { return r != '_' && r != '-' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	if m.kind == "" || len(m.kind) > 40 || strings.ContainsFunc(m.kind, odd) || revealsSecret(m.kind, m.secrets) {
		return "message"
	}
	return m.kind
}

// revealsSecret reports whether the type of a message has a secret. Maelstrom's own types are public, whatever a variable holds.
func revealsSecret(kind string, secrets container.Secrets) bool {
	if len(secrets) == 0 || secrets.MaskString(kind) == kind {
		return false
	}
	public := slices.Concat(append(slices.Collect(maps.Values(requestTypes)), []string{"init", "topology", "ts", "error"})...)
	return !slices.Contains(public, strings.TrimSuffix(kind, "_ok"))
}

// Summary implements sim.Summarizer.
func (m *message) Summary() string {
	var parts []string
	body := m.fields()
	for _, key := range slices.Sorted(maps.Keys(body)) {
		if key != "msg_id" && key != "in_reply_to" && (key != "type" || m.kind != m.TypeName()) {
			parts = append(parts, m.quote(key)+"="+m.quote(string(body[key])))
		}
	}
	return strings.TrimSpace(strings.Join(append(parts, m.remark), " "))
}

// quote masks a text of the message before it shortens it, or the beginning of a secret would remain.
func (m *message) quote(text string) string { return brief(m.secrets.MaskString(text)) }

func (m *message) fields() fields {
	body, _ := split(m.body) // parseLine has checked it
	return body
}

// workloadWords are those of correct responses that are long enough to be masked.
const workloadWords = "Please append messages offsets msg_id in_reply_to"

// literal finds the strings and the numbers of valid JSON.
var literal = lazyregexp.New(`"(?:\\.|[^"\\])*"|[-\d][\d.eE+-]*`)

// maskTexts hides the secrets in a response to a client, at any depth, since histories quote it. Only programs need
// the real values. Checkers compare the texts, so each secret gets a number, and different texts stay different.
func (m *message) maskTexts(secrets container.Secrets) {
	if secrets.Blank(m.body) == nil {
		return
	}
	var numbered container.Secrets
	for i, s := range secrets {
		if !s.IsWord && !strings.Contains(workloadWords, string(s.Value)) {
			numbered = append(numbered, container.Secret{Name: fmt.Sprint(s.Name, "#", i+1), Value: s.Value})
		}
	}
	body := fields{}
	for key, value := range m.fields() {
		if key != "type" || m.kind == "" {
			value = maskLiterals(value, numbered, key == "id")
		} else if revealsSecret(m.kind, secrets) {
			value = encode(secrets.MaskString(m.kind))
		}
		body[numbered.MaskString(key)] = value
	}
	m.body = encode(body)
}

// maskLiterals masks the strings of a JSON value. If that may have any type, a number with a secret becomes a string.
func maskLiterals(value []byte, secrets container.Secrets, anyType bool) []byte {
	return []byte(literal.ReplaceAllStringFunc(string(value), func(raw string) string {
		text := raw
		if raw[0] == '"' {
			text = unquote([]byte(raw))
		} else if !anyType {
			return raw
		}
		if masked := secrets.MaskString(text); masked != text {
			return string(encode(masked))
		}
		return raw
	}))
}

// line is the message as a program reads it.
func (m *message) line() []byte {
	return fmt.Appendf(nil, `{"id":%d,"src":"%s","dest":"%s","body":%s}`+"\n", m.id, m.src, m.dest, m.body)
}

// parseLine reads a line of a program's output. Its error completes "a line that …".
func parseLine(line []byte, secrets container.Secrets) (*message, error) {
	envelope, err := split(line)
	if err != nil {
		return nil, errors.New("is not JSON (logs belong on standard error)")
	}
	m := &message{src: envelope.text("src"), dest: envelope.text("dest"), body: bytes.Clone(envelope["body"]), secrets: secrets}
	if m.body == nil || string(m.body) == "null" { // Maelstrom reads both as an empty body
		m.body = []byte("{}")
	}
	body := m.fields()
	if m.src == "" || m.dest == "" || body == nil {
		return nil, errors.New(`is not a message with src, dest and body`)
	}
	if key, ok := envelope.unknownKey("src", "dest", "body", "id"); ok {
		return nil, fmt.Errorf("has the key %q; want only src, dest, body and id", m.quote(key))
	}
	if id := envelope["id"]; id != nil && !isInteger(id) {
		return nil, fmt.Errorf(`has %s as its "id"; want an integer, or no such key`, m.quote(string(id)))
	}
	m.kind, m.response = body.text("type"), body["in_reply_to"] != nil
	return m, nil
}

// send numbers a message and sends it.
func (c *cluster) send(env *sim.Env, to sim.NodeID, m *message) {
	c.messages++
	m.secrets = c.secrets // for those of the simulator
	if m.id = c.messages; (to.IsServer() || isService(to)) && (env.ID().IsServer() || isService(env.ID())) {
		c.betweenNodes++
	}
	env.Send(to, m)
}

// compose makes a message of the simulator's own.
func compose(src, dest string, body object) *message {
	return &message{src: src, dest: dest, kind: body["type"].(string), body: encode(body)}
}

// brief shortens a program's text for a sentence.
func brief(text string) string {
	const most = 100
	if len(text) > most {
		text = strings.ToValidUTF8(text[:most], "") + "…"
	}
	if strings.ContainsFunc(text, unicode.IsControl) {
		return strconv.Quote(text)
	}
	return text
}
