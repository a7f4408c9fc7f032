package pages

func englishSyllabus() SyllabusWords {
	return SyllabusWords{
		Title:          "Syllabus",
		Description:    "A 12-week distributed systems course, with each lesson mapped to a chapter of Designing Data-Intensive Applications.",
		Lede:           "A 12-week course in distributed systems. Every lesson comes after its prerequisites, and has a class plan and a reading from Martin Kleppmann’s",
		Link:           "12-week syllabus",
		Book:           "Designing Data-Intensive Applications",
		Edition:        "(first edition)",
		ByChapter:      "By chapter",
		ByChapterAbout: "If your course follows the book, assign these lessons with each chapter. A lesson may have prerequisites in a later chapter; its page lists them. “Background” marks a topic that the book covers briefly or not at all.",
		WeekAbout:      "{lessons}, {time} without the book",
		Chapter:        "Chapter {number}: {title}",
		Section:        "“{section}”",
		Background:     "(background)",
		InWeek:         "Week {number} of the syllabus",
		Plan:           "Class plan",
		NoLesson:       "No lesson covers this chapter.",
	}
}
