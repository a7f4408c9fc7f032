package exercises

import (
	"html"
	"net/url"
	"regexp"
	"strings"

	"quorumlab/server/internal/content/labs"
	"quorumlab/server/lesson"
)

var discussionHeading = regexp.MustCompile(`^(?i:discussion) *(?::(.*))?$`)

// divide sorts a document into what students get and the discussion. A footnote or a file belongs to the discussion unless the
// brief or a hint refers to it.
func (e *Exercise) divide(doc *lesson.Lesson) {
	rest, discussion := labs.CutSections(doc.Blocks, discussionHeading)
	for _, section := range discussion {
		e.Discussion += section.HTML
	}
	open := lesson.HTML(rest)
	notes := footnotesOf(open, doc.Footnotes)
	rest, e.Hints = labs.CutSections(rest, labs.HintHeading)
	e.Brief = lesson.HTML(rest) + notes
	e.DiscussionNotes = footnotesOf(e.Discussion, doc.Footnotes)
	for _, name := range doc.Attachments {
		if e.PublicAnswers || e.refersTo(open+notes, name) {
			e.Attachments = append(e.Attachments, name)
		} else {
			e.HeldAttachments = append(e.HeldAttachments, name)
		}
	}
}

func (e *Exercise) refersTo(text, attachment string) bool {
	link := `="` + html.EscapeString((&url.URL{Path: "/lessons/" + e.ID + "/files/" + attachment}).String())
	return strings.Contains(text, link+`"`) || strings.Contains(text, link+"#")
}

// footnotesOf returns the list of footnotes with only those that text leads to, under their own numbers. Both are HTML.
func footnotesOf(text, list string) string {
	const opening = `<li id="fn:`
	start, end := strings.Index(list, opening), strings.LastIndex(list, "</ol>")
	if start < 0 {
		return ""
	}
	kept := ""
	for item := range strings.SplitSeq(list[start+len(opening):end], opening) {
		number, rest, _ := strings.Cut(item, `"`)
		if strings.Contains(text+kept, `href="#fn:`+number+`"`) {
			kept += opening + number + `" value="` + number + `"` + rest
		}
	}
	if kept == "" {
		return ""
	}
	return list[:start] + kept + list[end:]
}
