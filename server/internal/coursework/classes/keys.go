package classes

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"slices"

	"quorumlab/server/rooms/journal"
)

// A row's ID is derived from its key, except for a student who has joined by an assignment's link, or has been given a new link. The key
// of such a row has a document that leads to it.

func keyName(keyHash []byte) string { return "key." + hex.EncodeToString(keyHash) }

// keepKeyedRow stores a row whose ID is not derived from its key.
func (c *class) keepKeyedRow(ctx context.Context, id string, r row) error {
	if err := c.put(ctx, keyName(r.KeyHash), id); err != nil {
		return err
	}
	return c.keepRow(ctx, id, r)
}

// forgetKey deletes the document that leads from a row's key to it, if there is one.
func (c *class) forgetKey(ctx context.Context, id string) error {
	r, err := read[row](ctx, c, rowName(id))
	if err != nil {
		return ignore(err, journal.ErrNothing)
	}
	leadsTo, err := read[string](ctx, c, keyName(r.KeyHash))
	if leadsTo != id && !errors.Is(err, journal.ErrLost) {
		return ignore(err, journal.ErrNothing)
	}
	return c.forget(ctx, keyName(r.KeyHash))
}

// findRow returns the row that a key leads to, or errNoStudent. hint is the ID that came with the key, if any. It decides for a key that
// has joined under several names.
func (c *class) findRow(ctx context.Context, key, hint string) (id string, r row, err error) {
	id = c.rowOf(key)
	if c.Joinable == "" {
		r, err = c.row(ctx, id)
		return id, r, err
	}
	if r, err = c.row(ctx, hint); err == nil && opens(key, r.KeyHash) {
		return hint, r, nil
	}
	keyed, err := c.keyedRow(ctx, key)
	if err != nil {
		return "", row{}, err
	}
	id = cmp.Or(keyed, id)
	r, err = c.row(ctx, id)
	switch isOthers := keyed != "" && hint != "" && c.merges.studentOf(hint) != c.merges.studentOf(id); {
	case isOthers:
		err = errNoStudent
	case errors.Is(err, errNoStudent) && hint != "":
		err = c.whyNoRow(ctx, hint)
	}
	return id, r, err
}

// keyedRow returns the ID in a key's document, or "" if it has none.
func (c *class) keyedRow(ctx context.Context, key string) (string, error) {
	id, err := read[string](ctx, c, keyName(hash(key)))
	if !errors.Is(err, journal.ErrLost) {
		return id, ignore(err, journal.ErrNothing)
	}
	ids, err := c.readRows(ctx)
	if i := slices.IndexFunc(ids, func(id string) bool { return opens(key, c.rows[id].KeyHash) }); i >= 0 {
		return ids[i], nil
	}
	return "", err
}

// whyNoRow tells a row that the store has lost from one that is deleted or unknown.
func (c *class) whyNoRow(ctx context.Context, id string) error {
	lost, err := c.LostRows(ctx)
	if slices.Contains(lost, id) || slices.Contains(c.Nameless, id) {
		return errLostRow
	}
	return cmp.Or(err, errNoStudent)
}
