package pages

import (
	"strings"
	"testing"

	"github.com/a-h/templ"

	"quorumlab/server/catalog"
)

var twoLessons = []catalog.Lesson{
	{ID: "clocks", Name: "Clocks", Part: "Time"},
	{ID: "leases", Name: "Leases", Part: "Locks", Needs: []string{"clocks"}},
}

func homeWith(w *Words) Home {
	return Home{Frame: Frame{Words: w}, Figure: catalog.Scenario{Name: "raft/leader-crash"}, Path: twoLessons}
}

func homePage(w *Words) templ.Component { return homeWith(w).Page() }
func listPage(w *Words) templ.Component { return List{Frame: Frame{Words: w}}.Page() }
func lessonsPage(w *Words) templ.Component {
	return Lessons{Frame: Frame{Words: w}, Path: twoLessons}.Page()
}

func rendered(t *testing.T, page templ.Component) string {
	t.Helper()
	var b strings.Builder
	if err := page.Render(t.Context(), &b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestDeprecatedWordsAreShownOnlyWhenCustomized(t *testing.T) {
	for _, c := range []struct {
		name  string
		field func(*Words) *string
		page  func(*Words) templ.Component
		want  string // for the text "<{number}>"
	}{
		{"LessonsAbout at home", func(w *Words) *string { return &w.Home.LessonsAbout }, homePage, ">&lt;{number}&gt;</p>"},
		{"LessonsAbout in the list", func(w *Words) *string { return &w.Home.LessonsAbout }, lessonsPage, ">&lt;{number}&gt;</p>"},
		{"Finished.One", func(w *Words) *string { return &w.Home.Finished.One }, homePage, `lessons="clocks leases" data-one="&lt;{number}&gt;"`},
		{"Finished.Other", func(w *Words) *string { return &w.Home.Finished.Other }, lessonsPage, `data-other="&lt;{number}&gt;"`},
		{"Lessons.Lede", func(w *Words) *string { return &w.Lessons.Lede }, lessonsPage, `"ql-lede">&lt;{number}&gt;`},
		{"Part", func(w *Words) *string { return &w.Lessons.Part }, lessonsPage, "&lt;2&gt;: Locks</h2>"},
		{"Needs", func(w *Words) *string { return &w.Lessons.Needs }, lessonsPage, `&lt;{number}&gt; <a href="/lessons/clocks">Clocks</a>`},
		{"NeedsNothing", func(w *Words) *string { return &w.Lessons.NeedsNothing }, lessonsPage, "<p>&lt;{number}&gt;</p>"},
		{"Play.Lede", func(w *Words) *string { return &w.Play.Lede }, listPage, `"ql-lede">&lt;{number}&gt;`},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := English()
			if *c.field(w) == "" {
				t.Error("English has no text for it")
			}
			english := rendered(t, c.page(w))
			*c.field(w) = ""
			if rendered(t, c.page(w)) != english {
				t.Error("the English text changes the page")
			}
			*c.field(w) = "<{number}>"
			if page := rendered(t, c.page(w)); !strings.Contains(page, c.want) {
				t.Errorf("want %s in:\n%s", c.want, page)
			}
		})
	}
}

func TestHomeShowsTheEmbedSectionOnlyWithLines(t *testing.T) {
	m := homeWith(English())
	without := rendered(t, m.Page())
	m.Lines.Tag = "<quorum-lab></quorum-lab>"
	with := rendered(t, m.Page())
	for _, want := range []string{">Embed a figure</h2>", "Two lines put the figure above", "&lt;quorum-lab&gt;&lt;/quorum-lab&gt;"} {
		if !strings.Contains(with, want) {
			t.Errorf("with Lines, the page lacks %s", want)
		}
		if strings.Contains(without, want) {
			t.Errorf("without Lines, the page has %s", want)
		}
	}
}

func TestAStageLinksToItsFigureUnlessItHasAPart(t *testing.T) {
	for want, s := range map[string]Stage{
		"/lessons/cap":               {Lesson: "cap"},
		"/lessons/cap#fig-split":     {Lesson: "cap", Figure: "split"},
		"/lessons/cap#challenge-one": {Lesson: "cap", Figure: "split", Part: "challenge-one"},
	} {
		s.Name = "CAP"
		page := rendered(t, Teach{Frame: Frame{Words: English()}, Plan: []Stage{s}}.Page())
		if !strings.Contains(page, `<a href="`+want+`">CAP</a>`) {
			t.Errorf("the plan has no link to %s; the stage leads to %s", want, s.Page())
		}
	}
}
