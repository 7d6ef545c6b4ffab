package scenarios

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"distsim/faults"
	"distsim/internal/run"
)

// Protocol selects a built-in scenario for a go test. Assign it to simtest.Config.System. Each seed chooses its own
// parameters and faults. Every property must hold, even one that the scenario itself expects to fail.
type Protocol struct {
	Name   string  // the scenario, such as raft, twopc or lock; simctl list shows all names
	Params Choices // the values to try; a parameter that is not listed has its default

	// Faults lists the kinds of faults to inject, which the scenario must tolerate. Nil means all kinds that it
	// tolerates, and its scripted faults if it has any.
	Faults []faults.Kind

	// Bug names a deliberate bug to enable. It must be one of the scenario's own weakenings, which simctl list NAME shows.
	// Empty means no bug.
	Bug string
}

// Choices maps the name of a parameter to the values from which each seed chooses one. The values are numbers,
// durations, booleans or strings.
type Choices map[string][]any

var catalog = sync.OnceValue(All)

// scenario is a copy of the built-in one that follows the fields.
func (p Protocol) scenario() (*Scenario, error) {
	found, ok := Find(catalog(), p.Name)
	if !ok || found.Declare == nil || found.Cases != nil {
		return nil, fmt.Errorf("Protocol.Name: there is no scenario %q that runs seeds; want raft, twopc, lock, or another of 'simctl list'", p.Name)
	}
	s := *found
	s.Params = slices.Clone(s.Params)
	for i := range s.Params {
		s.Params[i].Draw = p.Params.texts(s.Params[i].Name)
	}
	if p.Faults != nil {
		s.Script = nil
	}
	s.Declare = func(v Values) Declaration { return p.declared(found.Declare(v)) }
	return &s, nil
}

func (c Choices) texts(name string) (all []string) {
	for _, value := range c[name] {
		all = append(all, fmt.Sprint(value))
	}
	return all
}

// declared generates faults as a hunt does, and expects no violation.
func (p Protocol) declared(d Declaration) Declaration {
	d.Properties = slices.Clone(d.Properties)
	for i := range d.Properties {
		d.Properties[i].Promise = Holds
	}
	d.Model.Thorough, d.Model.Scenes = true, true
	if p.Faults == nil {
		return d
	}
	unwanted := func(k faults.Kind) bool { return !slices.Contains(p.Faults, k) }
	for _, kinds := range []*[]faults.Kind{&d.Model.Kinds, &d.Model.ThoroughKinds, &d.Model.ClientKinds} {
		*kinds = slices.DeleteFunc(slices.Clone(*kinds), unwanted)
	}
	if len(d.Model.ClientKinds) == 0 {
		d.Model.Holders, d.Model.ClientMoments = false, nil
	}
	needsOther := func(x run.Demand) bool {
		return x.During != "" && unwanted(x.During) || x.Strikes != "" && unwanted(x.Strikes)
	}
	d.Demand, d.Outages = slices.DeleteFunc(slices.Clone(d.Demand), needsOther), nil
	return d
}

// check tries each value, and names what the scenario lacks.
func (p Protocol) check(s Scenario, given []faults.Param) error {
	s.Validate = nil // a seed draws again if values do not go together
	for _, x := range given {
		if _, err := s.Resolve([]Value{{Name: x.Name, Text: x.Value}}); err != nil {
			return err
		}
	}
	for _, name := range slices.Sorted(maps.Keys(p.Params)) {
		texts := p.Params.texts(name)
		if len(texts) == 0 {
			return fmt.Errorf("Protocol.Params: %s has no value; list one, or leave it out", name)
		}
		for _, text := range texts {
			if _, err := s.Resolve([]Value{{Name: name, Text: text}}); err != nil {
				return fmt.Errorf("Protocol.Params: %w", err)
			}
		}
	}
	return nil
}

// chosen is the parameters of a plan. A value that the test does not list gives way to the first that it does, so a
// saved plan follows a change of the test. Of the other parameters it keeps those that shrinking may have lowered.
func (p Protocol) chosen(s *Scenario, given []faults.Param) (all []Value) {
	for _, x := range given {
		isLowered := func(q Param) bool { return q.Name == x.Name && !q.Keep && isBelow(x.Value, q.Default) }
		if _, listed := p.Params[x.Name]; !listed && slices.ContainsFunc(s.Params, isLowered) || p.lists(x) {
			all = append(all, Value{Name: x.Name, Text: x.Value})
		}
	}
	for _, name := range slices.Sorted(maps.Keys(p.Params)) {
		texts := p.Params.texts(name)
		if len(texts) > 0 && !slices.ContainsFunc(all, func(v Value) bool { return v.Name == name }) {
			all = append(all, Value{Name: name, Text: texts[0]})
		}
	}
	return all
}

// isBelow compares two numbers or two durations. It is false for any other texts.
func isBelow(a, b string) bool {
	for _, unit := range []string{"ns", ""} {
		x, errX := time.ParseDuration(a + unit)
		y, errY := time.ParseDuration(b + unit)
		if errX == nil && errY == nil {
			return x < y
		}
	}
	return false
}

// lists reports whether a value is among the choices. A duration may be spelled in another way.
func (p Protocol) lists(x faults.Param) bool {
	same := func(text string) bool {
		a, errA := time.ParseDuration(text)
		b, errB := time.ParseDuration(x.Value)
		return text == x.Value || errA == nil && errB == nil && a == b
	}
	return slices.ContainsFunc(p.Params.texts(x.Name), same)
}

// System implements [run.Definition].
func (p Protocol) System(given []faults.Param) (*run.System, []faults.Param, error) {
	s, err := p.scenario()
	if err != nil {
		return nil, nil, err
	}
	if err := p.check(*s, given); err != nil {
		return nil, nil, err
	}
	values, err := s.Resolve(p.chosen(s, given))
	if err != nil {
		return nil, nil, err
	}
	if err := p.checkFaults(values); err != nil {
		return nil, nil, err
	}
	planted, err := p.plant(s, values)
	if err != nil {
		return nil, nil, err
	}
	system, _, err := s.System(paramsOf(planted))
	return system, paramsOf(values), err
}

func (p Protocol) checkFaults(v Values) error {
	original, _ := Find(catalog(), p.Name)
	m := original.Declare(v).Model
	tolerated := slices.Concat(m.Kinds, m.ThoroughKinds, m.ClientKinds)
	slices.Sort(tolerated)
	for _, kind := range p.Faults {
		if !slices.Contains(tolerated, kind) {
			return fmt.Errorf("Protocol.Faults: %s does not tolerate %q; want some of %v", p.Name, kind, slices.Compact(tolerated))
		}
	}
	return nil
}

// plant gives a scenario the weakening Bug, and returns the parameters that go with it.
func (p Protocol) plant(s *Scenario, v Values) (Values, error) {
	if p.Bug == "" {
		return v, nil
	}
	var all []Weakening
	if s.Weaker != nil {
		all = s.Weaker(v)
	}
	names := []string{`""`}
	for _, w := range all {
		if w.Name != p.Bug {
			names = append(names, fmt.Sprintf("%q", w.Name))
			continue
		}
		if w.Build != nil {
			s.Build = w.Build
		}
		return s.Resolve(slices.Concat(v, w.Set))
	}
	return nil, fmt.Errorf("Protocol.Bug: with these parameters %s has no weakening %q; want %s", p.Name, p.Bug, strings.Join(names, " or "))
}

func paramsOf(v Values) (all []faults.Param) {
	for _, x := range v {
		all = append(all, faults.Param{Name: x.Name, Value: x.Text})
	}
	return all
}

// ParamsOf returns the parameters that a seed chooses. It returns nil if a field of p is invalid; [Protocol.System]
// then returns the error.
func (p Protocol) ParamsOf(seed uint64) []faults.Param {
	s, err := p.scenario()
	if err != nil {
		return nil
	}
	for i := range s.Params { // the defaults may not go with the choices
		if choices := s.Params[i].Draw; len(choices) > 0 {
			s.Params[i].Default = choices[0]
		}
	}
	values, _ := s.Shape(seed, nil)
	return paramsOf(values)
}

// Worlds returns the parameters of small systems for shrinking to try. It is like [engine.Scenario.Worlds], but respects the
// values listed in Params.
func (p Protocol) Worlds(params []faults.Param) [][]faults.Param {
	return p.within(params, (*Scenario).Worlds)
}

// Smaller returns the parameters of slightly smaller systems for shrinking to try. It is like [engine.Scenario.Smaller], but
// respects the values listed in Params.
func (p Protocol) Smaller(params []faults.Param) [][]faults.Param {
	all := p.within(params, (*Scenario).Smaller)
	for i, x := range params { // a step of the scenario may miss them
		texts := p.Params.texts(x.Name)
		if at := slices.Index(texts, x.Value); at > 0 {
			earlier := slices.Clone(params)
			earlier[i].Value = texts[0]
			all = append(all, earlier)
		}
	}
	return all
}

func (p Protocol) within(params []faults.Param, of func(*Scenario, []faults.Param) [][]faults.Param) [][]faults.Param {
	s, err := p.scenario()
	if err != nil {
		return nil
	}
	unlisted := func(x faults.Param) bool { return p.Params[x.Name] != nil && !p.lists(x) }
	return slices.DeleteFunc(of(s, params), func(other []faults.Param) bool { return slices.ContainsFunc(other, unlisted) })
}
