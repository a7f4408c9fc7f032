package program

import (
	"bytes"
	"errors"
	"log/slog"
	"net"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/assets"
	server "quorumlab/server/routes"
)

func TestPagesAreTheSameWhetherLessonsArePreparedOnDemandOrAtTheStart(t *testing.T) {
	prereq.Require(t, prereq.Site)
	files, errFiles := assets.Embedded()
	playable, errCatalog := builtin()
	start := func(eager bool) (site string, paths []string) {
		c, questions, pending, err := builtinTexts()
		if err == nil && eager {
			pending, err = nil, pending.check()
		}
		if err := errors.Join(err, errFiles, errCatalog); err != nil {
			t.Fatal(err)
		}
		s, errServer := server.New(server.Config{
			Catalog: playable, Lessons: c, Interview: questions, Preparer: pending.prepare, Assets: files, URL: "https://quorumlab.example", Log: slog.New(slog.DiscardHandler),
		})
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err := errors.Join(err, errServer); err != nil {
			t.Fatal(err)
		}
		stopped := make(chan error)
		go func() { stopped <- s.Run(t.Context(), listener, nil) }()
		t.Cleanup(func() {
			if err := <-stopped; err != nil {
				t.Error(err)
			}
		})
		paths = []string{"/", "/lessons", "/map", "/teach", "/interview", "/interview/practice", "/find?q=leader"} // these prepare nothing
		for _, l := range c.Lessons() {
			paths = append(paths, "/teach/"+l.ID, "/lessons/"+l.ID)
		}
		for _, q := range questions.Questions() {
			paths = append(paths, "/interview/"+q.ID)
		}
		return "http://" + listener.Addr().String(), paths
	}
	eager, paths := start(true)
	lazy, _ := start(false)
	for _, path := range paths {
		_, want := get(t, eager+path)
		if r, got := get(t, lazy+path); r.StatusCode != 200 || !bytes.Equal(got, want) {
			t.Errorf("%s: %s with %d bytes, want the same %d bytes", path, r.Status, len(got), len(want))
		}
	}
}
