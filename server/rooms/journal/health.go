package journal

import (
	"errors"
	"log/slog"
	"strings"
	"time"
)

const (
	// Only a write shows whether external NATS servers can store data. A probe is written and deleted after probeInterval
	// without a successful write, and every fullProbeInterval while the store is full.
	probeInterval     = 15 * time.Second
	fullProbeInterval = 3 * time.Second
	probeSize         = 1 << 10 // bytes

	downTime = 10 * time.Second // how long a write may be pending before the store counts as down
)

// Health returns nil if the store is accepting writes, as far as is known. Otherwise it returns ErrStoreFull, ErrAway or ErrUnusable.
func (j *Journal) Health() error {
	if err := j.Space(); err != nil {
		return err
	}
	if j.WaitsMost() > downTime || j.probePendingFor() > downTime {
		return ErrAway
	}
	if j.server != nil {
		return j.server.health()
	}
	return nil
}

func (j *Journal) probePendingFor() time.Duration {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.trying.IsZero() {
		return 0
	}
	return time.Since(j.trying)
}

// requestProbe schedules a probe. A rejected write doesn't prove that the store is full: it may just have been too large
// for the remaining space.
func (j *Journal) requestProbe() {
	select {
	case j.doubted <- struct{}{}:
	default:
	}
}

// probeLoop probes the store periodically and on request, until the journal closes.
func (j *Journal) probeLoop() {
	for {
		j.measureAccount()
		wait := probeInterval
		if j.full.Load() {
			wait = fullProbeInterval
		}
		select {
		case <-j.doubted:
			j.probe()
			_ = pause(j.ctx, time.Second) // coalesce a burst of rejected writes into one probe
		case <-time.After(wait):
			if j.full.Load() || j.server == nil && j.idle() {
				j.probe()
			}
		case <-j.ctx.Done():
			return
		}
	}
}

// idle reports whether no write has succeeded within probeInterval.
func (j *Journal) idle() bool {
	j.mu.Lock()
	defer j.mu.Unlock()
	return time.Since(j.well) >= probeInterval
}

// probe writes a vote to an unused room ID, deletes it and updates j.full.
func (j *Journal) probe() {
	j.setProbeStart(time.Now())
	defer j.setProbeStart(time.Time{})
	err := error(ErrUnknown)
	for errors.Is(err, ErrUnknown) && !errors.Is(err, ErrStoreFull) && j.ctx.Err() == nil { // a rejected retry also shows that it is full
		err = j.Vote(j.ctx, j.nonce, 0, 0, strings.Repeat(" ", probeSize))
	}
	switch full := errors.Is(err, ErrStoreFull); {
	case j.full.Swap(full) == full:
	case full:
		j.Log.Error("journal: the log store is full, rejecting writes")
	default:
		j.Log.Info("journal: the log store has free space again")
	}
	if err == nil {
		err = j.purge(j.ctx, streamName, votesSubject(j.nonce), everything)
	}
	if err != nil && !errors.Is(err, ErrStoreFull) && j.ctx.Err() == nil {
		j.Log.Warn("journal: write probe failed", slog.Any("error", err))
	}
}

// setProbeStart records when the pending probe started. The zero time means that none is pending.
func (j *Journal) setProbeStart(since time.Time) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.trying = since
}
