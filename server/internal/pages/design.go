package pages

import (
	"cmp"
	"slices"

	"quorumlab/protocols/compose/edit"
	"quorumlab/protocols/compose/exercise"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/exercises"
)

// Design is the canvas, on which a reader builds a system.
type Design struct {
	Frame
	Text    string // of the empty design
	Palette []edit.Kind
	Starts  []catalog.Scenario // the built-in systems, listed if there are no Groups
	InRoom  bool               // the URL names a room, which supplies the text

	Exercises []*exercises.Exercise // the teacher's exercises that the URL can name

	Groups  []catalog.Group      // the examples; in each pair, the naive form comes before its fix
	Designs []*exercise.Exercise // the exercises to list
}

func (m Design) exampleGroups() []catalog.Group {
	if len(m.Groups) == 0 && len(m.Starts) > 0 {
		return []catalog.Group{{Scenarios: m.Starts}}
	}
	return m.Groups
}

// fixes reports whether an example is the fixed form of an earlier one.
func fixes(s catalog.Scenario, earlier []catalog.Scenario) bool {
	return slices.ContainsFunc(earlier, func(e catalog.Scenario) bool { return e.Name == s.Beside })
}

func (m Design) paletteGroups() (groups [][]edit.Kind) {
	kinds := m.Palette
	if i := slices.IndexFunc(kinds, func(k edit.Kind) bool { return k.Name == "note" }); i >= 0 {
		// A region is no box: the page asks which machines go there, and completes the gesture.
		kinds = slices.Insert(slices.Clone(kinds), i, edit.Kind{Name: "region", Role: "region", Gesture: "region", Group: kinds[i].Group,
			Label: "Region", Help: "Put a box in a region, or spread it across two", Also: "zone datacenter geo"})
	}
	for i, k := range kinds {
		if i == 0 || k.Group != kinds[i-1].Group {
			groups = append(groups, nil)
		}
		k.Label = cmp.Or(k.Label, k.Title)
		groups[len(groups)-1] = append(groups[len(groups)-1], k)
	}
	return groups
}

// DesignWords are the texts of the canvas. Those that its script shows are in web/src/base/words/design.ts.
type DesignWords struct {
	Title, Heading, Description string
	Way                         string // the link from the home page
	Limits, NoScript, Loading   string

	Add, Run                  string
	AddPart                   string // names the palette
	New, Undo, Redo           string
	Text, TextNote, Reference string

	HasErrors, HasErrorsText string // about a teacher's exercise

	MyDesigns, FindPart string
	View, Diagram, Both string
	Examples, Exercises string
	Fix                 string // marks the fixed form of an example
	Results, Settings   string
}

func englishDesign() DesignWords {
	return DesignWords{
		Title:       "Design",
		Heading:     "Design a system",
		Description: "Connect Envoy, Kafka, Cassandra and other engines, inject an incident, and follow a lost request to the machine that lost it.",
		Way:         "Design a system of your own",
		Limits:      "A lab for correctness and failure behavior at up to about 200 requests a second, not a capacity planner.",
		NoScript:    "The canvas needs JavaScript and WebAssembly.",
		Loading:     "Loading the engines…",
		Add:         "Add",
		AddPart:     "Add a part",
		Run:         "The run",
		New:         "New",
		Undo:        "Undo",
		Redo:        "Redo",
		Text:        "Text",
		TextNote:    "The diagram edits these lines, and so can you.",
		Reference:   "Syntax",
		MyDesigns:   "My designs",
		FindPart:    "Find a part",
		View:        "View",
		Diagram:     "Diagram",
		Both:        "Both",
		Examples:    "Examples",
		Exercises:   "Exercises",
		Fix:         "fixed",
		Results:     "Results",
		Settings:    "Settings",

		HasErrors:     "This exercise has errors",
		HasErrorsText: "Fix these errors and reload the page.",
	}
}
