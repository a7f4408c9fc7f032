package routes

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/all"
	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/rooms"
	"quorumlab/server/rooms/journal"
)

func TestAnAssignmentsLinkLeadsToItsPageAlsoUnderAPath(t *testing.T) {
	t.Parallel()
	log := slog.New(slog.DiscardHandler)
	s := start(t, func(s *Server) {
		s.Rooms = rooms.New(rooms.Config{Journal: journal.Config{Dir: t.TempDir(), Log: log}, Protocol: all.Protocol, Log: log})
		s.site = withBasePath("/course", s.watch(secured(s.routes())))
	})
	create := func(work string) (made assignments.Created, status int) {
		body := fmt.Sprintf(`{"work":%q,"due":%d}`, work, time.Now().Add(time.Hour).UnixMilli())
		r, err := http.Post("http://"+s.site+"/course/rooms/assignments/create", "application/json", strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		defer r.Body.Close()
		if err := json.NewDecoder(r.Body).Decode(&made); err != nil {
			t.Fatal(err)
		}
		return made, r.StatusCode
	}
	if _, status := create("lab/missing"); status != http.StatusBadRequest {
		t.Errorf("assigning a lab that doesn't exist: status %d", status)
	}
	lab := builtInLabs(t)[0]
	made, _ := create("lab/" + lab.ID)
	if got, want := s.ask(t, "GET", "/course/assignments/"+made.ID).Header.Get("Location"), "/course/labs/"+lab.ID+"?assignment="+made.ID; got != want {
		t.Errorf("the link leads to %q, want %q", got, want)
	}
	if r := s.ask(t, "GET", "/course/assignments/"+made.ID[:20]); r.StatusCode != http.StatusNotFound || !strings.Contains(r.body, "whole link") {
		t.Errorf("a truncated link: status %d", r.StatusCode)
	}
	var m assignments.Material
	if err := json.Unmarshal([]byte(s.ask(t, "GET", "/course/assignments/material/"+made.Work).body), &m); err != nil || m.Spec != lab.ChecksText {
		t.Errorf("the material is %+v, %v", m, err)
	}
	if err := s.stop(); err != nil {
		t.Fatal(err)
	}
	if logged := s.logged.String(); strings.Contains(logged, made.ID) || !strings.Contains(logged, "/assignments/{id}") {
		t.Errorf("the log has:\n%s", logged)
	}
}
