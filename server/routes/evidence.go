package routes

import (
	"log/slog"
	"net/http"

	"quorumlab/server/internal/pages"
)

// evidenceIndex serves the list of all engines by their evidence.
func (s *Server) evidenceIndex(w http.ResponseWriter, r *http.Request) {
	s.page(w, r, http.StatusOK, pages.EvidenceIndex{
		Frame:     s.withStyles(s.reader(r, s.words.Evidence.Title, s.words.Evidence.Description), "evidence"),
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
	s.page(w, r, http.StatusOK, pages.EngineEvidence{Frame: s.withStyles(frame, "evidence"), Protocol: p}.Page())
}
