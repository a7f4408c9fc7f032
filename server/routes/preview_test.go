package routes

import (
	"image/png"
	"net/http"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/assets"
	"quorumlab/server/assets/manifest"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
)

// previewAssets returns assets with the fonts and colors that link previews need.
func previewAssets(t *testing.T) *assets.Assets {
	t.Helper()
	prereq.Require(t, prereq.NodeModules)
	m, dist := &manifest.Manifest{}, fstest.MapFS{}
	for name, path := range map[string]string{
		"quorumlab.css":                          "../../web/styles/tokens.css",
		"home.css":                               "../../web/styles/home.css",
		"source-serif-4-latin-wght-normal.woff2": "../../web/node_modules/@fontsource-variable/source-serif-4/files/source-serif-4-latin-wght-normal.woff2",
		"atkinson-hyperlegible-next-latin-wght-normal.woff2": "../../web/node_modules/@fontsource-variable/atkinson-hyperlegible-next/files/atkinson-hyperlegible-next-latin-wght-normal.woff2",
	} {
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		dist[name] = &fstest.MapFile{Data: data}
		m.Files = append(m.Files, manifest.File{Name: name, Path: name, Size: len(data)})
	}
	dir := t.TempDir()
	if err := m.Write(dir); err != nil {
		t.Fatal(err)
	}
	listed, err := os.ReadFile(dir + "/" + manifest.FileName)
	if err != nil {
		t.Fatal(err)
	}
	dist[manifest.FileName] = &fstest.MapFile{Data: listed}
	a, err := assets.New(dist)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func TestEachPageHasALinkPreviewImage(t *testing.T) {
	s := start(t, func(s *Server) { s.Assets = previewAssets(t) })
	pictures := make(map[string]string)
	for page, at := range map[string]string{"/play/raft/leader-crash": "play/raft/leader-crash", "/embed/raft/leader-crash?at=5ms": "play/raft/leader-crash", "/": "home", "/play": "home"} {
		picture := "/preview/" + at + ".png"
		has(t, s, page, `<meta property="og:image" content="https://quorumlab.example`+picture+`">`, `content="1200"`, `content="630"`, `<meta property="og:image:alt" content="`, `content="summary_large_image"`)
		head, r := s.ask(t, "HEAD", picture), s.ask(t, "GET", picture)
		if r.StatusCode != http.StatusOK || r.Header.Get("Content-Type") != "image/png" || head.Header.Get("Content-Length") != r.Header.Get("Content-Length") || head.body != "" {
			t.Fatalf("%s: %d %v; HEAD returned %v", picture, r.StatusCode, r.Header, head.Header)
		}
		if drawn, err := png.DecodeConfig(strings.NewReader(r.body)); err != nil || drawn.Width != 1200 || drawn.Height != 630 {
			t.Errorf("%s: %+v, %v", picture, drawn, err)
		}
		pictures[at] = r.body
	}
	if pictures["home"] == pictures["play/raft/leader-crash"] {
		t.Error("a scenario has the home page's preview image")
	}
	for _, none := range []string{"play/raft/no-such", "play/raft/leader-crash", "lessons/none", "home/x", ""} {
		if r := s.ask(t, "GET", "/preview/"+none); r.StatusCode != http.StatusNotFound {
			t.Errorf("/preview/%s: %d", none, r.StatusCode)
		}
	}
}

func TestALessonWithoutPrerenderedFiguresIsPreviewedWithAThumbnail(t *testing.T) {
	s := start(t, withLessons(t))
	l := s.Lessons.Lessons()[0]
	l.Head.Title.Source = "Why `acks=1` *loses* data"
	has(t, s, "/lessons/"+l.ID, `<meta property="og:title" content="Why acks=1 loses data">`)
	first := l.Figures()[0]
	of, _ := s.Catalog.Scenario(first.Attributes(l.ID)["scenario"])
	s.first = func(string) (pages.First, bool) { return pages.First{}, false }
	s.thumbnails = make(map[string]string)
	for _, key := range []string{catalog.ProtocolThumbnail(of.Protocol), catalog.FigureThumbnail(first.Text, first.From.Source)} {
		s.thumbnails[key] = key
		if card, _ := s.card("lessons/" + l.ID); card.Title != "Why acks=1 loses data" || !strings.Contains(card.Figure, key) {
			t.Errorf("got %+v, want the thumbnail %q", card, key)
		}
	}
}
