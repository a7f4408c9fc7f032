package pages

import (
	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/labs"
	"quorumlab/server/lesson"
	"quorumlab/server/lesson/interview"
)

// Related is what a system's pages link to, best match first.
type Related struct {
	Lessons   []catalog.Lesson
	Labs      []*labs.Lab
	Questions []*interview.Question
}

// RelatedWords is the text of those links.
type RelatedWords struct {
	Heading          string
	Lesson, Question string // {title}
	More             Plural
}

func englishRelated() RelatedWords {
	return RelatedWords{Heading: "Learn more", Lesson: "Lesson: {title}", Question: "Interview: {title}", More: Plural{"1 more", "{n} more"}}
}

func (r Related) empty() bool { return len(r.Lessons)+len(r.Labs)+len(r.Questions) == 0 }

// split returns as much as fits beside the stage, and the rest.
func (r Related) split() (best, rest Related) {
	lessons, labs, questions := min(len(r.Lessons), 3), min(len(r.Labs), 2), min(len(r.Questions), 2)
	return Related{r.Lessons[:lessons], r.Labs[:labs], r.Questions[:questions]},
		Related{r.Lessons[lessons:], r.Labs[labs:], r.Questions[questions:]}
}

type relatedLink struct {
	kind, path, text string
	minutes          int // 0 if unknown
}

func (f Frame) relatedLinks(r Related) (links []relatedLink) {
	w := f.Words.Related
	for _, l := range r.Lessons {
		links = append(links, relatedLink{"lesson", "/lessons/" + l.ID, Put(w.Lesson, "title", l.Name), l.Minutes})
	}
	for _, l := range r.Labs {
		links = append(links, relatedLink{"lab", LabPath(l.ID), Put(f.Words.Labs.Named, "title", l.Title), l.Minutes})
	}
	for _, q := range r.Questions {
		links = append(links, relatedLink{"interview", "/interview/" + q.ID, Put(w.Question, "title", lesson.Plain(q.Head.Asked.Source)), 0})
	}
	return links
}
