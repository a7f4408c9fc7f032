package rooms

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"strconv"
	"time"

	"quorumlab/server/journal"
)

const (
	sweepTime  = 10 * time.Minute
	emptyTime  = time.Hour           // for a room into which nobody ever came
	oldestTime = 60 * 24 * time.Hour // for any; the journal keeps what belongs to it for longer
	warnTime   = 24 * time.Hour      // before that, who teaches is told
	seenName   = "seen"              // the document with when somebody was last in a room, in seconds since 1970
)

// see keeps that somebody is in the room, or was until now.
func (r *room) see() {
	r.seen = time.Now()
	at := strconv.AppendInt(nil, r.seen.Unix(), 10)
	r.working.Go(func() {
		if err := r.journal.Keep(r.ctx, r.id, seenName, at); err != nil && r.ctx.Err() == nil {
			r.Log.Warn("rooms: failed to save a room's last-used time", slog.Any("error", err))
		}
	})
}

// sweepAll removes the rooms to which nobody comes back, for as long as the server runs.
func (h *Rooms) sweepAll() {
	for {
		if err := h.sweep(time.Now()); err != nil && h.ctx.Err() == nil {
			h.Log.Warn("rooms: failed to remove expired rooms", slog.Any("error", err))
		}
		if err := h.sweepAssignments(time.Now()); err != nil && h.ctx.Err() == nil {
			h.Log.Warn("rooms: failed to remove expired assignments", slog.Any("error", err))
		}
		if !h.pause(sweepTime) {
			return
		}
	}
}

// sweep removes the rooms whose time is over, and the engines that none needs any more.
func (h *Rooms) sweep(now time.Time) error {
	var over []string
	needed := map[string]bool{}
	for d, err := range h.journal.AllKept(h.ctx, "*", recordName) {
		if err != nil {
			return err
		}
		var rec record
		if err := json.Unmarshal(d.Text, &rec); err != nil {
			return err
		}
		if rec.Gone {
			h.leave(d.Room)
			continue
		}
		_, until, err := h.times(d.Room, rec)
		if err != nil {
			return err
		}
		if now.After(until) {
			over = append(over, d.Room)
		} else {
			needed[rec.Build] = true
		}
	}
	var failed error
	for _, id := range over { // one that stays for now keeps no other
		failed = errors.Join(failed, h.remove(h.ctx, id))
	}
	return errors.Join(failed, h.tendBuilds(now, needed))
}

// leave ends the use of a room that another server has removed. Its followers here were told so, unless they could not be reached.
func (h *Rooms) leave(id string) {
	h.mu.Lock()
	r := h.rooms[id]
	h.mu.Unlock()
	if r != nil {
		r.gone()
	}
}

// times are when a room was last used, and when its time is over if nobody comes any more.
func (h *Rooms) times(id string, rec record) (used, until time.Time, err error) {
	opened := time.Unix(rec.Opened, 0)
	text, err := h.journal.Kept(h.ctx, id, seenName)
	if errors.Is(err, journal.ErrNothing) {
		return opened, opened.Add(emptyTime), nil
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
	return used, until, err
}

// remove forgets all of a room but that it was there. Nothing is written before something is removed: the store may be full.
func (h *Rooms) remove(ctx context.Context, id string) error {
	rec, err := h.record(ctx, id)
	if err != nil {
		return err
	}
	if rec.Code != "" {
		if err := h.journal.DropCode(ctx, rec.Code); err != nil {
			return err
		}
	}
	if err := h.journal.Purge(ctx, id); err != nil {
		return err
	}
	h.Log.Info("rooms: removed", slog.String("room", id))
	return h.keepRecord(ctx, id, record{Opened: rec.Opened, Gone: true})
}
