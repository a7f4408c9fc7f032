package pages

// Results is a teacher's grid of a room's students by polls, challenges and played rounds.
type Results struct {
	Frame
	Code string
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
	Live               string // the tab that leads back to the room
	Assign             string
	Loading, NoScript  string
}

func englishResults() ResultsWords {
	return ResultsWords{
		Title:       "Results",
		Description: "A class's answers and grades, for its teacher.",
		Tabs:        "This class",
		Live:        "Live",
		Assign:      "Assign",
		Loading:     "Loading the results…",
		NoScript:    "This page needs JavaScript.",
	}
}
