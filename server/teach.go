package server

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"

	"quorumlab/server/catalog"
	"quorumlab/server/lesson"
	"quorumlab/server/pages"
)

// generalPlan is the value of ?plan= in the links of the plan that belongs to no lesson. With it, Invite opens a class room.
const generalPlan = "class"

// teach serves the guide for teachers.
func (s *Server) teach(w http.ResponseWriter, r *http.Request) {
	words := &s.words.Teach
	page := pages.Teach{
		Frame:     s.roomed(s.figured(s.reader(r, words.Title, words.Description))),
		Addresses: s.reachable(r),
		Told:      s.URL != "",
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
	page.Parts = catalog.Parts(s.now().path)
	s.page(w, r, http.StatusOK, page.Page())
}

// teachLesson serves the class plan for one lesson.
func (s *Server) teachLesson(w http.ResponseWriter, r *http.Request) {
	now := s.now()
	l, ok := now.lesson(r.PathValue("id"), lesson.English)
	if !ok {
		f := &s.words.Failure
		s.missing(w, r, f.NoLesson, pages.Put(f.NoLessonCalled, "name", r.PathValue("id")))
		return
	}
	words, path := &s.words.Teach, now.path
	page := pages.TeachLesson{
		Frame: s.reader(r, pages.Put(words.PlanOf, "lesson", l.Name()), words.PlansAbout),
		Of:    path[slices.IndexFunc(path, func(o catalog.Lesson) bool { return o.ID == l.ID })],
		Plan:  s.planOf(l),
		Parts: catalog.Parts(path),
	}
	page.Assignable = s.offerAssign(r, "lesson/"+l.ID)
	page.Styles = append(page.Styles, s.files.RoomStyles)
	s.page(w, r, http.StatusOK, page.Page())
}

// Class time, in minutes, for a vote on a prediction, a vote on an incident, the rounds of "Play a node", and a challenge.
const (
	voteMinutes     = 12
	incidentMinutes = 3
	rolesMinutes    = 15
	tryMinutes      = 15
)

// playedInClass names the protocol whose nodes a class plays, by lesson.
var playedInClass = map[string]string{
	"two-phase-commit": "twophase", "saga-orchestrated": "saga", "elections": "raft-small", "replicated-log": "raft-small", "paxos": "paxos",
}

// A planner builds a class plan from a lesson, one stage at a time.
type planner struct {
	*Server
	of   *lesson.Lesson
	runs []string // the scenarios that the room has so far
	plan []pages.Stage
}

// planOf builds the class plan for a lesson. Each prediction becomes a vote that the room's run then answers. If it needs several
// branches or two runs, the class votes in the room and sees them on the lesson page. Each incident becomes a vote on a finished
// run. After the last run the class may play the nodes at tables. The plan ends with everyone trying the first challenge.
func (s *Server) planOf(l *lesson.Lesson) []pages.Stage {
	w, p := &s.words.Teach, planner{Server: s, of: l}
	for _, b := range l.Blocks {
		switch b := b.(type) {
		case *lesson.Predict:
			p.predict(b)
		case *lesson.Incidents:
			p.incidents(b)
		}
	}
	if protocol := playedInClass[l.ID]; protocol != "" && len(p.runs) > 0 {
		p.add(pages.Stage{Heading: w.RolesHeading, Class: w.PlaysRoles, Roles: protocol}, rolesMinutes, w.PressRoles)
	}
	if cs := l.Challenges(); len(cs) > 0 {
		presses := w.PressTry
		if len(p.runs) > 0 {
			presses = slices.Concat(w.PressLesson, presses)
		}
		p.add(pages.Stage{Heading: w.TriesHeading, Part: "challenge-" + cs[0].Name.Source, Class: pages.Put(w.Tries, "ask", lesson.Plain(cs[0].Ask.Source))}, tryMinutes, presses)
	}
	return p.plan
}

func (p *planner) add(x pages.Stage, minutes int, presses []string) {
	at := 0
	if len(p.plan) > 0 {
		at = p.plan[len(p.plan)-1].To
	}
	x.From, x.To, x.Lesson, x.Name, x.Plan = at, at+minutes, p.of.ID, p.of.Name(), p.of.ID
	x.Presses = slices.Concat(stepsToReach(&p.words.Teach, p.plan, x), presses)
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
	onPage := w.PressLook
	if b.Saw.Ask.Source != "" {
		onPage = slices.Concat(onPage, w.PressSaw)
	}
	run := p.run(f.Name)
	oneRun := b.Branch.Source == "" && f.Branch.Source == "" && f.Against.Source == "" && f.Curtain == nil
	if oneRun && (b.Branching() || len(f.Compare) == 0) && p.fitInOneRoom(append(p.runs, run)) {
		p.runs = append(p.runs, run)
		x.Opens, x.At, x.View = run, b.From.Source, lesson.ReadOff(f.View)
	}
	var presses []string
	switch {
	case x.Opens != "" && !b.Branching():
		x.Class, x.Until, presses = w.Foretells, b.Until.Source, w.PressVote
	case x.Opens != "":
		x.Class, presses = w.VotesThenSees, slices.Concat(w.PressReveal, w.PressLesson, onPage)
	case len(p.runs) > 0:
		x.Class, presses = w.SeesThenVotes, slices.Concat(w.PressLesson, []string{w.PressRoom}, w.PressReveal, w.PressLesson, onPage)
	default: // there is no room yet
		x.Class, presses = w.Sees, onPage
	}
	p.add(x, voteMinutes, presses)
}

// incidents adds a vote for each incident, with the run's actions hidden. It stops at the first run that the room cannot hold;
// students play the rest by themselves.
func (p *planner) incidents(b *lesson.Incidents) {
	w := &p.words.Teach
	for i := range b.Runs {
		r := &b.Runs[i]
		run := p.run(r.Run)
		if !p.fitInOneRoom(append(p.runs, run)) {
			return
		}
		p.runs = append(p.runs, run)
		x := pages.Stage{
			Heading: pages.Put(w.Incident, "number", strconv.Itoa(i+1)), Part: "incidents-" + strconv.Itoa(b.Number), Class: w.OnCall,
			Opens: run, At: r.At.Source, View: append(lesson.ReadOff(b.View), pages.Curtain), Ask: roomQuestion(b.Ask, b.Answers(r)), Why: lesson.Plain(r.Why.Source), See: r.See.Source,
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

// fitInOneRoom reports whether one room can hold all of the runs.
func (s *Server) fitInOneRoom(runs []string) bool {
	if s.Rooms == nil || s.Rooms.Together == nil {
		return true
	}
	var protocols []string
	for _, name := range runs {
		if x, ok := s.now().Catalog.Scenario(name); ok {
			protocols = append(protocols, x.Protocol)
		}
	}
	return s.Rooms.Together(protocols)
}

// stepsToReach returns the buttons that a teacher presses to reach the next stage. The first run opens the room, which links to
// every later stage. After a stage on a lesson page, the teacher returns to the room first.
func stepsToReach(w *pages.TeachWords, before []pages.Stage, next pages.Stage) []string {
	switch {
	case !slices.ContainsFunc(before, func(x pages.Stage) bool { return x.Opens != "" }):
		if next.Opens == "" {
			return nil
		}
		return []string{cmp.Or(w.PressInvite, w.PressRoom)}
	case slices.ContainsFunc(before[len(before)-1].Presses, func(press string) bool { return slices.Contains(w.PressLesson, press) }):
		return []string{w.PressRoom, w.PressNext}
	}
	return []string{w.PressNext}
}
