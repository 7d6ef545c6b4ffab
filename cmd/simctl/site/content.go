package site

import (
	"encoding/json"
	"slices"

	"distsim/cmd/simctl/internal/challenge"
	"distsim/cmd/simctl/lesson"
)

// Content is what a site lists. src/content.ts reads it.
type Content struct {
	Lessons  []*lesson.Lesson
	Sections []Section
}

// Section has the scenarios about one problem.
type Section struct {
	Title     string     `json:"title"`
	Scenarios []Scenario `json:"scenarios"`
}

// Scenario is one as it is listed.
type Scenario struct {
	Name  string `json:"name"`
	Kind  string `json:"kind"` // as in simctl list: always fails, passes, …
	Shows string `json:"shows"`
	Twin  string `json:"twin"`
	Knobs []Knob `json:"knobs"`
}

// Knob is a parameter of a scenario.
type Knob struct {
	Name  string   `json:"name"`
	Help  string   `json:"help"`
	Words []string `json:"words"` // to choose from; nil: a value is typed
}

// outline is a lesson as it can be shown before the simulator has loaded. It has no answers.
type outline struct {
	Name    string      `json:"name"`
	Title   string      `json:"title"`
	Teaches string      `json:"teaches"`
	Minutes int         `json:"minutes"`
	About   string      `json:"about"`
	Mode    lesson.Mode `json:"mode"`
	Source  string      `json:"source"`
	Items   []item      `json:"items"` // as lesson.Items counts them
}

type item struct {
	Heading string   `json:"heading,omitempty"` // of the part that begins here
	Kind    string   `json:"kind"`
	Text    string   `json:"text"`
	Choices []string `json:"choices,omitempty"`
}

func (c Content) encode() ([]byte, error) {
	lessons := []outline{}
	for _, l := range c.Lessons {
		o := outline{l.Name, l.Title, l.Teaches, l.Minutes, l.About, l.Mode, l.Source, []item{}}
		for _, part := range l.Parts {
			for i, x := range part.Items {
				it := itemOf(x)
				if i == 0 {
					it.Heading = part.Title
				}
				o.Items = append(o.Items, it)
			}
		}
		lessons = append(lessons, o)
	}
	return json.Marshal(map[string]any{"lessons": lessons, "challenges": c.challenges(), "sections": append([]Section{}, c.Sections...)})
}

// challenges are those whose scenario the site has, together with its twin.
func (c Content) challenges() []*challenge.Challenge {
	listed := map[string]Scenario{}
	for _, section := range c.Sections {
		for _, s := range section.Scenarios {
			listed[s.Name] = s
		}
	}
	return slices.DeleteFunc(challenge.All(), func(x *challenge.Challenge) bool {
		_, has := listed[listed[x.Start.Scenario].Twin]
		return !has
	})
}

func itemOf(i lesson.Item) item {
	switch x := i.(type) {
	case lesson.Text:
		return item{Kind: "text", Text: string(x)}
	case lesson.Code:
		return item{Kind: "code", Text: string(x)}
	case *lesson.Question:
		q := item{Kind: "question", Text: x.Text}
		for _, c := range x.Choices {
			q.Choices = append(q.Choices, c.Text)
		}
		return q
	}
	return item{Kind: "show"}
}
