// Package exactjson turns a user's value into JSON and back, without losing any of it.
package exactjson

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"time"
)

// Encode refuses a value that would come back as another.
func Encode[V any](value V) (string, error) {
	const remedy = "export its fields, and use no interfaces, functions or omitempty"
	data, err := json.Marshal(value)
	hasTimes := err == nil && jsonTime.MatchString(string(data))
	if hasTimes {
		if value, err = withPortableTimes(value); err != nil {
			return "", err
		}
		data, err = json.Marshal(value)
	}
	var again V
	if err == nil {
		again, err = Decode[V](string(data))
	}
	if err != nil {
		return "", fmt.Errorf("%w; %s", err, remedy)
	}
	if hasTimes { // equal times can differ in their locations
		value, again = withTimes(value, time.Time.UTC), withTimes(again, time.Time.UTC)
	}
	if !reflect.DeepEqual(value, again) {
		return "", fmt.Errorf("%#v comes back as %#v; %s", value, again, remedy)
	}
	return string(data), nil
}

// Decode refuses unknown fields, so that a plan does not silently lose one that was renamed.
func Decode[V any](text string) (value V, err error) {
	d := json.NewDecoder(strings.NewReader(text))
	d.DisallowUnknownFields()
	if err = d.Decode(&value); err == nil && strings.TrimSpace(text[d.InputOffset():]) != "" {
		err = errors.New("there is text after the JSON value")
	}
	return value, err
}
