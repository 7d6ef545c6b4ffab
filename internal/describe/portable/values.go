package portable

import (
	"bytes"
	"encoding/json"
	"fmt"
)

// Values are texts by name, in an order that counts: an object in JSON.
type Values []Value

// Value is one of them.
type Value struct{ Name, Text string }

// Get finds a text by its name.
func (v Values) Get(name string) (string, bool) {
	for i := range v {
		if v[i].Name == name {
			return v[i].Text, true
		}
	}
	return "", false
}

// set changes a text, or adds it.
func (v Values) set(name, text string) Values {
	for i := range v {
		if v[i].Name == name {
			v[i].Text = text
			return v
		}
	}
	return append(v, Value{name, text})
}

// MarshalJSON writes an object in the order of the values.
func (v Values) MarshalJSON() ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	b.WriteByte('{')
	for i, x := range v {
		if i > 0 {
			b.WriteByte(',')
		}
		if err := e.Encode(x.Name); err != nil {
			return nil, err
		}
		b.WriteByte(':')
		if err := e.Encode(x.Text); err != nil {
			return nil, err
		}
	}
	b.WriteByte('}')
	return b.Bytes(), nil
}

// maxValues bounds the objects that are read: comparing two takes quadratic time.
const maxValues = 10_000

// UnmarshalJSON reads such an object.
func (v *Values) UnmarshalJSON(data []byte) error {
	*v = Values{}
	d := json.NewDecoder(bytes.NewReader(data))
	if begin, err := d.Token(); err != nil || begin != json.Delim('{') {
		return fmt.Errorf("want an object of texts, not %.40s", data)
	}
	for d.More() {
		if len(*v) == maxValues {
			return fmt.Errorf("an object has more than %d keys", maxValues)
		}
		name, err := d.Token()
		if err != nil {
			return err
		}
		text, err := d.Token()
		if err != nil {
			return err
		}
		s, ok := text.(string)
		if !ok {
			return fmt.Errorf("%q is not a text: %v", name, text)
		}
		*v = append(*v, Value{name.(string), s})
	}
	return nil
}
