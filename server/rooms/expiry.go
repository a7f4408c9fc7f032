package rooms

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"strconv"
	"time"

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
	documents := h.journal.Rooms()
	return documents.Update(ctx, id, func(ctx context.Context) error {
		if rec, err := h.storedRecord(ctx, id); err != nil || rec.Gone {
			return ignore(err, journal.ErrNothing)
		}
		if seen, err := h.lastSeen(ctx, id); err == nil && seen.Unix() >= at.Unix() {
			return nil
		}
		return documents.Put(ctx, id, seenName, strconv.AppendInt(nil, at.Unix(), 10))
	})
}

// lastSeen returns journal.ErrNothing if nobody has been in the room.
func (h *Rooms) lastSeen(ctx context.Context, id string) (time.Time, error) {
	text, err := h.journal.Rooms().Get(ctx, id, seenName)
	if err != nil {
		return time.Time{}, err
	}
	seen, err := strconv.ParseInt(string(text), 10, 64)
	return time.Unix(seen, 0), err
}

func ignore(err, harmless error) error {
	if errors.Is(err, harmless) {
		return nil
	}
	return err
}

// sweep hides the rooms whose time is over, purges those that have been hidden for long enough, and removes the engines that none needs.
func (h *Rooms) sweep(now time.Time, up retention.Uptime) error {
	ids, failed := h.journal.RoomIDs(h.ctx)
	needed := map[string]bool{}
	for _, id := range ids { // a failure in one room doesn't stop the sweep
		build, err := h.sweepRoom(id, now, up)
		needed[build] = true
		failed = errors.Join(failed, err)
	}
	if failed != nil { // a room that wasn't read may need any build
		return failed
	}
	return h.tendBuilds(now, needed)
}

// sweepRoom returns the build that the room still needs.
func (h *Rooms) sweepRoom(id string, now time.Time, up retention.Uptime) (build string, _ error) {
	var rec record
	var step retention.Step
	err := h.journal.Rooms().Update(h.ctx, id, func(ctx context.Context) (err error) {
		rec, step, err = h.advance(ctx, id, now, up)
		return err
	})
	if err != nil {
		return "", err
	}
	h.noteStep(step, "room", id)
	switch {
	case rec.Gone:
		h.leave(id, errGone)
	case rec.Hidden():
		h.leave(id, errExpired)
	}
	return rec.Build, nil
}

// advance takes a room's next step toward its deletion, and returns its record afterward. Data without a record counts as a room that
// expired long ago. If the record is lost, only an administrator deletes the room.
func (h *Rooms) advance(ctx context.Context, id string, now time.Time, up retention.Uptime) (record, retention.Step, error) {
	rec, err := h.storedRecord(ctx, id)
	if err != nil && err != journal.ErrNothing {
		return rec, retention.None, ignore(err, journal.ErrLost)
	}
	if rec.Gone {
		return rec, retention.None, h.sweepGone(ctx, id, rec, up)
	}
	until, err := h.expires(ctx, id, rec)
	if errors.Is(err, classes.ErrGone) {
		return record{Gone: true}, retention.None, h.remove(ctx, id)
	}
	if err != nil {
		return rec, retention.None, err
	}
	switch step := rec.Advance(now.After(until), up); step {
	case retention.None:
		return rec, step, nil
	case retention.Purge:
		return record{Gone: true}, step, h.remove(ctx, id)
	default:
		return rec, step, h.keepRecord(ctx, id, rec)
	}
}

// sweepGone purges what was still in flight when a room was deleted, and eventually its record.
func (h *Rooms) sweepGone(ctx context.Context, id string, rec record, up retention.Uptime) error {
	others, err := h.journal.HasMoreThan(ctx, id, recordName)
	switch {
	case err != nil:
		return err
	case others:
		return h.remove(ctx, id)
	case rec.Advance(true, up) == retention.Hide:
		return h.keepRecord(ctx, id, rec)
	case up.Total-*rec.HiddenAt > goneTime:
		return h.journal.Purge(ctx, id)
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
func (h *Rooms) times(ctx context.Context, id string, rec record) (used, until time.Time, err error) {
	opened := time.Unix(rec.Opened, 0)
	switch used, err = h.lastSeen(ctx, id); {
	case errors.Is(err, journal.ErrLost): // it may have been used a moment ago
		used, err = h.now(), nil
	case errors.Is(err, journal.ErrNothing):
		return opened, rec.extend(opened.Add(emptyTime)), nil
	}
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
	_, until, err := h.times(ctx, id, rec)
	return until, err
}

// extend applies the administrator's extension to the time at which a room would expire.
func (r record) extend(until time.Time) time.Time { return time.Unix(max(until.Unix(), r.Until), 0) }

// remove forgets all of a room but that it was there.
func (h *Rooms) remove(ctx context.Context, id string) error {
	return h.journal.Rooms().Update(ctx, id, func(ctx context.Context) error {
		rec, err := h.storedRecord(ctx, id)
		gone := record{Opened: rec.Opened, Gone: true, Mark: rec.Mark}
		return cmp.Or(ignore(err, journal.ErrNothing), h.journal.Purge(ctx, id), h.journal.DropCode(ctx, rec.Code), h.keepRecord(ctx, id, gone))
	})
}
