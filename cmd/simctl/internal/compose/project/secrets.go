package project

import (
	"maps"
	"slices"
	"strings"

	"distsim/internal/guests/container"
)

// shortestUnused is of the values in .env that the files do not use, in which two machines may differ.
const shortestUnused = 8

// A variable is a name with one of its values.
type variable struct{ name, value string }

// isPublic reports whether plans and reports may have the value of a variable. They have the project's name and profiles anyway.
func (r *reader) isPublic(name string) bool {
	return slices.Contains(r.public, name) || name == projectVariable || name == "COMPOSE_PROFILES"
}

// findSecrets sets p.Secrets and the masks, after p.Variables.
func (r *reader) findSecrets(p *Project) {
	p.Masked = r.masks(p.Variables)
	for _, name := range slices.Sorted(maps.Keys(p.Variables)) {
		if p.Variables[name] != "" && !r.isPublic(name) {
			p.Secrets = append(p.Secrets, name)
		}
	}
	for i, note := range p.Notes {
		p.Notes[i] = p.Masked.MaskString(note)
	}
}

// masks covers the declared secrets, and what is not public among some variables and those of all files.
func (r *reader) masks(used map[string]string) container.Secrets {
	var m container.Masker
	for file := range r.parsed {
		text, _ := r.text(file) // it has been parsed
		m.Public += strings.ToLower(string(text)) + "\n"
	}
	for _, v := range sortedVariables(r.secrets) {
		m.Add(v.name, v.value)
	}
	private := slices.Concat(sortedVariables(used), r.inFiles)
	for _, v := range r.inDotEnv { // a program can read that file itself
		if len(v.value) >= shortestUnused {
			private = append(private, v)
		}
	}
	for _, v := range private {
		if !r.isPublic(v.name) {
			m.Add(v.name, v.value)
		}
	}
	return m.Secrets()
}

func sortedVariables(values map[string]string) (all []variable) {
	for _, name := range slices.Sorted(maps.Keys(values)) {
		all = append(all, variable{name, values[name]})
	}
	return all
}

// Environment returns the user's own variables for a request: those of this process, and then those of .env.
func Environment(request Request) (func(name string) (value string, isSet bool), error) {
	request.Variables = map[string]string{}
	r, err := open(request)
	if err != nil {
		return nil, printableError{err}
	}
	return r.own, nil
}
