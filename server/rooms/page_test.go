package rooms

import (
	"strings"
	"testing"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

func TestOnlyAPageOfThisSiteCanShowARoom(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	host := s.opened()
	for page, valid := range map[string]bool{
		"/play/raft": true, "/play/lesson/elections/first-vote": true, "/play/mine/%C3%A9t%C3%A9": true, "/design": true, "/labs/new": true,
		"/roles/raft-small": true, "/roles": false,
		"https://example.test/play/raft": false, "//example.test/play/raft": false, `/play/\example.test`: false, "play/raft": false,
		"/play": false, "/play//raft": false, "/play/../room": false, "/play/%2E%2E/room": false, "/play/raft?at=1s": false,
		"/play/raft#1.x": false, "/play/raft\n": false, "/about": false, "/play/" + strings.Repeat("a", maxPageLength): false,
	} {
		for _, in := range []*wire.Pass{nil, &host} {
			_, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, Page: page, In: in})
			if (status == 200) != valid || !valid && no.Say != errPage.Error() {
				t.Errorf("%.40q: %d %+v", page, status, no)
			}
		}
	}
}

func TestACodeLeadsToThePageThatShowsTheRoomNow(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	host, _, _ := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, Page: "/play/mutex"})
	leadsTo := func(page string) {
		t.Helper()
		s.until("the code and the pass lead to "+jsonOf(page), func() bool {
			to, _, _ := post[wire.Leads](s, "/rooms/code", wire.Joining{Code: host.Code})
			own, _, _ := post[wire.Rooms](s, "/rooms/kept", wire.Asking{Passes: []wire.Pass{host}})
			return to.Page == page && own.Rooms[0].Page == page
		})
	}
	leadsTo("/play/mutex")
	for _, page := range []string{"", "/play/mutex/contention"} {
		s.post("/rooms", wire.Opening{Scenario: sample, Page: page, In: &host})
		leadsTo(page)
	}
	s.post("/rooms/end", host)
	leadsTo("")
}

func TestOnlyAClassOnAPageAsksItsGuestsForAName(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	for _, c := range []struct {
		page  string
		can   roomlog.Can
		named bool
	}{
		{"/play/mutex", roomlog.CanWatch, true},
		{"/play/mutex", roomlog.CanWatch | roomlog.CanAct, true},
		{"/play/mutex", roomlog.CanWatch | roomlog.CanAct | roomlog.CanDrive, false},
		{"", roomlog.CanWatch, false}, // the room's own page always asks
	} {
		pass, _, _ := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, Page: c.page, Can: int(c.can)})
		to, _, _ := post[wire.Leads](s, "/rooms/code", wire.Joining{Code: pass.Code})
		if want := (wire.Leads{Page: c.page, Named: c.named}); to != want {
			t.Errorf("with rights %v, the code leads to %+v, want %+v", c.can, to, want)
		}
	}
}

func TestARoomKeepsItsPageAfterAChangeOfSettings(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass, _, _ := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, Page: "/play/mutex", V: 5})
	s.enter(pass).must(revise(0, "cluster mutex nodes=4\n"))
	if to, _, _ := post[wire.Leads](s, "/rooms/code", wire.Joining{Code: pass.Code}); to.Page != "/play/mutex" {
		t.Errorf("the code leads to %q", to.Page)
	}
}

func TestAPageMayHaveTheBasePath(t *testing.T) {
	t.Parallel()
	s := open(t, func(c *Config) { c.URL = "http://127.0.0.1/lab" })
	for page, valid := range map[string]bool{"/lab/play/raft": true, "/labs/new": true, "/lab/about": false, "/other/design": false} {
		if _, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, Page: page}); (status == 200) != valid {
			t.Errorf("%s: %d %+v", page, status, no)
		}
	}
}
