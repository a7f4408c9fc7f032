package journal

import (
	"slices"
	"time"
)

// Horizon is the moment, in µs since 1970 on the clock of the log, up to which a room's followers here have all that was
// appended: what they get later is stamped later. It lies before the first sending of the oldest message that a follower
// is still to get; a follower has got a batch when it asks for the next. Of what other processes have appended it is
// nearly always true: it lies as far back as their messages have lately taken.
func (j *Journal) Horizon(name string) int64 {
	j.mu.Lock()
	defer j.mu.Unlock()
	now, least := time.Now().UnixMicro(), int64(0)
	if j.URL != "" {
		var guard int64
		least, guard = j.late.bounds()
		now -= guard
	}
	if r := j.rooms[name]; r != nil && len(r.sent) > 0 {
		now = min(now, r.sent[0].sent)
	}
	return now - least - 1 // stamps are rounded down
}

// Waits is how long the oldest message of a room that is being saved has waited for its acknowledgement.
func (j *Journal) Waits(name string) time.Duration {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.rooms[name].waits()
}

// WaitsMost is Waits of the room that waits longest.
func (j *Journal) WaitsMost() (longest time.Duration) {
	j.mu.Lock()
	defer j.mu.Unlock()
	for _, r := range j.rooms {
		longest = max(longest, r.waits())
	}
	return longest
}

func (r *room) waits() time.Duration {
	if r == nil || len(r.sent) == 0 || r.sent[len(r.sent)-1].seq != 0 {
		return 0
	}
	return time.Duration(time.Now().UnixMicro()-r.sent[len(r.sent)-1].sent) * time.Microsecond
}

// Bounds of the guard that a horizon keeps, in µs.
const (
	guardMin   = 50_000
	guardMax   = 500_000
	guardSlack = 20_000
)

// A lateness is by how many µs the last live messages were younger on our clock than by their stamps: what they had
// taken, and by how much the clocks differ.
type lateness struct {
	last [64]int64
	n    int // of all messages
}

func (l *lateness) note(stamp int64) {
	l.last[l.n%len(l.last)] = time.Now().UnixMicro() - stamp
	l.n++
}

// bounds returns the least lateness, and how much more others may need.
func (l *lateness) bounds() (least, guard int64) {
	if l.n == 0 {
		return 0, guardMax
	}
	last := l.last[:min(l.n, len(l.last))]
	least = slices.Min(last)
	return least, min(max(slices.Max(last)-least+guardSlack, guardMin), guardMax)
}
