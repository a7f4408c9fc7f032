package pages

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"quorumlab/protocols/engine"
	"quorumlab/server/catalog"
	"quorumlab/server/lesson"
	"quorumlab/server/lesson/interview"
)

// Lesson is the page of a lesson.
type Lesson struct {
	Frame
	Lesson        *lesson.Lesson
	Protocol      catalog.Protocol
	Modules       map[string]string // of the figures, by their names: a lesson may compare protocols of several
	Place, Of     int               // on the path
	Needs         []*lesson.Lesson  // earlier lessons
	Asked         []*lesson.Lesson  // earlier lessons that its questions are from
	Before, After *lesson.Lesson    // on the path; nil at its ends
	Others        []string          // the other languages that the lesson is in

	Related []*interview.Question // the interview questions that lead to this lesson
	Labs    []LabLink             // the labs that name this lesson
	Removed []string              // IDs of the built-in lessons that this site lacks or replaces
	Course  []catalog.Lesson      // all lessons, for following a learning track
}

// linksBack reports whether a question names an earlier lesson that this site has.
func (m Lesson) linksBack(q *lesson.Question) bool {
	return q.From.Source != "" && !slices.Contains(m.Removed, q.From.Source)
}

// asked is what an earlier lesson is called that a question is from.
func (m Lesson) asked(id string) string {
	for _, l := range m.Asked {
		if l.ID == id {
			return l.Name()
		}
	}
	return id
}

func (m Lesson) said() *LessonWords { return &m.Words.Lesson }

// A piece is one thing in the column of the text: a part of the lesson, or a heading that the page puts above the first of
// its kind.
type piece struct {
	lesson.Block
	own   *lesson.Heading
	above bool // a section's heading is above it
	end   bool // what a reader takes along, and what comes next
}

// pieces are the lesson's parts with the page's own headings, which give way to an author's that stand in the same place. A
// challenge in the middle belongs to the section that it stands in. The lesson ends before its modelling notes.
func (m Lesson) pieces() []piece {
	var ps []piece
	seen := map[string]bool{}
	for i, b := range m.Lesson.Blocks {
		id, text := "", ""
		switch b.(type) {
		case *lesson.Challenge:
			if len(contents(ps)) == 0 || ending(m.Lesson.Blocks[i:]) {
				id, text = "challenge", m.said().Challenge
			}
		case *lesson.Question:
			id, text = "questions", m.said().Questions
		case *lesson.Exercise:
			id, text = "exercise", m.Words.Outline.Exercise
		case *lesson.Model:
			id, text = "left-out", m.said().LeftOut
		}
		if id != "" && !seen[id] && !headed(ps) {
			ps = append(ps, piece{own: &lesson.Heading{Level: 2, ID: id, Text: lesson.Text{Source: text, HTML: templ.EscapeString(text)}}})
		}
		seen[id] = true
		ps = append(ps, piece{Block: b, above: len(contents(ps)) > 0})
	}
	return m.ended(ps)
}

// ended are pieces with the end of the lesson behind all but its last notes.
func (m Lesson) ended(ps []piece) []piece {
	at := len(ps)
	for at > 0 && isNote(ps[at-1:]) {
		at--
	}
	if head := m.Lesson.Head; len(m.Lesson.Known()) == 0 && head.Kills.Source == "" && head.Interview == nil {
		return slices.Insert(ps, at, piece{end: true})
	}
	says := m.said().Now
	return slices.Insert(ps, at, piece{own: &lesson.Heading{Level: 2, ID: "now-known", Text: lesson.Text{Source: says, HTML: templ.EscapeString(says)}}, end: true})
}

// isNote tells whether pieces begin with a modelling note, or with its heading.
func isNote(ps []piece) bool {
	if ps[0].heading() != nil && len(ps) > 1 {
		ps = ps[1:]
	}
	_, ok := ps[0].Block.(*lesson.Model)
	return ok
}

// challengeSpeed is how fast a challenge is played: as its figure, or faster where its time would take more than half a minute.
func (m Lesson) challengeSpeed(c *lesson.Challenge) string {
	own := "1/20"
	if f, ok := m.Lesson.Figure(c.Figure.Source); ok && f.Speed.Source != "" {
		own = f.Speed.Source
	}
	over, under, _ := strings.Cut(own, "/")
	a, _ := strconv.ParseFloat(over, 64)
	b, err := strconv.ParseFloat(under, 64)
	if err != nil {
		b = 1
	}
	if slowest := float64(c.Told.Within) / float64(30*engine.Second); a/b < slowest {
		return "1/" + strconv.Itoa(max(1, int(1/slowest)))
	}
	return own
}

// ending tells whether nothing follows but what ends a lesson.
func ending(bs []lesson.Block) bool {
	return !slices.ContainsFunc(bs, func(b lesson.Block) bool {
		switch b.(type) {
		case *lesson.Challenge, *lesson.Question, *lesson.Exercise, *lesson.Model:
			return false
		}
		return true
	})
}

// headed tells whether the last piece is a heading of a section.
func headed(ps []piece) bool {
	if len(ps) == 0 {
		return false
	}
	h, ok := ps[len(ps)-1].Block.(*lesson.Heading)
	return ok && h.Level == 2
}

// heading is the heading that a piece is; nil for any other.
func (p piece) heading() *lesson.Heading {
	if p.own != nil {
		return p.own
	}
	h, _ := p.Block.(*lesson.Heading)
	return h
}

// contents are the sections of a page, in their order.
func contents(ps []piece) []*lesson.Heading {
	var hs []*lesson.Heading
	for _, p := range ps {
		if h := p.heading(); h != nil && h.Level == 2 {
			hs = append(hs, h)
		}
	}
	return hs
}

// toChallenge is the id of the heading above the first challenge; "" when there is no challenge.
func toChallenge(ps []piece) string {
	under := ""
	for _, p := range ps {
		if h := p.heading(); h != nil {
			under = h.ID
		}
		if _, ok := p.Block.(*lesson.Challenge); ok {
			return under
		}
	}
	return ""
}

// firstOf is what stands in a figure until it is alive.
func (m Lesson) firstOf(f *lesson.Figure) string {
	return catalog.FirstKey(catalog.InLesson, "lesson/"+m.Lesson.ID+"/"+f.Name.Source, f.From.Source, f.Branch.Source)
}

// signs are the marks that no figure of the lesson has had before this one.
func (m Lesson) signs(f *lesson.Figure) []Sign {
	known := map[string]bool{}
	for _, earlier := range m.Lesson.Figures() {
		var fresh []Sign
		first, _ := m.firstPicture(m.firstOf(earlier))
		for _, s := range first.Signs {
			if !known[s.Key] {
				known[s.Key] = true
				fresh = append(fresh, s)
			}
		}
		if earlier == f {
			return fresh
		}
	}
	return nil
}

// begins says whether a figure is the first that a reader meets who comes from no other lesson.
func (m Lesson) begins(f *lesson.Figure) bool {
	return len(m.Lesson.Head.Needs) == 0 && m.Lesson.Figures()[0] == f
}

// figureAttributes are what the element is told of a figure.
func (m Lesson) figureAttributes(f *lesson.Figure) templ.Attributes {
	a := templ.Attributes{"module": cmp.Or(m.Modules[f.Name.Source], m.Protocol.Module)}
	for name, value := range f.Attributes(m.Lesson.ID) {
		a[name] = value
	}
	if m.asks(f) {
		a["data-asks"] = true
	}
	return a
}

// asks tells whether a figure asks what will happen.
func (m Lesson) asks(f *lesson.Figure) bool {
	return slices.ContainsFunc(m.Lesson.Blocks, func(b lesson.Block) bool {
		p, ok := b.(*lesson.Predict)
		return ok && p.Figure.Source == f.Name.Source
	})
}

// withBranch is what a part's form says of the branch that it is about.
func withBranch(branch lesson.Text) templ.Attributes {
	if branch.Source == "" {
		return nil
	}
	return templ.Attributes{"data-branch": branch.Source}
}

// branchesOf are the branches that a prediction's options run, where they have their own.
func branchesOf(p *lesson.Predict) []lesson.Text {
	bs := make([]lesson.Text, len(p.Options))
	for i := range p.Options {
		bs[i] = p.Options[i].Branch
	}
	return bs
}

// branchAt is what an option says of the branch that it runs.
func branchAt(branches []lesson.Text, i int) templ.Attributes {
	if i >= len(branches) {
		return nil
	}
	return withBranch(branches[i])
}

// seeing is what an answer says of the event to look at.
func seeing(a lesson.Answer) templ.Attributes {
	if a.See.Source == "" {
		return nil
	}
	return templ.Attributes{"data-see": a.See.Source}
}

func number(x float64) string { return strconv.FormatFloat(x, 'f', -1, 64) }

// facts is the line above the title. A lesson without figures names no engine.
func (m Lesson) facts() string {
	facts := strings.Split(m.said().Facts, " · ")
	if m.Protocol.Title == "" && m.Lesson.Custom {
		facts = slices.DeleteFunc(facts, func(fact string) bool { return strings.Contains(fact, "{engine}") })
	}
	return Put(strings.Join(facts, " · "), "place", strconv.Itoa(m.Place), "of", strconv.Itoa(m.Of), "part", catalog.PartTitle(m.Lesson.Head.Part.Source),
		"minutes", strconv.Itoa(m.Lesson.Head.Minutes), "engine", m.Protocol.Title)
}

// subheading renders a heading of level 3 to 6.
func subheading(h *lesson.Heading) templ.Component {
	tag := "h" + strconv.Itoa(h.Level)
	return templ.Raw("<" + tag + ` id="` + templ.EscapeString(h.ID) + `">` + h.Text.HTML + "</" + tag + ">")
}

// address is where a lesson stands in a language.
func address(id, language string) string {
	if language == lesson.English {
		return "/lessons/" + id
	}
	return "/lessons/" + id + "/" + language
}

func join(verbs []string) string { return strings.Join(verbs, " ") }
