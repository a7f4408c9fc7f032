package routes

import (
	"net/http"
	"slices"
	"strconv"
	"strings"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
)

// assignForm serves the teacher's form. ?work= preselects what to assign.
func (s *Server) assignForm(w http.ResponseWriter, r *http.Request) {
	words, query := s.words.Assign, r.URL.Query()
	all := s.assignable()
	page := pages.Assign{Frame: s.reader(r, words.Title, words.Description), Groups: workGroups(words, all)}
	if s.Rooms != nil {
		page.KeepDays = int(s.Rooms.KeepWork.Hours() / 24)
	}
	if work := query.Get("work"); slices.ContainsFunc(all, func(a assignable) bool { return a.Work == work }) {
		page.Chosen = work
	} else {
		page.Unknown = work
	}
	page.Frame = s.withBundle(page.Frame, "assign")
	s.page(w, r, http.StatusOK, page.Page())
}

// workGroups puts the teacher's own work first, and the rest by kind. It omits empty groups.
func workGroups(words *pages.AssignWords, all []assignable) []pages.WorkGroup {
	groups := []pages.WorkGroup{{Label: words.Own}, {Label: words.Labs}, {Label: words.Lessons}, {Label: words.Designs}}
	for _, a := range all {
		kind := slices.Index([]string{"lab", "lesson", "design"}, a.kind())
		group, title := &groups[1+kind], a.Title
		if a.Custom {
			group, title = &groups[0], pages.Put(words.OwnTitles[kind], "title", title)
		}
		if a.Minutes > 0 {
			title = pages.Put(words.Timed, "title", title, "minutes", strconv.Itoa(a.Minutes))
		}
		group.Work = append(group.Work, pages.WorkChoice{Work: a.Work, Title: title, Page: a.Page, Grading: words.Grading[kind]})
	}
	return slices.DeleteFunc(groups, func(g pages.WorkGroup) bool { return len(g.Work) == 0 })
}

// publicAddress tells the teacher's pages which address to put in an assignment's links. It is the one in a room's invitation.
func (s *Server) publicAddress(w http.ResponseWriter, r *http.Request) {
	var site struct {
		Address string `json:"address"` // "" if no other device can reach the server
		Near    bool   `json:"near"`    // it is in a private network
	}
	if all := s.reachable(r); len(all) > 0 {
		_, host, _ := strings.Cut(all[0], "://")
		site.Address, site.Near = all[0], isNear(host)
	}
	w.Header().Set("Content-Type", "application/json")
	s.answer(w, r, http.StatusOK, asJSON(site))
}

// offerAssign returns work if its page should link to the form. It shouldn't on an exported site, in a room, or for a student who is
// working on an assignment.
func (s *Server) offerAssign(r *http.Request, work string) string {
	if s.Static || namesRoom(r) || r.URL.Query().Has("assignment") {
		return ""
	}
	return work
}

// assignSearchPages describes the form to the finder.
func (s *Server) assignSearchPages() []catalog.Page {
	if s.Static {
		return nil
	}
	words := s.words.Assign
	return []catalog.Page{{Path: "/assignments", Name: words.Title, Says: words.Description, Asked: []string{words.Asked}}}
}
