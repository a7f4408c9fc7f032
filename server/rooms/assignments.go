package rooms

import (
	"cmp"
	"context"
	"errors"
	"net/http"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/storage/allowance"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

var (
	errAssignings  = refused(http.StatusTooManyRequests, "rate", "Too many new classes and assignments from your IP address: the limit is 30 per hour. Try again later.")
	errHandIns     = refused(http.StatusTooManyRequests, "rate", "You are handing in too often: the limit is once every 2 seconds. Wait a moment and try again.")
	errDrafts      = refused(http.StatusTooManyRequests, "rate", "Your draft is being saved too often: the limit is once every 2 seconds. Wait a moment and try again.")
	errArchives    = refused(http.StatusTooManyRequests, "rate", "You are downloading the submissions too often: the limit is once every 2 seconds. Wait a moment and try again.")
	errRequests    = refused(http.StatusTooManyRequests, "rate", "Too many requests for this assignment: the limit is 50 per second. Wait a moment and try again.")
	errWorkFull    = refused(http.StatusInsufficientStorage, wire.NoRoom, "The server is out of storage, so this was not saved. Earlier submissions are safe. Contact the site administrator.")
	errWorkDamaged = refused(http.StatusConflict, "damaged", "The server's storage is damaged, and it could not repair itself. Nothing was changed. Contact the site administrator.")
	errWorkUnsaved = refused(http.StatusServiceUnavailable, wire.Down, "The server can't reach its storage. Try again in a minute.")
)

// RouteAssignments adds the requests that packages assignments and classes document. materials looks up what the site can assign.
func (h *Rooms) RouteAssignments(mux Router, materials assignments.Materials) {
	for verb, handler := range h.assignmentHandlers(materials) {
		mux.HandleFunc("POST /rooms/assignments/"+verb, handler)
	}
	for verb, handler := range h.classHandlers(materials) {
		mux.HandleFunc("POST /rooms/classes/"+verb, handler)
	}
}

func (h *Rooms) assignmentHandlers(m assignments.Materials) map[string]http.HandlerFunc {
	others := byKey(h.limits.others, errRequests)
	return map[string]http.HandlerFunc{
		"create":  managing(h, m, h.mayAssign, classes.Store.CreateAssignment),
		"about":   assigning(h, m, func(string, assignments.Request) error { return nil }, assignments.Store.About),
		"join":    receiving(h, h.enroll),
		"own":     assigning(h, m, others, assignments.Store.Own),
		"draft":   assigning(h, m, h.withSpace(byKey(h.limits.drafts, errDrafts)), assignments.Store.Draft),
		"hand-in": receiving(h, h.handIn),
		"roster":  assigning(h, m, others, assignments.Store.Roster),
		"read":    assigning(h, m, others, assignments.Store.Read),
		"archive": assigning(h, m, byKey(h.limits.drafts, errArchives), archive),
		"change":  managing(h, m, others, classes.Store.ChangeAssignment),
		"relink":  managing(h, m, others, classes.Store.Relink),
		"remove":  managing(h, m, others, classes.Store.RemoveFromAssignment),
		"delete":  managing(h, m, others, classes.Store.DeleteAssignment),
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
		return answer, explainStorage(err)
	})
}

// managing is like assigning for a verb that changes the assignment's class.
func managing[A any](h *Rooms, m assignments.Materials, admit admission, do func(classes.Store, context.Context, assignments.Request) (A, error)) http.HandlerFunc {
	return assigning(h, m, admit, func(homework assignments.Store, ctx context.Context, r assignments.Request) (A, error) {
		store := h.classStore()
		store.Assignments = homework
		return do(store, ctx, r)
	})
}

// handIn dates a submission before anything can delay it, and stores it even if the student's browser stops waiting.
func (h *Rooms) handIn(_ context.Context, from string, r assignments.Request) (own assignments.Own, err error) {
	r = h.arrivals.Date(r, h.now())
	defer func() { h.arrivals.Settle(r, err) }()
	if err := h.withSpace(byKey(h.limits.handIns, errHandIns))(from, r); err != nil {
		return own, err
	}
	ctx, cancel := context.WithTimeout(h.ctx, patience)
	defer cancel()
	if err := h.opens(ctx); err != nil {
		return own, err
	}
	own, err = h.assignmentStore(nil).HandIn(ctx, r)
	return own, explainStorage(err)
}

func explainStorage(err error) error {
	switch {
	case errors.Is(err, journal.ErrStoreFull):
		return errWorkFull
	case errors.Is(err, journal.ErrDamaged):
		return errWorkDamaged
	case errors.Is(err, journal.ErrAway), errors.Is(err, context.DeadlineExceeded):
		return errWorkUnsaved
	}
	return err
}

func (h *Rooms) assignmentStore(m assignments.Materials) assignments.Store {
	return assignments.Store{
		Journal: h.journal.Coursework(), Space: h.journal, Courses: h.course, ClassCache: &h.classCache,
		Retention: h.KeepWork, Materials: m, Now: h.now,
	}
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
	return h.mayCreate(from, r.Access, "an assignment")
}

// mayCreate applies the access key and the limits on new classes.
func (h *Rooms) mayCreate(from, key, what string) error {
	err := h.mayOpen(from, key)
	if no, ok := errors.AsType[refusal](err); ok && no.Code == "key" {
		no.Say = "You need an access key to create " + what + " on this site. Ask the site administrator for it."
		return no
	}
	if err == nil && !h.limits.creations.of(from).Allow() {
		return errAssignings
	}
	return cmp.Or(err, h.pools.create(allowance.Classes))
}

// enroll adds a student. If the request has the text that they are about to hand in, that text has arrived now.
func (h *Rooms) enroll(ctx context.Context, from string, r assignments.Request) (own assignments.Own, err error) {
	if !h.limits.enrollments.of(from).Allow() {
		return own, errJoins
	}
	if err := h.pools.check(r.ID); err != nil {
		return own, err
	}
	if r.Text != "" {
		h.arrivals.Date(r, h.now())
	}
	if err := h.opens(ctx); err != nil {
		return own, err
	}
	own, err = h.classStore().JoinAssignment(ctx, r)
	if err != nil {
		h.arrivals.Settle(r, err)
	}
	return own, explainStorage(err)
}

// A zipFile is an answer that is sent as it is, not as JSON.
type zipFile []byte

// archive builds the whole zip before any of it is sent, so that a failure is a refusal and not a truncated download.
func archive(s assignments.Store, ctx context.Context, r assignments.Request) (zipFile, error) {
	return s.Archive(ctx, r)
}

// AssignmentPage returns the path on which an assignment's students work, or "" if there is no such assignment.
func (h *Rooms) AssignmentPage(ctx context.Context, id string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	if err := h.opens(ctx); err != nil {
		return "", err
	}
	about, err := h.assignmentStore(nil).About(ctx, assignments.Request{ID: id})
	if errors.Is(err, assignments.ErrGone) || errors.Is(err, assignments.ErrExpired) {
		return "", nil
	}
	return about.Page, err
}

// TaughtWork returns what an assignment assigns, or an error unless the key is its teacher's.
func (h *Rooms) TaughtWork(ctx context.Context, id, key string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	if err := h.opens(ctx); err != nil {
		return "", err
	}
	work, err := h.assignmentStore(nil).TaughtWork(ctx, assignments.Request{ID: id, Key: key})
	return work, explainStorage(err)
}
