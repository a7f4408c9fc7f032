package pages

func englishMap() MapWords {
	return MapWords{
		Title:       "Map",
		Description: "A map of every lesson and system, with its key idea, its prerequisites and a simulation that demonstrates it.",
		Lede:        "Select a topic to see it run. Lines lead to its prerequisites.",
		Way:         "Map of topics and prerequisites",
		AsText:      "View as text",
		AsMap:       "View as a map",
		Lessons:     "Lessons",
		Protocols:   "Systems and protocols",
		On:          "prerequisites",
		Carries:     "leads to",
		RunsOn:      "engines",
		Taught:      "lessons",
		See:         "Watch it run",
		Begin:       "Start the lesson",
		Play:        "All scenarios",
		Of:          ": {name}",
		ToCome:      "coming soon",
	}
}
