package routes

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"log/slog"
	"net/http"
	"strconv"
	"strings"
	"sync"

	"quorumlab/server/assets"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
	"quorumlab/server/internal/pages/home"
	"quorumlab/server/internal/pages/preview"
	"quorumlab/server/lesson"
)

// previews renders and caches the Open Graph images that chat apps show with links.
type previews struct {
	sync.Mutex
	studio *preview.Studio
	cache  map[preview.Card][]byte
}

// previewsMax is the cache size, in images of about 100 kB.
const previewsMax = 100

// homePreview names the default image.
const homePreview = "home"

// previewed sets the frame's preview image to the one for a page, such as "play/raft/leader-crash".
func (s *Server) previewed(r *http.Request, f pages.Frame, page string) pages.Frame {
	if s.Static {
		page = s.sharedPreview(page)
	}
	f.Picture = s.origin(r) + "/preview/" + page + ".png"
	return f
}

// preview serves a page's preview image.
func (s *Server) preview(w http.ResponseWriter, r *http.Request) {
	page, isPicture := strings.CutSuffix(r.PathValue("page"), ".png")
	card, ok := s.card(page)
	if !ok || !isPicture {
		http.Error(w, "preview image not found", http.StatusNotFound)
		return
	}
	picture, err := s.previews.render(card, s.Assets)
	if err != nil {
		s.Log.ErrorContext(r.Context(), "drawing a preview", slog.String("id", requestID(r)), slog.Any("error", err))
		http.Error(w, "cannot render the preview image", http.StatusInternalServerError)
		return
	}
	sum := sha256.Sum256(picture)
	etag := `"` + base64.RawURLEncoding.EncodeToString(sum[:12]) + `"`
	h := w.Header()
	h.Set("Cache-Control", "public, max-age=86400")
	h.Set("Cross-Origin-Resource-Policy", "cross-origin") // some chat apps are web pages
	h.Set("ETag", etag)
	if assets.Matches(r, etag) {
		w.WriteHeader(http.StatusNotModified)
		return
	}
	h.Set("Content-Type", "image/png")
	h.Set("Content-Length", strconv.Itoa(len(picture)))
	_, _ = w.Write(picture) // an error means that the client has disconnected
}

// render returns a card as PNG. It renders one at a time, so a client that requests many cannot starve other requests of CPU.
func (p *previews) render(card preview.Card, from *assets.Assets) ([]byte, error) {
	p.Lock()
	defer p.Unlock()
	if picture, ok := p.cache[card]; ok {
		return picture, nil
	}
	if p.studio == nil {
		studio, err := newStudio(from)
		if err != nil {
			return nil, err
		}
		p.studio = studio
	}
	picture, err := p.studio.Draw(card)
	if err != nil {
		return nil, err
	}
	if p.cache == nil || len(p.cache) == previewsMax {
		p.cache = make(map[preview.Card][]byte)
	}
	p.cache[card] = picture
	return picture, nil
}

// card returns the content of a page's preview image, or false if the page has none.
func (s *Server) card(page string) (preview.Card, bool) {
	kind, name, _ := strings.Cut(page, "/")
	switch kind {
	case homePreview:
		words := &s.words.Home
		figure := s.figureHTML(home.Place, home.Scenario, home.Pause, "")
		return preview.Card{Title: words.HeadingOne + " " + words.HeadingTwo, Text: words.Description, Figure: figure}, name == ""
	case "play":
		if p, ok := s.now().Catalog.Protocol(strings.TrimSuffix(name, catalog.SandboxName(""))); ok && p.Sandbox != nil {
			return preview.Card{Over: p.Title, Title: p.Sandbox.Question, Text: p.About, Figure: s.thumbnailHTML(catalog.ProtocolThumbnail(p.Name))}, true
		}
		of, ok := s.now().Catalog.Scenario(name)
		p, _ := s.now().Catalog.Protocol(of.Protocol)
		figure := s.figureHTML(catalog.InFrame, name, "", "")
		if name == s.featured.Name {
			figure = s.figureHTML(catalog.OnHome, name, s.Moment, "")
		}
		return preview.Card{Over: p.Title, Title: of.Heading(), Text: s.describe(of, p), Figure: figure}, ok
	case "lessons":
		id, language, _ := strings.Cut(name, "/")
		l, ok := s.now().lesson(id, cmp.Or(language, lesson.English))
		if !ok {
			return preview.Card{}, false
		}
		card := preview.Card{Over: s.words.Site.ALesson, Title: lesson.Plain(l.Head.Title.Source), Text: l.Lede()}
		for _, f := range l.Figures() {
			a := f.Attributes(l.ID)
			if card.Figure = s.figureHTML(catalog.InLesson, a["scenario"], a["at"], a["branch"]); card.Figure != "" {
				return card, true
			}
		}
		card.Figure = s.customLessonFigure(l)
		return card, true
	}
	return preview.Card{}, false
}

// customLessonFigure returns a picture for a lesson that the build has not prerendered: its first figure if that is the starter
// lesson's, or else the thumbnail of the figure's protocol.
func (s *Server) customLessonFigure(l *lesson.Lesson) string {
	figures := l.Figures()
	if len(figures) == 0 {
		return ""
	}
	first := figures[0]
	of, _ := s.now().Catalog.Scenario(first.Attributes(l.ID)["scenario"])
	return cmp.Or(s.thumbnailHTML(catalog.FigureThumbnail(first.Text, first.From.Source)), s.thumbnailHTML(catalog.ProtocolThumbnail(of.Protocol)))
}

// thumbnailHTML returns a thumbnail inside the wrapper element of a figure, or "" if there is none.
func (s *Server) thumbnailHTML(key string) string {
	if s.thumbnails[key] == "" {
		return ""
	}
	return `<div class="cluster">` + s.thumbnails[key] + `</div>`
}

// figureHTML returns a prerendered figure inside its wrapper element, or "" if there is none.
func (s *Server) figureHTML(place, scenario, at, branch string) string {
	first, ok := s.first(catalog.FirstKey(place, scenario, at, branch))
	if !ok {
		return ""
	}
	return `<div class="` + first.Class + `">` + strings.Join(first.Parts, "") + `</div>`
}
