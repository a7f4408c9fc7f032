package pages

func englishLabs() LabsWords {
	return LabsWords{
		Title:       "Labs",
		Description: "Write a distributed protocol in Python, in your browser, and test it against lost messages and crashes.",
		Lede: "Write a protocol in Python, with nothing to install. The checks lose messages, crash nodes and search every order of events. " +
			"If one fails, you step through the run, with up to three guesses at where the bug is.",
		Asked:   "labs, programming assignments, homework, coding exercises",
		Named:   "Lab: {title}",
		BuiltIn: "The course",
		Custom:  "From your teacher",
		Saved:   "Your code and scores are saved in this browser only.",
		Points:  Plural{"1 point", "{n} points"},

		Free:           "Write your own protocol",
		FreeAbout:      "Edit a Python program and its scenario, and watch it run.",
		FreeAsked:      "python editor, write my own protocol",
		FreeText:       "The program comes first, then a line `====` and the scenario. Each edit reruns it.",
		Examples:       "Open an example",
		Reference:      "Language reference",
		ReferenceShort: "Reference",

		Task:          "Task",
		Code:          "Your code",
		Specification: "Specification",
		SpecAbout:     "The checks run this code beside yours. The tests follow the line `====`.",
		ReadFirst:     "Read first:",
		Hint:          "Hint {number}",
		HintCalled:    "Hint {number}: {title}",
		Start:         "Open the editor",
		Next:          "Next lab:",
		AfterLesson:   "Implement it in Python",
		Example:       "Edit {file}",
		ExampleAbout:  "A short working version that reruns as you change it.",

		RunChecks: "Run checks",
		Checks:    "Checks",
		Seeds:     Plural{"1 seed", "{n} seeds"},
		Search:    "search",
		Run:       "Run",
		Share:     "Share",
		Reset:     "Reset",
		Download:  "Download",
		Open:      "Open file",
		Keys:      "Tab indents. To leave the editor, press Esc, then Tab.",
		NoScript:  "The editor and the checks need JavaScript.",

		Methods:    "A seed is one random run. A search tries every order of events, up to a depth in steps, and counts the states it reaches. A failed check stops early.",
		SearchNote: "In a search, any message or timer can come next, so the times are not real delays.",
		Complete:   "Lab complete",

		NotFound:       "Lab not found",
		NotFoundCalled: "There is no lab called “{name}”.",
		HasErrors:      "This lab has errors",
		HasErrorsText:  "Fix these errors and reload the page.",
	}
}
