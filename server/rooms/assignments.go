package rooms

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"net/http"
	"time"

	"quorumlab/server/internal/assignments"
	"quorumlab/server/journal"
	"quorumlab/server/wire"
)

var (
	errAssignings  = refused(http.StatusTooManyRequests, "rate", "Too many new rooms and assignments from your IP address: the limit is 30 per hour. Try again later.")
	errHandIns     = refused(http.StatusTooManyRequests, "rate", "You are handing in too often: the limit is once every 2 seconds. Wait a moment and try again.")
	errDrafts      = refused(http.StatusTooManyRequests, "rate", "Your draft is being saved too often: the limit is once every 2 seconds. Wait a moment and try again.")
	errArchives    = refused(http.StatusTooManyRequests, "rate", "You are downloading the submissions too often: the limit is once every 2 seconds. Wait a moment and try again.")
	errRequests    = refused(http.StatusTooManyRequests, "rate", "Too many requests for this assignment: the limit is 50 per second. Wait a moment and try again.")
	errWorkFull    = refused(http.StatusInsufficientStorage, wire.NoRoom, "The server is out of storage, so this was not saved. Earlier submissions are safe. Contact the site administrator.")
	errWorkUnsaved = refused(http.StatusServiceUnavailable, wire.Down, "The server can't reach its storage. Try again in a minute.")
)

// RouteAssignments adds the requests that package assignments documents. materials looks up what the site can assign.
func (h *Rooms) RouteAssignments(mux *http.ServeMux, materials assignments.Materials) {
	for verb, handler := range h.assignmentHandlers(materials) {
		mux.HandleFunc("POST /rooms/assignments/"+verb, handler)
	}
}

func (h *Rooms) assignmentHandlers(m assignments.Materials) map[string]http.HandlerFunc {
	others := byKey(h.limits.others, errRequests)
	return map[string]http.HandlerFunc{
		"create":  assigning(h, m, h.mayAssign, assignments.Store.Create),
		"about":   assigning(h, m, func(string, assignments.Request) error { return nil }, assignments.Store.About),
		"join":    assigning(h, m, h.mayEnroll, h.enroll),
		"own":     assigning(h, m, others, assignments.Store.Own),
		"draft":   assigning(h, m, byKey(h.limits.drafts, errDrafts), assignments.Store.Draft),
		"hand-in": assigning(h, m, byKey(h.limits.handIns, errHandIns), assignments.Store.HandIn),
		"roster":  assigning(h, m, others, assignments.Store.Roster),
		"read":    assigning(h, m, others, assignments.Store.Read),
		"archive": assigning(h, m, byKey(h.limits.drafts, errArchives), archive),
		"change":  assigning(h, m, others, assignments.Store.Change),
		"relink":  assigning(h, m, others, assignments.Store.Relink),
		"remove":  assigning(h, m, others, assignments.Store.Remove),
		"delete":  assigning(h, m, others, assignments.Store.Delete),
	}
}

// An admission returns an error if a request from that address is over a limit.
type admission func(from string, r assignments.Request) error

// assigning handles one verb.
func assigning[A any](h *Rooms, m assignments.Materials, admit admission, do func(assignments.Store, context.Context, assignments.Request) (A, error)) http.HandlerFunc {
	return answering(h, func(ctx context.Context, from string, r assignments.Request) (answer A, err error) {
		if err := admit(from, r); err != nil {
			return answer, err
		}
		answer, err = do(h.assignmentStore(m), ctx, r)
		switch {
		case errors.Is(err, journal.ErrStoreFull):
			err = errWorkFull
		case errors.Is(err, journal.ErrAway), errors.Is(err, context.DeadlineExceeded):
			err = errWorkUnsaved
		}
		return answer, err
	})
}

func (h *Rooms) assignmentStore(m assignments.Materials) assignments.Store {
	return assignments.Store{Journal: h.journal, Materials: m, Now: time.Now, Skeleton: func(name string) string { return skeletons(name)[1] }}
}

// byKey counts a request against its key. A wrong key uses up only its own allowance.
func byKey(m *meter, refusal error) admission {
	return func(_ string, r assignments.Request) error {
		if !m.of(string(hashed(r.ID + " " + r.Key))).Allow() {
			return refusal
		}
		return nil
	}
}

func (h *Rooms) mayAssign(from string, r assignments.Request) error {
	err := h.mayOpen(from, r.Access)
	if no, ok := errors.AsType[refusal](err); ok && no.Code == "key" {
		no.Say = "You need an access key to create an assignment on this site. Ask the site administrator for it."
		return no
	}
	if err == nil && !h.limits.openings.of(from).Allow() {
		return errAssignings
	}
	return err
}

func (h *Rooms) mayEnroll(from string, _ assignments.Request) error {
	if !h.limits.enrollments.of(from).Allow() {
		return errJoins
	}
	return nil
}

func (h *Rooms) enroll(s assignments.Store, ctx context.Context, r assignments.Request) (assignments.Own, error) {
	h.enrolling.Lock()
	defer h.enrolling.Unlock()
	return s.Join(ctx, r)
}

// A zipFile is an answer that is sent as it is, not as JSON.
type zipFile []byte

// archive builds the whole zip before any of it is sent, so that a failure is a refusal and not a truncated download.
func archive(s assignments.Store, ctx context.Context, r assignments.Request) (zipFile, error) {
	var zip bytes.Buffer
	err := s.Archive(ctx, r, &zip)
	return zip.Bytes(), err
}

// AssignmentPage returns the path on which an assignment's students work, or "" if there is no such assignment.
func (h *Rooms) AssignmentPage(ctx context.Context, id string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	if err := h.opens(ctx); err != nil {
		return "", err
	}
	about, err := h.assignmentStore(nil).About(ctx, assignments.Request{ID: id})
	if errors.Is(err, assignments.ErrGone) {
		return "", nil
	}
	return about.Page, err
}

// sweepAssignments deletes the assignments whose deletion date is before now.
func (h *Rooms) sweepAssignments(now time.Time) (failed error) {
	store := h.assignmentStore(nil)
	store.Now = func() time.Time { return now }
	for d, err := range h.journal.AllKept(h.ctx, "*", assignments.RecordName) {
		if err != nil {
			return errors.Join(failed, err)
		}
		expired, err := store.Expire(h.ctx, d.Room)
		if failed = errors.Join(failed, err); expired && err == nil {
			h.Log.Info("rooms: removed an expired assignment", slog.String("assignment", d.Room))
		}
	}
	return failed
}
