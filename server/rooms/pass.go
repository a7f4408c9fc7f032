package rooms

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/json"
	"errors"

	"github.com/google/uuid"

	"quorumlab/server/internal/storage/retention"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// A record is what is known of a room without reading its log.
type record struct {
	Code   string `json:"code,omitempty"` // by which people join; "" when nobody can
	Last   string `json:"last,omitempty"` // then: the one before, under which browsers go on to keep their passes
	Opened int64  `json:"opened"`         // seconds since 1970
	Gone   bool   `json:"gone,omitempty"` // its log is no more
	Build  string `json:"build,omitempty"`
	Class  string `json:"class,omitempty"` // the ID of the class whose meeting it is; it has no code then
	Until  int64  `json:"until,omitempty"` // the administrator or its class keeps it until at least then, in seconds since 1970

	retention.Mark
}

const recordName = "record"

// name is the code by which people know the room.
func (r record) name() string { return cmp.Or(r.Code, r.Last) }

// record returns errGone or errExpired for a room that is deleted or hidden.
func (h *Rooms) record(ctx context.Context, room string) (record, error) {
	rec, err := h.storedRecord(ctx, room)
	switch {
	case errors.Is(err, journal.ErrLost):
		err = errDamaged
	case errors.Is(err, journal.ErrNothing): // it is older than anything that is kept
		err = errGone
	case rec.Gone:
		err = errGone
	case rec.Hidden():
		err = errExpired
	}
	return rec, err
}

// storedRecord returns any room's record, or journal.ErrNothing.
func (h *Rooms) storedRecord(ctx context.Context, room string) (rec record, _ error) {
	text, err := h.journal.Rooms().Get(ctx, room, recordName)
	if err == nil {
		err = json.Unmarshal(text, &rec)
	}
	return rec, err
}

// updateRecord edits the record of a room that is not deleted, in a transaction that the edit's context belongs to.
func (h *Rooms) updateRecord(ctx context.Context, room string, edit func(context.Context, *record) error) error {
	return h.journal.Rooms().Update(ctx, room, func(ctx context.Context) error {
		rec, err := h.storedRecord(ctx, room)
		if rec.Gone || errors.Is(err, journal.ErrNothing) {
			return errGone
		}
		if err := cmp.Or(err, edit(ctx, &rec)); err != nil {
			return err
		}
		return h.keepRecord(ctx, room, rec)
	})
}

func (h *Rooms) keepRecord(ctx context.Context, room string, rec record) error {
	text, err := json.Marshal(rec)
	if err != nil {
		return err
	}
	return h.journal.Rooms().Put(ctx, room, recordName, text)
}

// recode makes a room's code lead nowhere, and gives it a new one if people are to join.
func (h *Rooms) recode(ctx context.Context, room string, open bool) (d codeChange, err error) {
	err = h.updateRecord(ctx, room, func(ctx context.Context, rec *record) error {
		if rec.Hidden() {
			return errExpired
		}
		d = codeChange{Was: rec.Code}
		err := h.journal.DropCode(ctx, rec.Code)
		if err == nil && open {
			d.Is, err = h.journal.NewCode(ctx, room)
		}
		rec.Last, rec.Code = rec.name(), d.Is
		return err
	})
	return d, err
}

// newPass makes a secret for somebody, of which the hash alone is kept. One that he had is good for nothing any more.
func (h *Rooms) newPass(ctx context.Context, room string, rec record, who string) (wire.Pass, error) {
	secret := rand.Text() // 130 bits
	if err := h.journal.Rooms().Put(ctx, room, passName(who), hashed(secret)); err != nil {
		return wire.Pass{}, err
	}
	return wire.Pass{Room: room, Code: rec.name(), Who: who, Secret: secret, Class: rec.Class}, nil
}

func passName(who string) string { return "who." + who }

func hashed(secret string) []byte {
	sum := sha256.Sum256([]byte(secret))
	return sum[:]
}

// passes returns nil when a pass is right.
func (h *Rooms) passes(ctx context.Context, room, who, secret string) error {
	if uuid.Validate(room) != nil || uuid.Validate(who) != nil {
		return errPass
	}
	rec, err := h.record(ctx, room)
	if _, known := errors.AsType[farewell](err); err != nil && !known {
		return err
	}
	if rec.Class == "" {
		return h.passesStored(ctx, room, who, secret)
	}
	gate, err := h.gate(ctx, rec.Class, false)
	if err != nil {
		return err
	}
	return h.passesGate(ctx, gate, wire.Pass{Room: room, Who: who, Secret: secret})
}

// passesStored returns nil for a secret that newPass has given out.
func (h *Rooms) passesStored(ctx context.Context, room, who, secret string) error {
	kept, err := h.journal.Rooms().Get(ctx, room, passName(who))
	if err == nil && subtle.ConstantTimeCompare(kept, hashed(secret)) == 1 {
		return nil
	}
	if err != nil && !errors.Is(err, journal.ErrNothing) {
		return err
	}
	if rec, _ := h.record(ctx, room); rec.Gone {
		return errGone
	}
	return errPass
}
