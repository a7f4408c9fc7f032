package rooms

import (
	"context"
	"net/http"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/rooms/journal"
)

var errClassRequests = refused(http.StatusTooManyRequests, "rate",
	"Too many requests for this class: the limit is 50 per second. Wait a moment and try again.")

// classHandlers returns the handler of each request that package classes documents.
func (h *Rooms) classHandlers(m assignments.Materials) map[string]http.HandlerFunc {
	return map[string]http.HandlerFunc{
		"create":       answering(h, h.createClass),
		"join":         answering(h, h.joinClass),
		"status":       inClass(h, m, classes.Store.Status),
		"home":         inClass(h, m, classes.Store.Home),
		"enter":        inClass(h, m, h.enterMeeting),
		"roster":       inClass(h, m, classes.Store.Roster),
		"overview":     inClass(h, m, classes.Store.Overview),
		"change":       inClass(h, m, classes.Store.Change),
		"new-code":     inClass(h, m, classes.Store.NewCode),
		"delete":       inClass(h, m, classes.Store.Delete),
		"admit":        inClass(h, m, classes.Store.Admit),
		"refuse":       inClass(h, m, classes.Store.Refuse),
		"hand-ins":     inClass(h, m, classes.Store.HandIns),
		"merge":        inClass(h, m, classes.Store.Merge),
		"unmerge":      inClass(h, m, classes.Store.Unmerge),
		"rename":       inClass(h, m, classes.Store.Rename),
		"remove":       inClass(h, m, classes.Store.Remove),
		"idle-joins":   inClass(h, m, classes.Store.IdleJoins),
		"undo-joins":   inClass(h, m, classes.Store.UndoJoins),
		"results":      inClass(h, m, classes.Store.Results),
		"save-column":  inClass(h, m, growing(h, classes.Store.SaveColumn)),
		"save-meeting": inClass(h, m, growing(h, classes.Store.SaveMeeting)),
		"assign":       inClass(h, m, growing(h, classes.Store.Assign)),
		"reviews":      inClass(h, m, classes.Store.Reviews),
		"comment":      inClass(h, m, growing(h, classes.Store.Comment)),
		"release":      inClass(h, m, growing(h, classes.Store.Release)),
	}
}

// inClass handles a verb that has a key, and counts the request against that key.
func inClass[A any](h *Rooms, m assignments.Materials, do func(classes.Store, context.Context, classes.Request) (A, error)) http.HandlerFunc {
	admit := byKey(h.limits.others, errClassRequests)
	return answering(h, func(ctx context.Context, from string, r classes.Request) (answer A, err error) {
		if err := admit(from, assignments.Request{ID: r.ID, Key: r.Key}); err != nil {
			return answer, err
		}
		store := h.classStore()
		store.Assignments.Materials = m
		answer, err = do(store, ctx, r)
		return answer, explainStorage(err)
	})
}

func (h *Rooms) classStore() classes.Store {
	return classes.Store{
		Journal: h.journal.Coursework(), Space: h.journal, Codes: h.journal, Rooms: meetingRooms{h},
		Assignments: h.assignmentStore(nil), Summaries: &h.summaries, Retention: h.KeepWork, Now: h.now,
		Skeleton: func(name string) string { return skeletons(name)[1] },
	}
}

func (h *Rooms) course(ctx context.Context, id string) (assignments.Course, error) {
	return h.classStore().Course(ctx, id)
}

func (h *Rooms) createClass(ctx context.Context, from string, r classes.Request) (classes.Created, error) {
	if err := h.mayCreate(from, r.Access, "a class"); err != nil {
		return classes.Created{}, err
	}
	created, err := h.classStore().Create(ctx, r)
	return created, explainStorage(err)
}

// joinClass is subject to the rooms' limit on wrong codes.
func (h *Rooms) joinClass(ctx context.Context, from string, r classes.Request) (status classes.Status, _ error) {
	if !h.limits.enrollments.of(from).Allow() {
		return status, errJoins
	}
	err := h.limitedLookup(from, r.Code, func(code string) (err error) {
		r.Code = code
		r.ID, err = h.classOf(ctx, code)
		if err == nil {
			err = h.pools.check(classes.Owner(r.ID))
		}
		if err == nil {
			status, err = h.joinerStore(from, r.ID).Join(ctx, r)
		}
		return err
	})
	return status, explainStorage(err)
}

// classOf returns the ID of the class that has claimed a code, or journal.ErrNoRoom.
func (h *Rooms) classOf(ctx context.Context, code string) (string, error) {
	owner, err := h.journal.RoomOf(ctx, code)
	id, isClass := classes.IDOf(owner)
	if err == nil && !isClass {
		err = journal.ErrNoRoom
	}
	return id, err
}

func (h *Rooms) classNameOf(ctx context.Context, code string) (string, error) {
	id, err := h.classOf(ctx, code)
	if err != nil {
		return "", err
	}
	return h.classStore().NameByCode(ctx, id, code)
}
