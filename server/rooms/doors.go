package rooms

import (
	"cmp"
	"context"
	"crypto/subtle"
	"encoding/json"
	"net/http"

	"github.com/google/uuid"
	"golang.org/x/text/unicode/norm"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/storage/allowance"
	"quorumlab/server/rooms/wire"
)

// opened begins a room. Its log begins with its opening and its teacher, both or none.
func (h *Rooms) opened(ctx context.Context, from string, o wire.Opening) (pass wire.Pass, err error) {
	if o.Page != "" && !h.isPage(o.Page) {
		return pass, errPage
	}
	if o.Meeting != nil {
		return h.startMeeting(ctx, from, o)
	}
	if o.In != nil {
		return h.goesOn(ctx, from, o)
	}
	if err := h.mayOpen(from, o.Key); err != nil {
		return pass, err
	}
	id, who := uuid.NewString(), uuid.NewString()
	entries, err := h.firstEntries(from, o, who)
	if err != nil {
		return pass, err
	}
	code, err := h.journal.NewCode(ctx, id)
	if err != nil {
		return pass, err
	}
	rec := record{Code: code, Opened: h.now().Unix(), Build: h.build()}
	if err := h.keepRecord(ctx, id, rec); err != nil {
		return pass, err
	}
	if pass, err = h.newPass(ctx, id, rec, who); err != nil {
		return pass, err
	}
	_, err = h.journal.Append(ctx, id, entries...)
	return pass, err
}

// firstEntries returns a new room's opening and its teacher's join, if there is space for the room.
func (h *Rooms) firstEntries(from string, o wire.Opening, who string) ([]json.RawMessage, error) {
	open := roomlog.Entry{Is: "open", V: cmp.Or(o.V, roomlog.LatestVersion), Auto: o.Auto && o.Page != "", Build: h.build(), Scenario: o.Scenario, Lesson: o.Lesson, Page: o.Page, View: o.View, At: position(o.At), Num: o.Num, Den: o.Den, Rules: o.Rules, Can: roomlog.Can(o.Can)}
	join := roomlog.Entry{Is: "join", U: who, Name: norm.NFC.String(o.Name), Like: skeletons(o.Name)}
	first := roomlog.New(h.Protocol)
	if open.V < roomlog.LatestVersion || open.V > roomlog.PlayingVersion {
		return nil, refused(http.StatusBadRequest, string(roomlog.Malformed), "Field \"v\" must be %d or %d.", roomlog.LatestVersion, roomlog.PlayingVersion)
	}
	open, v := first.Check(open)
	if v.Reason != "" {
		return nil, voided(v)
	}
	for _, e := range []roomlog.Entry{open, join} {
		if out := first.Apply(e); out.Reason != "" {
			return nil, voided(out.Void)
		}
	}
	text, v := encode(&open)
	if v.Reason != "" {
		return nil, errTooLarge
	}
	if err := h.journal.SpaceForNew(); err != nil {
		return nil, noSpace(diskFull)
	}
	return []json.RawMessage{text, join.Append(nil)}, h.mayAdd(from, o.Meeting)
}

// mayAdd applies the limits on new rooms. A meeting, whose key the caller has checked, counts only against its class.
func (h *Rooms) mayAdd(from string, m *wire.Meeting) error {
	switch {
	case m != nil && !h.limits.meetings.of(m.ID).Allow():
		return errMeetings
	case m != nil:
		return h.pools.check(classes.Owner(m.ID))
	case !h.limits.openings.of(from).Allow():
		return errOpenings
	}
	return h.pools.create(allowance.Rooms)
}

// mayOpen returns nil when a key is the one that opens rooms here, or none is needed.
func (h *Rooms) mayOpen(from, key string) error {
	wrong := h.limits.keys.of(from)
	switch {
	case h.OpenKey == "":
		return nil
	case wrong.Tokens() < 1:
		return errKeys
	case subtle.ConstantTimeCompare(hashed(key), hashed(h.OpenKey)) == 1:
		return nil
	}
	wrong.Allow()
	return refused(http.StatusForbidden, "key", "You need an access key to create a room on this site. Ask the site administrator for it.")
}

// position is that of a page: when it is not given whole, all of its moment has happened.
func position(at []int64) *sim.Position {
	switch len(at) {
	case 0:
		return nil
	case 1:
		return &sim.Position{At: engine.Time(at[0]), Place: roomlog.All}
	}
	return &sim.Position{At: engine.Time(at[0]), Place: int(at[1])}
}

// joined takes somebody in.
func (h *Rooms) joined(ctx context.Context, from string, j wire.Joining) (pass wire.Pass, err error) {
	if !h.limits.joins.of(from).Allow() {
		return pass, errJoins
	}
	id, err := h.roomByCode(ctx, from, j.Code)
	if err != nil {
		return pass, err
	}
	r, err := h.room(ctx, id)
	if err != nil {
		return pass, err
	}
	rec, err := h.recordForCode(ctx, id, j.Code)
	if err != nil {
		return pass, err
	}
	if err := h.pools.check(r.id); err != nil {
		return pass, err
	}
	if r.cut { // nobody can join, but this pass lets them watch
		return h.newPass(ctx, id, rec, uuid.NewString())
	}
	if j.Guest && j.Name == "" {
		j.Name = r.guestName()
	}
	pass, err = h.joinAs(ctx, r, rec, j.Name)
	for tries := 0; j.Guest && isTaken(err) && tries < maxGuestNames; tries++ {
		pass, err = h.joinAs(ctx, r, rec, r.guestName())
	}
	return pass, err
}

// joinAs adds a participant with this nickname.
func (h *Rooms) joinAs(ctx context.Context, r *room, rec record, name string) (pass wire.Pass, err error) {
	e := r.normalizeName(roomlog.Entry{Is: "join", U: uuid.NewString(), Name: name})
	if v := r.try(e); v.Reason != "" {
		return pass, voided(r.explainTaken(e, v))
	}
	if pass, err = h.newPass(ctx, r.id, rec, e.U); err != nil {
		return pass, err
	}
	v, err := r.join(ctx, e)
	if err == nil && v.Reason != "" {
		err = voided(v)
	}
	return pass, err
}

// try tells what the log would make of an entry.
func (r *room) try(e roomlog.Entry) roomlog.Void {
	r.mu.Lock()
	defer r.mu.Unlock()
	if v := r.hasSpace(&e); v.Reason != "" {
		return v
	}
	return r.fold.Try(e).Void
}

// join writes that somebody joins, and waits for what the log makes of it.
func (r *room) join(ctx context.Context, e roomlog.Entry) (roomlog.Void, error) {
	verdict := make(chan roomlog.Void, 1)
	r.mu.Lock()
	r.joining[e.U] = verdict
	r.mu.Unlock()
	defer func() {
		r.mu.Lock()
		delete(r.joining, e.U)
		r.mu.Unlock()
	}()
	if _, err := r.journal.Append(ctx, r.id, e.Append(nil)); err != nil {
		return roomlog.Void{}, err
	}
	select {
	case v := <-verdict:
		return v, nil
	case <-ctx.Done():
		return roomlog.Void{}, context.Cause(ctx)
	}
}
