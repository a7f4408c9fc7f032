package catalog

// A Lesson is one stop on the path of lessons.
type Lesson struct {
	ID      string // of its folder: "elections"
	Name    string // "Commit is a promise"
	Title   string // the insight, as a sentence
	Part    string // the part of the path that it belongs to: "Consensus"
	Minutes int
	Needs   []string // ids of earlier lessons
	Kills   string   // the misconception that it ends
	Asked   []string // questions that it answers, for the finder
	Text    string   // all else that it says, likewise
	Shows   Sight    // what its first figure shows

	// Protocol is the one that its front matter names. Most of its figures may run a simpler one.
	Protocol string

	// Custom marks a teacher's lesson. It may have the ID of a built-in lesson that it replaces, so tables of built-in IDs don't apply.
	Custom bool
}

// A Part is a stretch of the path.
type Part struct {
	Title   string
	Lessons []Lesson
}

// Parts cuts a path where the part changes.
func Parts(path []Lesson) []Part {
	var parts []Part
	for _, l := range path {
		if n := len(parts); n == 0 || parts[n-1].Title != l.Part {
			parts = append(parts, Part{Title: l.Part})
		}
		last := &parts[len(parts)-1]
		last.Lessons = append(last.Lessons, l)
	}
	return parts
}
