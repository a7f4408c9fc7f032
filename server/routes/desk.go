package routes

import (
	"net/http"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages/desk"
	"quorumlab/server/lesson"
)

// desk serves the teacher's desk.
func (s *Server) desk(w http.ResponseWriter, r *http.Request) {
	words, now := &s.words.Teach, s.now()
	page := desk.Page{
		Frame:     s.withBundle(s.roomed(s.reader(r, words.Title, words.Description)), "desk"),
		Groups:    catalog.Parts(now.path),
		Outlines:  map[string]desk.Outline{},
		Addresses: s.reachable(r),
	}
	if now.Lessons != nil {
		for _, l := range now.Lessons.Lessons() {
			page.Outlines[l.ID] = outlineOf(l)
		}
	}
	if now.hasGeneralPlan() {
		page.General = generalPlan
	}
	s.page(w, r, http.StatusOK, page.HTML())
}

// setupGuide serves the setup guide for teachers.
func (s *Server) setupGuide(w http.ResponseWriter, r *http.Request) {
	page := desk.Guide{Frame: s.reader(r, desk.GuideTitle, desk.GuideDescription), Addresses: s.reachable(r)}
	s.page(w, r, http.StatusOK, page.HTML())
}

// outlineOf summarizes the plan that planOf builds. Unlike planOf it needs no prepared lesson, so the desk runs no scenario.
func outlineOf(l *lesson.Lesson) (o desk.Outline) {
	for _, b := range l.Blocks {
		switch b := b.(type) {
		case *lesson.Predict:
			if b.Counts() {
				o.Polls++
				o.Minutes += voteMinutes
			}
		case *lesson.Incidents:
			o.Polls += len(b.Runs)
			o.Minutes += len(b.Runs) * incidentMinutes
		}
	}
	if playedInClass[l.ID] != "" && o.Polls > 0 {
		o.Roles = true
		o.Minutes += rolesMinutes
	}
	if len(l.Challenges()) > 0 {
		o.Challenge = true
		o.Minutes += tryMinutes
	}
	return o
}
