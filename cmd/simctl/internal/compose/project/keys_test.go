package project

import (
	"encoding/json"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/schema"
)

// walkSchema calls visit with the path of each key, and goes below those for which it returns true.
func walkSchema(root, node model, at []string, visit func(path []string) bool) {
	if ref, ok := node["$ref"].(string); ok {
		walkSchema(root, root["$defs"].(model)[path.Base(ref)].(model), at, visit)
	}
	for _, combination := range []string{"oneOf", "anyOf", "allOf"} {
		parts, _ := node[combination].([]any)
		for _, part := range parts {
			walkSchema(root, part.(model), at, visit)
		}
	}
	if item, ok := node["items"].(model); ok {
		walkSchema(root, item, append(slices.Clone(at), "[]"), visit)
	}
	patterns, _ := node["patternProperties"].(model)
	for _, value := range patterns {
		walkSchema(root, value.(model), append(slices.Clone(at), "*"), visit)
	}
	properties, _ := node["properties"].(model)
	for key, value := range properties {
		if below := append(slices.Clone(at), key); visit(below) {
			walkSchema(root, value.(model), below, visit)
		}
	}
}

func TestRulesHaveExactlyTheKeysOfTheSchema(t *testing.T) {
	var root model
	must(t, json.Unmarshal([]byte(schema.Schema), &root))
	seen := map[string]bool{}
	walkSchema(root, root, nil, func(path []string) bool {
		found, _ := ruleFor(path)
		if found.treatment == "" {
			t.Errorf("no rule has %s", strings.Join(path, "."))
		}
		seen[strings.Join(path, ".")] = true
		return found.treatment == honoured && path[len(path)-1] != "external"
	})
	for _, r := range rules {
		for key := range strings.FieldsSeq(r.keys) {
			if name := strings.TrimPrefix(r.under+"."+key, "."); !seen[name] && !strings.Contains(name, "x-sim") {
				t.Errorf("the schema has no %s", name)
			}
		}
	}
}

func TestManualGivesEachKeyOfAServiceItsTreatment(t *testing.T) {
	page, err := os.ReadFile("../../../../../docs/programs/compose-reference.md")
	must(t, err)
	for _, r := range rules {
		if r.under != "services.*" {
			continue
		}
		_, text, _ := strings.Cut(string(page), "\n| "+string(r.treatment)+" |")
		row, _, _ := strings.Cut(text, "\n")
		for key := range strings.FieldsSeq(r.keys) {
			if !strings.Contains(row, "`"+key+"`") {
				t.Errorf("the row %q lacks %s", r.treatment, key)
			}
		}
	}
}
