package rooms

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// A room is run by the engines with which it was opened, also when the servers have others by then: each server puts its own
// beside the logs. Those that it has put there lately are not another's to take away, whether a room needs them yet or not.
const (
	renewTime  = 12 * time.Hour
	spareTime  = 2 * renewTime
	heldBuilds = 2 // of others, in memory
	keepTime   = 30 * time.Second
)

// Engines are those of one build, with the worker that runs them in a page.
type Engines interface {
	Build() string         // a name that no others have
	Bridge() int           // the version of package wasm/bridge that they speak
	Pack() ([]byte, error) // as one piece, for Config.Unpack

	// Serve and ServeNamed answer with a file, if there is one of that path, or that name.
	Serve(w http.ResponseWriter, r *http.Request, path string) bool
	ServeNamed(w http.ResponseWriter, r *http.Request, name string) bool
}

// Unpacking is a Config.Unpack of what unpacks engines of one kind.
func Unpacking[E Engines](unpack func(packed []byte, build string) (E, error)) func([]byte, string) (Engines, error) {
	return func(packed []byte, build string) (Engines, error) { return unpack(packed, build) }
}

// build is the name of this server's engines.
func (h *Rooms) build() string {
	if h.Engines == nil {
		return ""
	}
	return h.Engines.Build()
}

// held are engines of other servers, the last asked for last.
type held struct {
	mu  sync.Mutex
	all []Engines
}

// keepEngines keeps those of this server, and gives all that are kept.
func (h *Rooms) keepEngines(j *journal.Journal, now time.Time) (saved map[string]time.Time, err error) {
	ctx, cancel := context.WithTimeout(h.ctx, keepTime)
	defer cancel()
	own := h.build()
	if saved, err = j.Builds(ctx); err != nil || own == "" || now.Sub(saved[own]) < renewTime {
		return saved, err
	}
	if err := j.RenewBuild(ctx, own); !errors.Is(err, journal.ErrNothing) {
		return saved, err
	}
	if err := j.Space(); err != nil {
		return saved, err
	}
	defer debug.FreeOSMemory() // the archive is tens of megabytes, which an idle server would hold for minutes
	packed, err := h.Engines.Pack()
	if err != nil {
		return saved, err
	}
	return saved, j.KeepBuild(ctx, own, packed)
}

// tendBuilds keeps this server's engines, and takes away those that no room needs.
func (h *Rooms) tendBuilds(now time.Time, needed map[string]bool) error {
	saved, err := h.keepEngines(h.journal, now)
	if err != nil {
		return err
	}
	for build, at := range saved {
		spared := !h.DropUnusedBuilds && now.Sub(at) < spareTime
		if build == h.build() || needed[build] || spared {
			continue
		}
		if err := h.journal.DropBuild(h.ctx, build); err != nil {
			return err
		}
		h.Log.Info("rooms: removing an unused engine build", slog.String("build", build))
	}
	return nil
}

// engines are those of a build, or journal.ErrNothing.
func (h *Rooms) engines(ctx context.Context, build string) (Engines, error) {
	if build == h.build() {
		return h.Engines, nil
	}
	if err := h.open(); err != nil {
		return nil, err
	}
	h.held.mu.Lock() // a class that comes back reads them once
	defer h.held.mu.Unlock()
	i := slices.IndexFunc(h.held.all, func(e Engines) bool { return e.Build() == build })
	if i >= 0 {
		found := h.held.all[i]
		h.held.all = append(slices.Delete(h.held.all, i, i+1), found)
		return found, nil
	}
	packed, err := h.journal.Build(ctx, build)
	if err != nil {
		return nil, err
	}
	found, err := h.Unpack(packed, build)
	if err != nil {
		return nil, err
	}
	if len(h.held.all) == heldBuilds {
		h.held.all = slices.Delete(h.held.all, 0, 1)
	}
	h.held.all = append(h.held.all, found)
	return found, nil
}

// serveBuild answers what a page has to know of a build, and its files.
func (h *Rooms) serveBuild(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), answerTime)
	defer cancel()
	build, file := r.PathValue("build"), r.PathValue("file")
	engines, err := h.engines(ctx, build)
	switch {
	case errors.Is(err, journal.ErrNothing):
		http.Error(w, "engine build not found", http.StatusNotFound)
	case err != nil:
		h.Log.ErrorContext(ctx, "rooms: failed to read an engine build", slog.String("build", build), slog.Any("error", err))
		http.Error(w, "engine build temporarily unavailable", http.StatusServiceUnavailable)
	case file == "":
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Cache-Control", "no-cache")
		_ = json.NewEncoder(w).Encode(wire.Build{Bridge: engines.Bridge()}) // an error is the client gone
	case !engines.Serve(w, r, file) && !engines.ServeNamed(w, r, file):
		http.Error(w, "file not found in this build", http.StatusNotFound)
	}
}
