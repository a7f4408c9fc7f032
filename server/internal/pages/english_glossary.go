package pages

func englishGlossary() GlossaryWords {
	return GlossaryWords{
		Title:       "Glossary",
		Description: "Definitions of distributed systems terms, with links to live figures and lessons.",
		Lede: Plural{
			"{n} distributed systems term, with links to the figure that shows it and the lesson that teaches it.",
			"{n} distributed systems terms, with links to the figures that show them and the lessons that teach them.",
		},
		Example:    "Search for a term",
		Index:      "Terms by first letter",
		ToIndex:    "Back to index",
		Synonyms:   "Also called:",
		Related:    "See also:",
		Figure:     "Figure:",
		Lesson:     "Lesson:",
		InLesson:   "In “{lesson}”",
		NoFigure:   "No figure shows this.",
		NotCovered: "No figure or lesson covers this.",
	}
}
