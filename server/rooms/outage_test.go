package rooms

import (
	"net/http"
	"sync"
	"testing"

	"quorumlab/server/internal/storage/pgtest"
	"quorumlab/server/rooms/wire"
)

func TestRequestsWaitWhileTheDatabaseIsAway(t *testing.T) {
	t.Parallel()
	url, _, gate := pgtest.Gated(t)
	s := open(t, onPostgres(url))
	pass := s.opened()
	teacher := s.enter(pass)
	gate.Cut(true)
	s.until("the server notices", func() bool { return s.h.Ready() != nil })
	var all, began sync.WaitGroup
	for what, ask := range map[string]func() (wire.Refusal, int){
		"joining": func() (wire.Refusal, int) {
			_, no, status := s.post("/rooms/join", wire.Joining{Code: pass.Code, Name: "Ben"})
			return no, status
		},
		"looking up the code": func() (wire.Refusal, int) {
			_, no, status := post[wire.Leads](s, "/rooms/code", wire.Joining{Code: pass.Code})
			return no, status
		},
		"opening": func() (wire.Refusal, int) {
			_, no, status := s.post("/rooms", wire.Opening{Name: "Cleo", Scenario: sample})
			return no, status
		},
		"continuing in a new room": func() (wire.Refusal, int) {
			_, no, status := s.post("/rooms", wire.Opening{Scenario: sample, In: &pass})
			return no, status
		},
		"listing rooms": func() (wire.Refusal, int) {
			_, no, status := post[wire.Rooms](s, "/rooms/kept", wire.Asking{Passes: []wire.Pass{pass}})
			return no, status
		},
	} {
		began.Add(1)
		all.Go(func() {
			began.Done()
			if no, status := ask(); status != 200 {
				t.Errorf("%s: %d %+v", what, status, no)
			}
		})
	}
	began.Wait()
	gate.Cut(false)
	all.Wait()
	teacher.do(`"is":"play"`)
	teacher.hearOwn()
}

func TestARoomReportsAFullLogStoreAndResumesWhenThereIsSpace(t *testing.T) {
	t.Parallel()
	url := pgtest.URL(t)
	s := open(t, onPostgres(url))
	pass := s.opened()
	teacher := s.enter(pass)
	teacher.has(2)
	free := pgtest.Fill(t, url)
	state := func(is string) {
		t.Helper()
		for {
			var w wire.State
			if mustRead(t, teacher.hear("state").text, &w); w.Is == is {
				return
			}
		}
	}

	k := teacher.do(`"is":"play"`)
	if no := teacher.hear("no"); no.K != k || no.Code != wire.NoRoom || no.Say != diskFull {
		t.Errorf("an action got %s", no.text)
	}
	state(wire.NoRoom)
	if _, no, status := s.post("/rooms/join", wire.Joining{Code: pass.Code, Name: "Ben"}); status != http.StatusInsufficientStorage || no.Say != diskFull {
		t.Errorf("joining: %d %+v", status, no)
	}
	s.enterAs(wire.Hello{M: "hello", V: 1, Code: pass.Code}).has(2) // the existing log is still readable
	free()
	state(wire.Well)
	teacher.do(`"is":"play"`)
	teacher.hearOwn()
}
