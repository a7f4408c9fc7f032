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
	return h.recordBy(ctx, room, h.journal.Kept)
}

func (h *Rooms) recordBy(ctx context.Context, room string, read func(context.Context, string, string) ([]byte, error)) (rec record, err error) {
	text, err := read(ctx, room, recordName)
	switch {
	case err == nil:
		err = json.Unmarshal(text, &rec)
	case errors.Is(err, journal.ErrNothing): // it is older than anything that is kept
		err = errGone
	}
	switch {
	case rec.Gone:
		err = errGone
	case rec.Hidden():
		err = errExpired
	}
	return rec, err
}

// storedRecord returns any room's record. Its revision is 0 if there is none.
func (h *Rooms) storedRecord(ctx context.Context, room string) (rec record, revision uint64, err error) {
	text, revision, err := h.journal.Revision(ctx, room, recordName)
	if errors.Is(err, journal.ErrNothing) {
		return rec, revision, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &rec)
	}
	return rec, revision, err
}

// updateRecord edits the record of a room that is not deleted.
func (h *Rooms) updateRecord(ctx context.Context, room string, edit func(*record)) error {
	for {
		rec, revision, err := h.storedRecord(ctx, room)
		if err != nil {
			return err
		}
		if rec.Gone || revision == 0 {
			return errGone
		}
		edit(&rec)
		if err := h.replaceRecord(ctx, room, rec, revision); !errors.Is(err, journal.ErrChanged) {
			return err
		}
	}
}

func (h *Rooms) replaceRecord(ctx context.Context, room string, rec record, revision uint64) error {
	text, err := json.Marshal(rec)
	if err != nil {
		return err
	}
	return h.journal.Replace(ctx, room, recordName, text, revision)
}

func (h *Rooms) keepRecord(ctx context.Context, room string, rec record) error {
	text, err := json.Marshal(rec)
	if err != nil {
		return err
	}
	return h.journal.Keep(ctx, room, recordName, text)
}

// recode makes a room's code lead nowhere, and gives it a new one if people are to join.
func (h *Rooms) recode(ctx context.Context, room string, open bool) (d codeChange, err error) {
	h.recoding.Lock()
	defer h.recoding.Unlock()
	rec, err := h.record(ctx, room)
	if err != nil {
		return d, err
	}
	if d.Was = rec.Code; d.Was != "" {
		if err := h.journal.DropCode(ctx, rec.Code); err != nil {
			return d, err
		}
	}
	if rec.Last, rec.Code = rec.name(), ""; open {
		if rec.Code, err = h.journal.NewCode(ctx, room); err != nil {
			return d, err
		}
	}
	d.Is = rec.Code
	return d, h.updateRecord(ctx, room, func(stored *record) { stored.Code, stored.Last = rec.Code, rec.Last })
}

// newPass makes a secret for somebody, of which the hash alone is kept. One that he had is good for nothing any more.
func (h *Rooms) newPass(ctx context.Context, room string, rec record, who string) (wire.Pass, error) {
	secret := rand.Text() // 130 bits
	if err := h.journal.Keep(ctx, room, passName(who), hashed(secret)); err != nil {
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
	for _, read := range []func(context.Context, string, string) ([]byte, error){h.journal.Kept, h.journal.Latest} { // he may have a new one
		kept, err := read(ctx, room, passName(who))
		if err == nil && subtle.ConstantTimeCompare(kept, hashed(secret)) == 1 {
			return nil
		}
		if err != nil && !errors.Is(err, journal.ErrNothing) {
			return err
		}
	}
	if rec, _ := h.record(ctx, room); rec.Gone {
		return errGone
	}
	return errPass
}
