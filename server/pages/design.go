package pages

import (
	"cmp"

	"quorumlab/protocols/compose/edit"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/exercises"
)

// Design is the canvas, on which a reader builds a system.
type Design struct {
	Frame
	Text    string // of the empty design
	Palette []edit.Kind
	Starts  []catalog.Scenario // the built-in systems
	InRoom  bool               // the URL names a room, which supplies the text

	Exercises []*exercises.Exercise // the teacher's exercises that the URL can name
}

// DesignWords are the texts of the canvas. Those that its script shows are in web/src/words/design.ts.
type DesignWords struct {
	Title, Heading, Description string
	Way                         string // the link from the home page
	Limits, NoScript, Loading   string

	Next, Add, Boxes, Run     string
	AddPart                   string // opens the palette on a phone
	StartFrom, Empty          string
	Undo, Redo                string
	Targets, WholeRun         string
	Incidents                 string
	Text, TextNote, Reference string

	HasErrors, HasErrorsText string // about a teacher's exercise
}

// DesignOrEnglish returns the canvas's texts, or the English ones if these Words have none.
func (w *Words) DesignOrEnglish() DesignWords { return cmp.Or(w.Design, englishDesign()) }

func englishDesign() DesignWords {
	return DesignWords{
		Title:       "Design",
		Heading:     "Design a system",
		Description: "Connect Envoy, Kafka, Cassandra and other engines, inject an incident, and follow a lost order to the machine that lost it.",
		Way:         "Design a system of your own",
		Limits:      "A lab for correctness and failure behavior at up to about 200 requests a second, not a capacity planner.",
		NoScript:    "The canvas needs JavaScript and WebAssembly.",
		Loading:     "Loading the engines…",
		Next:        "Next step",
		Add:         "Add",
		AddPart:     "Add a part",
		Boxes:       "Edit",
		Run:         "The run",
		StartFrom:   "Start from…",
		Empty:       "An empty design",
		Undo:        "Undo",
		Redo:        "Redo",
		Targets:     "Targets",
		WholeRun:    "over the whole run",
		Incidents:   "Incidents",
		Text:        "Text",
		TextNote:    "The canvas edits these lines, and so can you. Each change runs again from 0 s.",
		Reference:   "Syntax",

		HasErrors:     "This exercise has errors",
		HasErrorsText: "Fix these errors and reload the page.",
	}
}
