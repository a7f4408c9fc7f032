package routes

import (
	"cmp"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/server/catalog"
	"quorumlab/server/lesson"
)

// pathOf is the path of lessons as lists draw it.
func pathOf(c *lesson.Course) []catalog.Lesson {
	if c == nil {
		return nil
	}
	var path []catalog.Lesson
	for _, l := range c.Lessons() {
		stop := catalog.Lesson{ID: l.ID, Name: l.Name(), Title: l.Head.Title.Source, Part: catalog.PartTitle(l.Head.Part.Source), Minutes: l.Head.Minutes,
			Kills: lesson.Plain(l.Head.Kills.Source), Text: prose(l), Shows: sightOf(l), Protocol: l.Head.Protocol.Source, Custom: l.Custom}
		for _, q := range l.Head.Asked {
			stop.Asked = append(stop.Asked, q.Source)
		}
		for _, n := range l.Head.Needs {
			if _, ok := c.Referred(l, n.Source); ok {
				stop.Needs = append(stop.Needs, n.Source)
			}
		}
		path = append(path, stop)
	}
	return path
}

// sightOf is what the first figure shows that stands by itself, from where it begins in the lesson.
func sightOf(l *lesson.Lesson) catalog.Sight {
	var first *lesson.Figure
	for _, f := range l.Figures() {
		if alone := f.Branch.Source == "" && f.Against.Source == "" && len(f.Compare) == 0 && f.Curtain == nil; alone {
			first = f
			break
		}
		first = cmp.Or(first, f)
	}
	if first == nil {
		return catalog.Sight{}
	}
	return catalog.Sight{Run: "lesson/" + l.ID + "/" + first.Name.Source, At: first.From.Source, Speed: paceOf(first)}
}

// watched is how long what a figure shows is played at least, where nobody is asked a question first.
const watched = 4 * engine.Second

// paceOf is how fast a figure is played that somebody comes to who has read nothing.
func paceOf(f *lesson.Figure) string {
	from, err := engine.ParseDuration(cmp.Or(f.From.Source, "0ms"))
	to, wrong := engine.ParseDuration(f.Stop.Source)
	if err != nil || wrong != nil || to <= from {
		return f.Speed.Source
	}
	slower := int((watched + to - from - 1) / (to - from))
	over, under, _ := strings.Cut(f.Speed.Source, "/")
	if own, err := strconv.Atoi(under); slower < 2 || over != "1" || err == nil && own >= slower {
		return f.Speed.Source
	}
	return "1/" + strconv.Itoa(min(slower, 999))
}

// prose is what a lesson says in its headings, its paragraphs and above its figures.
func prose(l *lesson.Lesson) string {
	var said strings.Builder
	for _, b := range l.Blocks {
		switch b := b.(type) {
		case *lesson.Heading:
			said.WriteString(b.Text.Source + "\n")
		case *lesson.Prose:
			said.WriteString(lesson.Plain(b.Source) + "\n")
		case *lesson.Figure:
			said.WriteString(b.Title.Source + "\n")
		}
	}
	return said.String()
}
