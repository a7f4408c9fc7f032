package pages

func englishInterview() InterviewWords {
	return InterviewWords{
		Title:       "Interview",
		Description: "Common distributed systems interview questions. Answer each one by demonstrating it on a simulated cluster.",
		Lede:        "Answer each question by demonstrating it on a simulated cluster, then sum it up in one sentence.",
		Count:       Plural{"{n} question", "{n} questions"},
		Of:          "{n} of {all} answered",
		Before:      "Lessons for interview prep",
		Ready:       "Then try the interview questions",
		Place:       "{place} of {of}",
		Asked:       "Interview question",
		Show:        "Demonstrate it: {what}",
		Say:         "Answer in one sentence",
		SayAside:    "saved in this browser, not graded",
		Yours:       "Your answer",
		Model:       "Model answer",
		ShowModel:   "Show the model answer",
		Catches:     "Common mistake: “{what}”",
		Then:        "Follow-up questions",
		ShowIt:      "Watch it run",
		Read:        "Related lessons:",
		Other:       "Questions",
		All:         "All questions",
		Cases:       "Select all that apply",
		CasesOne:    "Select one",
		CasesAside:  "the simulator runs each case",
		KeptText:    "Your answer and selections are saved in this browser’s local storage, under {key}, {progress}, ql-draft and ql-earlier. They are never uploaded. If you clear them, Earlier versions keeps a copy. A finished practice session keeps its review until you start another.",
		Forget:      "Clear them and start over",
		None:        "There are no questions yet.",

		Practise:           "Practice session",
		PractiseAbout:      "You get six questions, one per topic, and 45 minutes: about seven minutes each. Questions you haven’t answered yet are picked first.",
		PractiseUnscripted: "Random selection and the timer need JavaScript. Without it, pick one question from each topic and set your own timer.",
		ModelWaits:         "Model answer (write yours first)",
		Practised:          "Your practice session",
		Tonight:            "What to review, weakest topic first",
		CopyText:           "Copy as text",
		PracticeKept:       "This session is saved only in this browser, under {key}. A private window discards it on closing, so copy or print it first.",

		Designs: DesignExerciseWords{Title: "System design", About: "Build it, then get it graded under faults", Passed: "{n} of {all} passed"},
	}
}
