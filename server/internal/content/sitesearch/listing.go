package sitesearch

import (
	"html"
	"strconv"
	"strings"

	"quorumlab/server/internal/content/finder"
)

// A Listing is a query's results, each already rendered by the page templates.
type Listing struct {
	Definitions []string // HTML: the list items of a term and its figure
	Figures     int      // how many of the definitions have a figure
	Found       []string // HTML: one link each
	Planned     string   // the topic of the planned lesson that the query is about
	Uncovered   string
	Partial     bool
	Corrections []finder.Taken
}

// Words is the text around the results.
type Words struct {
	One, Many          string // {n}: the number of results
	Nothing, Partial   string
	Uncovered, Planned string // {topic}
	Closest            string // follows Uncovered
	Corrected          string // {asked}, {for}
	Suggestions        string // HTML: what to try if nothing matches well
}

// HTML returns the contents of the element that holds the results.
func (l Listing) HTML(w Words) string {
	var b strings.Builder
	b.WriteString(`<p class="said">` + html.EscapeString(l.summary(w)) + "</p>")
	for _, c := range l.Corrections {
		note := strings.NewReplacer("{asked}", c.Asked, "{for}", c.For).Replace(w.Corrected)
		b.WriteString(`<p class="dim small">` + html.EscapeString(note) + "</p>")
	}
	if len(l.Definitions) > 0 {
		b.WriteString("<ul>" + strings.Join(l.Definitions, "") + "</ul>")
	}
	if len(l.Found) > 0 {
		b.WriteString("<ol><li>" + strings.Join(l.Found, "</li><li>") + "</li></ol>")
	}
	if l.count() == 0 || l.Partial {
		b.WriteString(w.Suggestions)
	}
	return b.String()
}

// summary returns the line above the results: their number, or why there is no good one.
func (l Listing) summary(w Words) string {
	n := l.count()
	switch {
	case l.Uncovered != "" && n > 0:
		return strings.ReplaceAll(w.Uncovered, "{topic}", l.Uncovered) + " " + w.Closest
	case l.Uncovered != "":
		return strings.ReplaceAll(w.Uncovered, "{topic}", l.Uncovered)
	case n == 0:
		return w.Nothing
	case l.Planned != "":
		return strings.ReplaceAll(w.Planned, "{topic}", l.Planned)
	case l.Partial:
		return w.Partial
	case n == 1:
		return strings.ReplaceAll(w.One, "{n}", "1")
	}
	return strings.ReplaceAll(w.Many, "{n}", strconv.Itoa(n))
}

func (l Listing) count() int { return len(l.Definitions) + l.Figures + len(l.Found) }
