package routes

import (
	"fmt"
	"io"
	"net/http"
)

// healthz is the liveness probe. It checks only that the process responds, because a restart would fix nothing else.
func (s *Server) healthz(w http.ResponseWriter, r *http.Request) { health(w, http.StatusOK, "ok") }

// readyz is the readiness probe. It fails while room actions cannot be saved, and once shutdown has begun. With exclude=rooms it
// ignores rooms, so that a full log store does not stop every server that shares it from serving pages.
func (s *Server) readyz(w http.ResponseWriter, r *http.Request) {
	rooms := s.Rooms != nil || s.Assets.Provisional()
	for _, part := range r.URL.Query()["exclude"] {
		if part != "rooms" {
			health(w, http.StatusBadRequest, fmt.Sprintf("cannot exclude %q: only exclude=rooms is supported", part))
			return
		}
		rooms = false
	}
	if s.stopping.Load() {
		health(w, http.StatusServiceUnavailable, "shutting down")
		return
	}
	if rooms && s.Rooms == nil {
		health(w, http.StatusServiceUnavailable, "rooms: "+stillCompiling)
		return
	}
	if rooms {
		if err := s.Rooms.Ready(); err != nil {
			health(w, http.StatusServiceUnavailable, "rooms: "+err.Error())
			return
		}
	}
	health(w, http.StatusOK, "ready")
}

func health(w http.ResponseWriter, status int, text string) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	_, _ = io.WriteString(w, text+"\n") // net/http drops the body for HEAD
}
