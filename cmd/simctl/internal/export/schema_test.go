package export_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"distsim/faults"
)

// schema is what docs/exported-run.schema.json uses of JSON Schema.
type schema struct {
	Ref        string             `json:"$ref"`
	Defs       map[string]*schema `json:"$defs"`
	OneOf      []*schema          `json:"oneOf"`
	Type       string             `json:"type"`
	Enum       []any              `json:"enum"`
	Pattern    string             `json:"pattern"`
	Minimum    *float64           `json:"minimum"`
	Items      *schema            `json:"items"`
	Required   []string           `json:"required"`
	Properties map[string]*schema `json:"properties"`
	Additional json.RawMessage    `json:"additionalProperties"` // false or a schema

	pattern *regexp.Regexp
	others  *schema // Additional, if it is a schema

	Schema, Title, Description string
}

// check says what is wrong with a value, nil if it fits.
func (s *schema) check(root *schema, v any) error {
	if s.Ref != "" {
		return root.Defs[strings.TrimPrefix(s.Ref, "#/$defs/")].check(root, v)
	}
	if s.OneOf != nil {
		fits, errs := 0, []string{}
		for _, one := range s.OneOf {
			if err := one.check(root, v); err != nil {
				errs = append(errs, err.Error())
			} else {
				fits++
			}
		}
		if fits != 1 {
			return fmt.Errorf("%d fit, want one: %s", fits, strings.Join(errs, "; "))
		}
		return nil
	}
	if s.Enum != nil && !slices.Contains(s.Enum, v) {
		return fmt.Errorf("%v is none of %v", v, s.Enum)
	}
	switch x := v.(type) {
	case string:
		if s.pattern == nil {
			s.pattern = regexp.MustCompile(s.Pattern)
		}
		return want(s.Type == "" || s.Type == "string" && s.pattern.MatchString(x), "%q is no %s %s", x, s.Type, s.Pattern)
	case float64:
		return want(s.Type == "" || s.Type == "integer" && x == math.Trunc(x) && (s.Minimum == nil || x >= *s.Minimum), "%v is no %s", x, s.Type)
	case []any:
		for _, item := range x {
			if err := s.Items.check(root, item); err != nil {
				return err
			}
		}
		return want(s.Type == "array", "want a %s, not a list", s.Type)
	case map[string]any:
		return s.object(root, x)
	}
	return fmt.Errorf("%v fits nothing", v)
}

func (s *schema) object(root *schema, v map[string]any) error {
	for _, name := range s.Required {
		if _, ok := v[name]; !ok {
			return fmt.Errorf("no %s", name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(v)) {
		field := s.Properties[name]
		if field == nil && string(s.Additional) != "false" {
			if s.others == nil {
				s.others = &schema{}
				if err := json.Unmarshal(s.Additional, s.others); err != nil {
					return err
				}
			}
			field = s.others
		}
		if field == nil {
			return fmt.Errorf("%s is not known", name)
		}
		if err := field.check(root, v[name]); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return want(s.Type == "object", "want a %s, not an object", s.Type)
}

func want(ok bool, format string, args ...any) error {
	if ok {
		return nil
	}
	return fmt.Errorf(format, args...)
}

// TestLinesFitTheirSchema checks every line of runs with crashes, lost messages and violations.
func TestLinesFitTheirSchema(t *testing.T) {
	data, err := os.ReadFile("../../../../docs/exported-run.schema.json")
	if err != nil {
		t.Fatal(err)
	}
	s := &schema{}
	if err := json.Unmarshal(data, s); err != nil {
		t.Fatal(err)
	}
	cycle := written(t, "jsonl", ofScenario(t, "mvcc-write-skew", 1))
	if !bytes.Contains(cycle, []byte(`"cycle":[{"from":"c`)) {
		t.Error("the finding of a write skew has no cycle")
	}
	for _, text := range [][]byte{cycle, written(t, "jsonl", nastyRun(t)), written(t, "jsonl", ofScenario(t, "stale-read", 1, faults.Param{Name: "ops", Value: "40"})), written(t, "jsonl", ofScenario(t, "lock", 2, faults.Param{Name: "ops", Value: "20"}))} {
		for i, line := range bytes.Split(bytes.TrimSpace(text), []byte("\n")) {
			var v any
			if err := json.Unmarshal(line, &v); err != nil {
				t.Fatal(err)
			}
			if err := s.check(s, v); err != nil {
				t.Fatalf("line %d: %v\n%.300s", i+1, err, line)
			}
		}
	}
	for _, wrong := range []string{`{}`, `{"seq":0,"at":0,"kind":"boot"}`, `{"seq":1,"at":0,"kind":"bot"}`, `{"seq":1,"at":0,"kind":"boot","new":1}`, `{"seq":1,"at":0,"kind":"boot","view":{"a":1}}`} {
		var v any
		if err := json.Unmarshal([]byte(wrong), &v); err != nil || s.check(s, v) == nil {
			t.Errorf("the schema accepts %s", wrong)
		}
	}
}
