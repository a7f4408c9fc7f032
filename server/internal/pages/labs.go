package pages

import (
	"net/url"
	"strconv"

	"quorumlab/protocols/script/lab"
	"quorumlab/server/internal/content/labs"
	"quorumlab/server/lesson"
)

// LabsWords are the texts of the lab pages. Those that the editor's script shows are in web/src/base/words/lab.ts.
type LabsWords struct {
	Title, Description, Lede string
	Asked, Named             string // for the finder: queries that the list answers, and a lab's name as a result
	BuiltIn, Custom          string // headings in the list
	Saved                    string
	Points                   Plural

	Free, FreeAbout, FreeAsked, FreeText, Examples string // the editor without a task
	Reference, ReferenceShort                      string

	Task, Code, Specification, SpecAbout string
	ReadFirst, Hint, HintCalled          string
	Start, Next                          string
	AfterLesson                          string // heading in a lesson that a lab names
	Example, ExampleAbout                string // the link from a lesson to a program: {file}

	RunChecks, Checks, Search, Run string
	Seeds                          Plural
	Methods, SearchNote, Complete  string
	Share, Reset, Download, Open   string
	Keys, NoScript                 string

	NotFound, NotFoundCalled string
	HasErrors, HasErrorsText string
}

// LabIndex is the list of labs.
type LabIndex struct {
	Frame
	Labs []*labs.Lab
}

// Lab is the page of one lab.
type Lab struct {
	Frame
	Lab    *labs.Lab
	Lesson *lesson.Lesson // to read first, or nil
	Next   *labs.Lab      // nil for the last one
	InRoom bool           // the URL names a room, which supplies the text
}

// FreeLab is the editor without a task.
type FreeLab struct {
	Frame
	Examples []LabExample
	First    int    // the example that it starts with
	Asked    string // the name by which the URL asked for it, which may be a former one, or ""
	InRoom   bool   // the URL names a room, which supplies the text
}

// draft tells the script what to open: the reader's main draft, or an example as a separate one.
func (m FreeLab) draft() string {
	if m.Asked == "" {
		return "new"
	}
	return "new/" + m.Asked
}

// A LabExample is a program, with or without a scenario.
type LabExample struct{ File, Text string }

// A LabLink leads from a lesson to a lab.
type LabLink struct{ Path, Title, Summary string }

// LabPath returns the URL path of a lab.
func LabPath(id string) string { return "/labs/" + url.PathEscape(id) }

// of returns the teacher's labs, or the built-in ones.
func (m LabIndex) of(custom bool) (found []*labs.Lab) {
	for _, l := range m.Labs {
		if l.Custom == custom {
			found = append(found, l)
		}
	}
	return found
}

// scenario is what the figure shows until a check fails.
func (m Lab) scenario() string { return m.Lab.Checks.Checks[0].Scenario }

func (w LabsWords) hint(i int, title string) string {
	if title == "" {
		return Put(w.Hint, "number", strconv.Itoa(i+1))
	}
	return Put(w.HintCalled, "number", strconv.Itoa(i+1), "title", title)
}

func (w LabsWords) method(c lab.Check) string {
	switch {
	case !c.Searches():
		return w.Seeds.Of(c.Runs())
	case c.Runs() > 0:
		return w.Search + ", " + w.Seeds.Of(c.Runs())
	}
	return w.Search
}
