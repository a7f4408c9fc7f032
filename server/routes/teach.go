package routes

import (
	"cmp"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/scenario"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
	"quorumlab/server/lesson"
)

// generalPlan is the ID of the plan that belongs to no lesson, in /teach/ID and ?plan=ID.
const generalPlan = "class"

// hasGeneralPlan reports whether the general plan has a page. A teacher's lesson with the same ID keeps that address.
func (m *content) hasGeneralPlan() bool {
	return !slices.ContainsFunc(m.path, func(l catalog.Lesson) bool { return l.ID == generalPlan })
}

// teachGeneral serves the plan that belongs to no lesson.
func (s *Server) teachGeneral(w http.ResponseWriter, r *http.Request) {
	words := &s.words.Teach
	page := pages.TeachLesson{
		Frame: s.roomed(s.figured(s.reader(r, words.Plan, words.PlanAbout))),
		Of:    catalog.Lesson{ID: generalPlan, Name: words.Plan},
	}
	for _, stage := range words.Stages {
		for _, l := range s.now().path {
			if l.ID == stage.Lesson {
				stage.Name = l.Name
			}
		}
		stage.Plan = generalPlan
		page.Plan = append(page.Plan, stage)
	}
	page.Ready = planJSON(page.Plan, 0)
	page.Parts = catalog.Parts(s.now().path)
	s.page(w, r, http.StatusOK, page.Page())
}

// teachLesson serves the class plan for one lesson.
func (s *Server) teachLesson(w http.ResponseWriter, r *http.Request) {
	now := s.now()
	if r.PathValue("id") == generalPlan && now.hasGeneralPlan() {
		s.teachGeneral(w, r)
		return
	}
	l, ok := now.lesson(r.PathValue("id"), lesson.English)
	if !ok {
		f := &s.words.Failure
		s.missing(w, r, f.NoLesson, pages.Put(f.NoLessonCalled, "name", r.PathValue("id")))
		return
	}
	words, path := &s.words.Teach, now.path
	page := pages.TeachLesson{
		Frame: s.roomed(s.figured(s.reader(r, pages.Put(words.PlanOf, "lesson", l.Name()), words.PlansAbout))),
		Of:    path[slices.IndexFunc(path, func(o catalog.Lesson) bool { return o.ID == l.ID })],
		Plan:  s.planOf(l),
		Parts: catalog.Parts(path),
	}
	page.Assignable = s.offerAssign(r, "lesson/"+l.ID)
	page.Ready = planJSON(page.Plan, 0)
	s.page(w, r, http.StatusOK, page.Page())
}

// Class time, in minutes, for a vote on a prediction, a replay, a vote on an incident, the rounds of "Play a node", and a challenge.
const (
	voteMinutes     = 12
	replayMinutes   = 3
	incidentMinutes = 3
	rolesMinutes    = 15
	tryMinutes      = 15
)

// The words of the stages for a figure with a curtain, a replay, and a challenge without a solution. [pages.TeachWords] has the others.
const (
	clientViewHeading     = "What the client knows"
	replayHeading         = "The same run with one change"
	classWatchesReplay    = "watches the run again, with the change from the correct answer."
	pressReplay           = "Play"
	impossibleForTeacher  = "It can’t be done, so ask the class why. {why}"
	impossibleForStudents = "If you think that it can’t be done, be ready to say why."
)

// playedInClass names the protocol whose nodes a class plays, by lesson.
var playedInClass = map[string]string{
	"two-phase-commit": "twophase", "saga-orchestrated": "saga", "elections": "raft-small", "replicated-log": "raft-small", "paxos": "paxos",
}

// A planner builds a class plan from a lesson, one stage at a time.
type planner struct {
	*Server
	of   *lesson.Lesson
	held bool // leave out whatever tells an answer
	plan []pages.Stage
}

// planOf returns a lesson's class plan as anyone may read it.
func (s *Server) planOf(l *lesson.Lesson) []pages.Stage {
	return (&planner{Server: s, of: l, held: l.HoldsAnswers()}).build()
}

// planWithAnswers returns a lesson's whole class plan.
func (s *Server) planWithAnswers(l *lesson.Lesson) []pages.Stage {
	return (&planner{Server: s, of: l}).build()
}

// build makes the class plan for a lesson. Every stage happens in the room. Each prediction becomes a vote that the room's run then
// answers, and each incident a vote on a finished run. Then the class may play the nodes at tables. It ends with a challenge.
func (p *planner) build() []pages.Stage {
	w, l := &p.words.Teach, p.of
	for _, b := range l.Blocks {
		switch b := b.(type) {
		case *lesson.Predict:
			if b.Counts() {
				p.predict(b)
			}
		case *lesson.Incidents:
			p.incidents(b)
		}
	}
	if protocol := playedInClass[l.ID]; protocol != "" && len(p.plan) > 0 {
		p.add(pages.Stage{Heading: w.RolesHeading, Class: w.PlaysRoles, Roles: protocol}, rolesMinutes, w.PressRoles)
	}
	if cs := l.Challenges(); len(cs) > 0 {
		winnable := slices.IndexFunc(cs, func(c *lesson.Challenge) bool { return !c.Impossible })
		p.challenge(cs[max(winnable, 0)])
	}
	return p.plan
}

func (p *planner) add(x pages.Stage, minutes int, presses []string) {
	at, first := 0, p.words.Teach.PressInvite
	if len(p.plan) > 0 {
		at, first = p.plan[len(p.plan)-1].To, p.words.Teach.PressNext
	}
	x.From, x.To, x.Lesson, x.Name, x.Plan = at, at+minutes, p.of.ID, p.of.Name(), p.of.ID
	x.Presses = slices.Concat([]string{first}, presses)
	if p.held {
		x.Held, x.Why, x.See, x.Ask = true, "", "", pages.Question{Text: x.Ask.Text, Options: x.Ask.Options}
	}
	p.plan = append(p.plan, x)
}

func (p *planner) predict(b *lesson.Predict) {
	f, ok := p.of.Figure(b.Figure.Source)
	if !ok {
		return
	}
	w := &p.words.Teach
	x := pages.Stage{Heading: lesson.Plain(f.Title.Source), Part: "fig-" + f.Name.Source, Ask: roomQuestion(b.Ask, b.Answers())}
	for _, o := range b.Answers() {
		why := lesson.Plain(o.Why.Source)
		x.Ask.Whys = append(x.Ask.Whys, why)
		if o.Right {
			x.Why = why
		}
	}
	x.Opens, x.At, x.View = p.run(f.Name), b.From.Source, lesson.ReadOff(f.View)
	shown := cmp.Or(b.Branch.Source, f.Branch.Source)
	answering := shown
	for _, o := range b.Options {
		if o.Right {
			answering = cmp.Or(o.Branch.Source, shown)
		}
	}
	switch {
	case f.Curtain != nil: // the point is that several runs look alike, which the figure's title may say
		x.Heading, x.Class = clientViewHeading, w.VotesThenSees
		p.add(x, voteMinutes, w.PressReveal)
	case answering != shown && p.held: // the replay's branch is the answer
		x.Class, x.Branch, x.At = w.VotesThenSees, shown, b.Until.Source
		p.add(x, voteMinutes, w.PressReveal)
	case answering != shown: // the class must see what went wrong before it can choose what would have prevented that
		replay := pages.Stage{
			Heading: replayHeading, Part: x.Part, Class: classWatchesReplay,
			Opens: x.Opens, Branch: answering, At: x.At, Until: b.Until.Source, View: x.View,
		}
		x.Class, x.Branch, x.At = w.VotesThenSees, shown, b.Until.Source
		p.add(x, voteMinutes-replayMinutes, w.PressReveal)
		p.add(replay, replayMinutes, []string{pressReplay})
	default:
		x.Class, x.Branch, x.Until = w.Foretells, shown, b.Until.Source
		p.add(x, voteMinutes, w.PressVote)
	}
}

// challenge adds a lesson's challenge, with the scenario and rules that it has there.
func (p *planner) challenge(c *lesson.Challenge) {
	f, ok := p.of.Figure(c.Figure.Source)
	if !ok {
		return
	}
	w := &p.words.Teach
	task := &pages.StageChallenge{
		Text: lesson.Plain(c.Ask.Source), Scenario: mainBranch(f.Text), Rules: strings.Split(strings.TrimSpace(c.Rules.Source), "\n"),
		Controls: challengeControls(c, f),
	}
	for _, may := range c.Told.May {
		task.Limits = append(task.Limits, strings.TrimSpace(may.Says+" "+may.Times)+".")
	}
	task.Limits = append(task.Limits, c.Told.Besides...)
	if c.Told.Chance != "" {
		task.Limits = append(task.Limits, c.Told.Chance)
	}
	x := pages.Stage{
		Heading: w.TriesHeading, Part: "challenge-" + c.Name.Source, Class: pages.Put(w.Tries, "ask", task.Text),
		Opens: p.run(f.Name), View: lesson.ReadOff(f.View), Challenge: task,
	}
	if c.Impossible && !p.held {
		x.Class += " " + pages.Put(impossibleForTeacher, "why", lesson.Plain(c.Won.Source))
		task.Limits = append(task.Limits, impossibleForStudents)
	}
	p.add(x, tryMinutes, w.PressTry)
}

// challengeControls lists the controls that a challenge has in its lesson, as a challenge entry's view does.
func challengeControls(c *lesson.Challenge, f *lesson.Figure) (controls []string) {
	for _, may := range c.Told.May {
		controls = append(controls, "budget "+may.Verb+" "+may.Says)
	}
	for _, act := range c.Acts {
		controls = append(controls, "act "+lesson.Plain(act.Label.Source)+" ;; "+strings.ReplaceAll(act.Do.String(), "\n", " ;; "))
	}
	for _, s := range c.Settings {
		verb := "set"
		if s.Nodes {
			verb = "cluster"
		}
		controls = append(controls, strings.Join(slices.Concat([]string{verb, s.Name, s.Own}, s.Values), " "))
	}
	if slices.ContainsFunc(f.View, func(v lesson.Text) bool { return v.Source == "outcomes" }) {
		controls = append(controls, "outcomes")
	}
	return controls
}

// afterMain matches what follows a scenario's main branch: other branches and recorded output.
var afterMain = regexp.MustCompile(`(?ms)^[ \t]*(branch\s|----).*`)

// mainBranch returns the part of a scenario that a challenge uses. A room takes no other branches, and they may hold the solution.
func mainBranch(text string) string {
	program, lines := scenario.CutProgram(text)
	return program + afterMain.ReplaceAllString(lines, "")
}

// incidents adds a vote for each incident, with the run's actions hidden.
func (p *planner) incidents(b *lesson.Incidents) {
	w := &p.words.Teach
	for i := range b.Runs {
		r := &b.Runs[i]
		x := pages.Stage{
			Heading: pages.Put(w.Incident, "number", strconv.Itoa(i+1)), Part: "incidents-" + strconv.Itoa(b.Number), Class: w.OnCall,
			Opens: p.run(r.Run), At: r.At.Source, View: append(lesson.ReadOff(b.View), pages.Curtain), Ask: roomQuestion(b.Ask, b.Answers(r)), Why: lesson.Plain(r.Why.Source), See: r.See.Source,
		}
		p.add(x, incidentMinutes, w.PressIncident)
	}
}

func (p *planner) run(name lesson.Text) string { return "lesson/" + p.of.ID + "/" + name.Source }

// roomQuestion converts a lesson's question to plain text for a room.
func roomQuestion(ask lesson.Text, options []lesson.Answer) pages.Question {
	q := pages.Question{Text: lesson.Plain(ask.Source)}
	for i, o := range options {
		q.Options = append(q.Options, lesson.Plain(o.Text.Source))
		if o.Right {
			q.Right = i + 1
		}
	}
	return q
}
