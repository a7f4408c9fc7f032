// Package retention decides when expired data is purged. The wall clock only hides data. Purging it takes a week of uptime, which is
// measured by the monotonic clock, so neither a wrong date nor an old backup destroys anything at once.
package retention

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"quorumlab/server/rooms/journal"
)

const (
	// grace is the uptime for which expired data stays hidden before it is purged.
	grace = 7 * 24 * time.Hour
	// startGrace is how long a process purges nothing. It may have started on a backup in which some data's grace was nearly over.
	startGrace = time.Hour
)

// Uptime is how long a store has been served.
type Uptime struct {
	Total   time.Duration // by any server, since the store was created or upgraded
	Process time.Duration // by this process
}

// A Mark is embedded in the record of something that can expire.
type Mark struct {
	HiddenAt *time.Duration `json:"hiddenAt,omitempty"` // the total uptime when a sweep found it expired; nil if none has
}

// A Step is what a sweep does with one room or assignment. Its value is a verb for the log.
type Step string

// The steps.
const (
	None   Step = ""
	Hide   Step = "hid"
	Unhide Step = "restored"
	Purge  Step = "purged"
)

// Hidden reports whether the last sweep found the data expired.
func (m Mark) Hidden() bool { return m.HiddenAt != nil }

// Advance returns the next step. After Hide and Unhide the mark has changed, and must be stored.
func (m *Mark) Advance(expired bool, up Uptime) Step {
	switch {
	case !expired && m.Hidden():
		m.HiddenAt = nil
		return Unhide
	case !expired:
		return None
	case !m.Hidden() || *m.HiddenAt > up.Total: // the total starts again if its document is lost
		m.HiddenAt = &up.Total
		return Hide
	case up.Total-*m.HiddenAt >= grace && up.Process >= startGrace:
		return Purge
	}
	return None
}

// Documents is the part of [journal.Bucket] that a Meter uses.
type Documents interface {
	Update(ctx context.Context, owner string, change func(context.Context) error) error
	Get(ctx context.Context, owner, name string) ([]byte, error)
	Put(ctx context.Context, owner, name string, text []byte) error
}

// The document with the total uptime, in nanoseconds.
const (
	totalOwner = journal.SiteOwner
	totalName  = "uptime"
)

// A Meter adds one process's uptime to a store's total. It is not safe for concurrent use.
//
// Invariant: no period counts twice, however many servers share the store. A meter adds the time since its last reading only if no other
// has added anything since then.
type Meter struct {
	last *Uptime // nil before the first reading
}

// Read returns the uptime, given how long this process has run. Time that a full store can't record is added later.
func (m *Meter) Read(ctx context.Context, store Documents, process time.Duration) (Uptime, error) {
	up := Uptime{Process: process}
	err := store.Update(ctx, totalOwner, func(ctx context.Context) error {
		var total int64
		text, err := store.Get(ctx, totalOwner, totalName)
		if err == nil {
			total, err = strconv.ParseInt(string(text), 10, 64)
		}
		if err != nil && !errors.Is(err, journal.ErrNothing) {
			return err
		}
		if up.Total = time.Duration(total); m.last == nil || m.last.Total != up.Total {
			return nil
		}
		up.Total += process - m.last.Process
		return store.Put(ctx, totalOwner, totalName, strconv.AppendInt(nil, int64(up.Total), 10))
	})
	switch {
	case err == nil:
		m.last = &up
	case !errors.Is(err, journal.ErrStoreFull):
		return Uptime{}, fmt.Errorf("counting the uptime: %w", err)
	}
	return up, nil
}
