package rooms

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"time"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/rooms/wire"
)

const (
	bodyMax    = 64 << 10
	answerTime = 10 * time.Second // for who waits for the log, and asks again by himself
	patience   = 45 * time.Second // for who has pressed a button: less than the minute that proxies give an answer
)

// A Router takes routes, as an [http.ServeMux] does.
type Router interface {
	Handle(pattern string, handler http.Handler)
	HandleFunc(pattern string, handler func(http.ResponseWriter, *http.Request))
}

// Route adds what the rooms answer to a site.
func (h *Rooms) Route(mux Router) {
	mux.HandleFunc("POST /rooms", answering(h, h.opened))
	mux.HandleFunc("POST /rooms/code", answering(h, h.checkCode))
	mux.HandleFunc("POST /rooms/join", answering(h, h.joined))
	mux.HandleFunc("POST /rooms/move", answering(h, h.redeemTransfer))
	mux.HandleFunc("POST /rooms/kept", answering(h, h.kept))
	mux.HandleFunc("POST /rooms/log", answering(h, h.whole))
	mux.HandleFunc("POST /rooms/end", answering(h, h.ended))
	mux.HandleFunc("POST /rooms/results", answering(h, h.results))
	mux.HandleFunc("POST /rooms/attempt", answering(h, h.attempt))
	mux.HandleFunc("POST /rooms/forget", answering(h, h.forgetStudent))
	mux.HandleFunc("GET /ws", h.connect)
	mux.HandleFunc("GET /builds/{build}", h.serveBuild)
	mux.HandleFunc("GET /builds/{build}/{file}", h.serveBuild)
}

// A refusal is an answer that a person can do something with.
type refusal struct {
	status int
	wire.Refusal
}

func (r refusal) Error() string { return r.Say }

func refused(status int, code, format string, v ...any) error {
	return refusal{status, wire.Refusal{Code: code, Say: fmt.Sprintf(format, v...)}}
}

var errTooLarge = refused(http.StatusBadRequest, string(roomlog.Malformed), "%s", tooLarge.Say)

// voided is a refusal by the fold.
func voided(v roomlog.Void) error {
	return refused(http.StatusConflict, string(v.Reason), "%s", v.Say)
}

// answering handles requests in JSON.
func answering[T, A any](h *Rooms, do func(ctx context.Context, from string, body T) (A, error)) http.HandlerFunc {
	return receiving(h, func(ctx context.Context, from string, body T) (said A, err error) {
		if err := h.opens(ctx); err != nil {
			return said, err
		}
		return do(ctx, from, body)
	})
}

// receiving is like answering, but doesn't wait for the log store.
func receiving[T, A any](h *Rooms, do func(ctx context.Context, from string, body T) (A, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var body T
		err := h.read(w, r, &body)
		ctx, cancel := context.WithTimeout(r.Context(), patience)
		defer cancel()
		var said A
		if err == nil {
			said, err = do(ctx, h.address(r), body)
		}
		h.answer(w, r, said, err)
	}
}

func (h *Rooms) read(w http.ResponseWriter, r *http.Request, body any) error {
	if !h.ours(r) {
		return refused(http.StatusForbidden, "origin", "Cross-origin request rejected. Create or join rooms from this site's own pages.")
	}
	limit := int64(bodyMax)
	opening, opens := body.(*wire.Opening)
	_, assigned := body.(*assignments.Request)
	_, forClass := body.(*classes.Request)
	if opens || assigned || forClass {
		limit = readMax
	}
	decoder := json.NewDecoder(http.MaxBytesReader(w, r.Body, limit))
	err := decoder.Decode(body)
	h.pools.count(int(decoder.InputOffset()))
	_, over := errors.AsType[*http.MaxBytesError](err)
	if opens && (over || scenarioFits(opening.Scenario).Reason != "") {
		return errTooLarge
	}
	if forClass && over {
		return classes.ErrTooLarge
	}
	if assigned && over {
		return assignments.ErrTooLarge
	}
	if err != nil {
		return refused(http.StatusBadRequest, string(roomlog.Malformed), "Invalid request: %v.", err)
	}
	return nil
}

// opens waits until the log store is open, or it is known that it does not.
func (h *Rooms) opens(ctx context.Context) error {
	select {
	case <-h.tried:
	case <-ctx.Done():
	}
	if err := h.open(); err != nil {
		return refused(http.StatusServiceUnavailable, wire.Down, "Rooms and assignments are temporarily unavailable: %v. Try again soon.", err)
	}
	return nil
}

// ours reports whether a page of this site asks, or no page at all.
func (h *Rooms) ours(r *http.Request) bool {
	origin := r.Header.Get("Origin")
	if origin == "" {
		return true
	}
	u, err := url.Parse(origin)
	return err == nil && u.Host != "" && (strings.EqualFold(u.Host, r.Host) || strings.EqualFold(u.Host, h.host))
}

func (h *Rooms) answer(w http.ResponseWriter, r *http.Request, said any, err error) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	if zip, ok := said.(zipFile); ok && err == nil {
		w.Header().Set("Content-Type", "application/zip")
		w.Header().Set("Content-Disposition", `attachment; filename="submissions.zip"`)
		_, _ = w.Write(zip) // an error means that the client has disconnected
		return
	}
	if err == nil {
		_ = json.NewEncoder(w).Encode(said) // an error is the client gone
		return
	}
	var no refusal
	var bye farewell
	var assigned assignments.Refusal
	switch {
	case errors.As(err, &no):
	case errors.As(err, &assigned):
		no = refusal{assigned.Status, wire.Refusal{Code: assigned.Code, Say: assigned.Say}}
	case errors.As(err, &bye):
		no = bye.refusal()
	default:
		v := meant(err)
		no = refusal{http.StatusServiceUnavailable, wire.Refusal{Code: string(v.Reason), Say: v.Say}}
		switch v.Reason {
		case wire.NoRoom:
			no.status = http.StatusInsufficientStorage
		case wire.Down:
			h.Log.ErrorContext(r.Context(), "rooms: request failed", slog.String("path", r.URL.Path), slog.Any("error", err))
		}
	}
	h.metrics.refused.WithLabelValues(no.Code).Inc()
	w.WriteHeader(no.status)
	_ = json.NewEncoder(w).Encode(map[string]wire.Refusal{"error": no.Refusal})
}
