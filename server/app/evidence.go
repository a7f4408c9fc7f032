package app

import (
	"log/slog"
	"net/http"

	"quorumlab/server/internal/pages"
)

// evidenceIndex serves the list of all engines by their evidence.
func (s *Server) evidenceIndex(w http.ResponseWriter, r *http.Request) {
	s.page(w, r, http.StatusOK, pages.EvidenceIndex{
		Frame:     s.withEvidenceStyles(r, s.reader(r, s.words.Evidence.Title, s.words.Evidence.Description)),
		Protocols: s.now().Catalog.Protocols(),
	}.Page())
}

// evidence serves an engine's recorded scenarios. For an engine without any, it redirects to its entry in the list.
func (s *Server) evidence(w http.ResponseWriter, r *http.Request) {
	p, ok := s.protocol(w, r)
	if !ok {
		return
	}
	if err := p.Evidence.Err(); err != nil {
		s.Log.WarnContext(r.Context(), "skipping unreadable records", slog.String("protocol", p.Name), slog.Any("error", err))
	}
	if !p.Evidence.Checked() {
		http.Redirect(w, r, p.EvidencePath(), http.StatusFound)
		return
	}
	words := &s.words.Evidence
	frame := s.reader(r, pages.Put(words.EngineTitle, "protocol", p.Title), pages.Put(words.EngineDescription, "program", p.Evidence.Programs()))
	s.page(w, r, http.StatusOK, pages.EngineEvidence{Frame: s.withEvidenceStyles(r, frame), Protocol: p}.Page())
}

// withEvidenceStyles adds evidence.css to a frame. Assets from an earlier build lack it, and the pages are readable without it.
func (s *Server) withEvidenceStyles(r *http.Request, f pages.Frame) pages.Frame {
	if sheet, err := s.Assets.URL("evidence.css"); err == nil {
		f.Styles = append(f.Styles, sheet)
	} else {
		s.Log.WarnContext(r.Context(), "serving evidence without its style sheet", slog.Any("error", err))
	}
	return f
}
