package rooms

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/google/uuid"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/storage/retention"
	"quorumlab/server/rooms/journal"
)

const (
	emptyTime  = time.Hour           // for a room into which nobody ever came
	oldestTime = 60 * 24 * time.Hour // for any, unless the administrator extends it
	goneTime   = 90 * 24 * time.Hour // of uptime, for the record of a deleted room
	warnTime   = 24 * time.Hour      // before that, who teaches is told
	seenName   = "seen"              // the document with when somebody was last in a room, in seconds since 1970
)

// see keeps that somebody is in the room, or was until now.
func (r *room) see() {
	r.seen = time.Now()
	at := r.Rooms.now()
	r.working.Go(func() {
		if err := r.keepSeen(r.ctx, r.id, at); err != nil && r.ctx.Err() == nil {
			r.Log.Warn("rooms: failed to save a room's last-used time", slog.Any("error", err))
		}
	})
}

// keepSeen never moves a room's last use back, or a visit under a slow clock would make the room expire.
func (h *Rooms) keepSeen(ctx context.Context, id string, at time.Time) error {
	for {
		text, revision, err := h.journal.Revision(ctx, id, seenName)
		if err != nil && !errors.Is(err, journal.ErrNothing) {
			return err
		}
		if seen, err := strconv.ParseInt(string(text), 10, 64); err == nil && seen >= at.Unix() {
			return nil
		}
		err = h.journal.Replace(ctx, id, seenName, strconv.AppendInt(nil, at.Unix(), 10), revision)
		if !errors.Is(err, journal.ErrChanged) {
			return err
		}
	}
}

// A storedRoom is an ID under which the rooms' streams have something.
type storedRoom struct {
	id      string
	hasData bool // besides its record
}

func (h *Rooms) storedRooms(ctx context.Context) (all []storedRoom, _ error) {
	documents, errDocuments := h.journal.Rooms().Names(ctx, "*", ">")
	hasData, errLogs := h.journal.Logs(ctx)
	if err := errors.Join(errDocuments, errLogs); err != nil {
		return nil, err
	}
	for id, names := range documents {
		if !slices.ContainsFunc(names, assignments.IsDocument) { // an assignment that is not migrated yet
			hasData[id] = hasData[id] || !slices.Equal(names, []string{recordName})
		}
	}
	for _, id := range slices.Sorted(maps.Keys(hasData)) {
		if uuid.Validate(id) == nil {
			all = append(all, storedRoom{id, hasData[id]})
		}
	}
	return all, nil
}

// sweep hides the rooms whose time is over, purges those that have been hidden for long enough, and removes the engines that none needs.
func (h *Rooms) sweep(now time.Time, up retention.Uptime) error {
	rooms, failed := h.storedRooms(h.ctx)
	needed := map[string]bool{}
	for _, room := range rooms { // a failure in one room doesn't stop the sweep
		build, err := h.sweepRoom(room, now, up)
		needed[build] = true
		if !errors.Is(err, journal.ErrChanged) { // the next sweep looks again
			failed = errors.Join(failed, err)
		}
	}
	if failed != nil { // a room that wasn't read may need any build
		return failed
	}
	return h.tendBuilds(now, needed)
}

// sweepRoom returns the build that the room still needs. Data without a record counts as a room that expired long ago.
func (h *Rooms) sweepRoom(room storedRoom, now time.Time, up retention.Uptime) (build string, _ error) {
	rec, revision, err := h.storedRecord(h.ctx, room.id)
	if err != nil {
		return "", err
	}
	if rec.Gone {
		return "", h.sweepGone(room, rec, revision, up)
	}
	until, err := h.expires(h.ctx, room.id, rec)
	if errors.Is(err, classes.ErrGone) {
		return "", h.retire(h.ctx, room.id, rec, revision)
	}
	if err != nil {
		return rec.Build, err
	}
	build = rec.Build
	step := rec.Advance(now.After(until), up)
	switch step {
	case retention.Purge:
		build, err = "", h.retire(h.ctx, room.id, rec, revision)
	case retention.Hide, retention.Unhide:
		err = h.replaceRecord(h.ctx, room.id, rec, revision)
	}
	if err != nil {
		return rec.Build, err
	}
	h.noteStep(step, "room", room.id)
	if rec.Hidden() {
		h.leave(room.id, errExpired)
	}
	return build, nil
}

// sweepGone purges what a crash has left of a deleted room, and eventually its record.
func (h *Rooms) sweepGone(room storedRoom, rec record, revision uint64, up retention.Uptime) error {
	h.leave(room.id, errGone)
	switch {
	case room.hasData:
		return h.retire(h.ctx, room.id, rec, revision)
	case rec.Advance(true, up) == retention.Hide:
		return h.replaceRecord(h.ctx, room.id, rec, revision)
	case up.Total-*rec.HiddenAt > goneTime:
		return h.journal.Forget(h.ctx, room.id, recordName)
	}
	return nil
}

// leave ends the use of a room that is hidden, or that was removed without its followers here being told.
func (h *Rooms) leave(id string, why farewell) {
	h.mu.Lock()
	r := h.rooms[id]
	h.mu.Unlock()
	if r != nil {
		r.gone(why)
	}
}

// times are when a room was last used, and when its time is over if nobody comes any more.
func (h *Rooms) times(id string, rec record) (used, until time.Time, err error) {
	opened := time.Unix(rec.Opened, 0)
	text, err := h.journal.Kept(h.ctx, id, seenName)
	if errors.Is(err, journal.ErrNothing) {
		return opened, rec.extend(opened.Add(emptyTime)), nil
	}
	if err != nil {
		return used, until, err
	}
	seen, err := strconv.ParseInt(string(text), 10, 64)
	used = time.Unix(seen, 0)
	until = used.Add(h.Keep)
	if last := opened.Add(oldestTime); last.Before(until) {
		until = last
	}
	return used, rec.extend(until), err
}

// expires returns when a room's time is over. A class keeps a meeting's room until its results are saved.
func (h *Rooms) expires(ctx context.Context, id string, rec record) (time.Time, error) {
	if rec.Class != "" {
		needed, err := h.classStore().NeedsRoom(ctx, rec.Class, id)
		if err != nil && !errors.Is(err, classes.ErrDamaged) {
			return time.Time{}, err
		}
		rec.Until = max(rec.Until, time.UnixMilli(needed).Unix())
	}
	_, until, err := h.times(id, rec)
	return until, err
}

// extend applies the administrator's extension to the time at which a room would expire.
func (r record) extend(until time.Time) time.Time { return time.Unix(max(until.Unix(), r.Until), 0) }

// remove forgets all of a room but that it was there.
func (h *Rooms) remove(ctx context.Context, id string) error {
	for {
		rec, revision, err := h.storedRecord(ctx, id)
		if err == nil {
			err = h.retire(ctx, id, rec, revision)
		}
		if !errors.Is(err, journal.ErrChanged) {
			return err
		}
	}
}

// retire removes a room unless its record has changed. A code that a crash leaves behind leads to the record, which says that it is gone.
func (h *Rooms) retire(ctx context.Context, id string, rec record, revision uint64) error {
	gone, err := json.Marshal(record{Opened: rec.Opened, Gone: true, Mark: rec.Mark})
	if err != nil {
		return err
	}
	if err := h.journal.Retire(ctx, id, recordName, gone, revision); err != nil || rec.Code == "" {
		return err
	}
	return h.journal.DropCode(ctx, rec.Code)
}
