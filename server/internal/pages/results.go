package pages

// Results is a teacher's grid of students by polls, challenges, played rounds and assignments. It has either a room's
// join code or an assignment's ID.
type Results struct {
	Frame
	Code       string
	Assignment string
}

// headerFrame makes the site's header mark Teach as the current section. By its path, a room's page would mark Join.
func (m Results) headerFrame() Frame {
	m.Path = "/teach/results"
	return m.Frame
}

// ResultsWords is the text of the results page. The text that its script shows is in web/src/base/words/results.ts.
type ResultsWords struct {
	Title, Description string
	Tabs               string // the accessible name of the tabs
	Live, Assignments  string // the tab that leads back to the room, or to the list of assignments
	Assign             string
	Loading, NoScript  string
}

func englishResults() ResultsWords {
	return ResultsWords{
		Title:       "Results",
		Description: "A class's answers and grades, for its teacher.",
		Tabs:        "This class",
		Live:        "Live",
		Assignments: "Assignments",
		Assign:      "Assign",
		Loading:     "Loading the results…",
		NoScript:    "This page needs JavaScript.",
	}
}
