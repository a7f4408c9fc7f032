package engine

import "strings"

// chapterMark begins a chapter title among a step's notes. It starts with AsideMark, so narration leaves it out.
const chapterMark = string(AsideMark) + "§"

// Chapter marks the step as a turning point of the run, such as an election or a circuit that opens, and gives it a title of a few words
// without a period: "% is elected". The page replaces node IDs with the titles of their cards, and uses the step's Note as the caption.
// % is as in Note. Like a note, a chapter is no part of the run's hash.
func (o *Out) Chapter(format string, args ...any) {
	if o.explain && !o.quiet && len(o.notes) < notesMax {
		o.notes = append(appendRenamed(append(o.notes, chapterMark...), format, args, o.rename), '\n')
	}
}

// ChapterTitle returns the title in one line of a step's notes. ok is false if the line is a note or an aside. A line from
// [Out.Remember] is neither, and has an empty title.
func ChapterTitle(line string) (title string, ok bool) {
	if strings.HasPrefix(line, memoMark) {
		return "", true
	}
	title, ok = strings.CutPrefix(line, chapterMark)
	return strings.TrimSuffix(title, "\n"), ok
}
