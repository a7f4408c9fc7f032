package routes

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/pages"
)

func TestTheAssignFormPreselectsWorkAndCanBeFound(t *testing.T) {
	s := start(t, nil)
	has(t, s, "/assignments?work=lab/unique-ids&class=ROOM", `value="lab/unique-ids" data-page="/labs/unique-ids" selected`)
	has(t, s, "/assignments?work=lab/%3Cb%3E", "This site has no “lab/&lt;b&gt;” to assign")
	for _, path := range []string{"/teach", "/find?q=homework", "/find?q=assignment"} {
		has(t, s, path, `href="/assignments"`)
	}
}

func TestTheTeachersOwnWorkComesFirst(t *testing.T) {
	work := func(name string, custom bool) assignable {
		return assignable{Material: assignments.Material{Work: name, Title: name}, Custom: custom}
	}
	var got []string
	for _, g := range workGroups(pages.English().Assign, []assignable{work("lab/a", false), work("lab/b", true), work("design/c", false), work("design/d", true)}) {
		got = append(got, "|")
		for _, choice := range g.Work {
			got = append(got, choice.Title)
		}
	}
	if want := []string{"|", "Lab: lab/b", "Design exercise: design/d", "|", "lab/a", "|", "design/c"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAssignIsOfferedExceptToStudentsInRoomsAndInExports(t *testing.T) {
	s, exported := start(t, nil), start(t, func(s *Server) { s.Static = true })
	has(t, s, "/labs/unique-ids", `href="/assignments?work=lab%2Funique-ids"`)
	has(t, s, "/design?exercise=chat", `href="/assignments?work=design%2Fchat"`)
	for server, paths := range map[*started][]string{
		s:        {"/labs/unique-ids?assignment=A", "/labs/unique-ids?room=KHD472M", "/labs/new", "/design", "/design?exercise=chat&assignment=A"},
		exported: {"/labs/unique-ids", "/design?exercise=chat", "/teach", "/find?q=homework"},
	} {
		for _, path := range paths {
			if r := server.ask(t, "GET", path); r.StatusCode != http.StatusOK || strings.Contains(r.body, `href="/assignments`) {
				t.Errorf("%s (exported: %t) has status %d, or links to the form", path, server.Static, r.StatusCode)
			}
		}
	}
}

func TestAnAssignmentsLinksUseThePublicAddress(t *testing.T) {
	for url, want := range map[string]string{
		"https://quorumlab.example": `{"address":"https://quorumlab.example","near":false}`,
		"http://192.168.1.5:8080":   `{"address":"http://192.168.1.5:8080","near":true}`,
		"":                          `{"address":"","near":false}`, // it listens on the loopback address
	} {
		has(t, start(t, func(s *Server) { s.URL = url }), "/assignments/address", want)
	}
}
