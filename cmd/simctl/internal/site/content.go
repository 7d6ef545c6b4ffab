package site

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"

	"distsim/cmd/simctl/internal/challenge"
	"distsim/cmd/simctl/internal/lesson"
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

	Images map[string]string `json:"images,omitempty"` // the site's files, by their addresses in the text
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
		o := outline{l.Name, l.Title, l.Teaches, l.Minutes, l.About, l.Mode, l.Source, []item{}, map[string]string{}}
		for _, image := range l.Images {
			o.Images[image.Address] = imageName(image)
		}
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

// images are the files of the lessons' images, each once.
func (c Content) images() []File {
	var all []File
	for _, l := range c.Lessons {
		for _, image := range l.Images {
			name := imageName(image)
			if !slices.ContainsFunc(all, func(f File) bool { return f.Name == name }) {
				all = append(all, File{name, image.Data})
			}
		}
	}
	return all
}

// imageName depends on the content, so that two lessons can each have a figure.png.
func imageName(image lesson.Image) string {
	sum := sha256.Sum256(image.Data)
	return fmt.Sprintf("image-%x%s", sum[:8], image.Extension)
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
