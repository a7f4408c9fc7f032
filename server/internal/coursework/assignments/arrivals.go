package assignments

import (
	"errors"
	"sync"
	"time"
)

// arrivalsMax limits the memory that an outage can use, to about 20 MB.
const arrivalsMax = 100_000

// Arrivals remembers when each student's latest hand-in first reached this process, until it is stored. A retry is dated from then, so
// a slow, full or unavailable store makes no one late. The zero value is ready for concurrent use.
type Arrivals struct {
	mu      sync.Mutex
	pending map[string]arrival // by the hash of the assignment's ID and the student's key
}

type arrival struct {
	text string // its hash
	at   time.Time
}

func sender(r Request) string { return string(hash(r.ID + " " + r.Key)) }

// Date returns a hand-in with its time of arrival. Call Settle with its result.
func (a *Arrivals) Date(r Request, now time.Time) Request {
	from, text := sender(r), string(hash(r.Text))
	a.mu.Lock()
	defer a.mu.Unlock()
	first, known := a.pending[from]
	if first.text != text || first.at.UnixMilli() > now.UnixMilli() {
		first = arrival{text, now}
	}
	if a.pending == nil {
		a.pending = map[string]arrival{}
	}
	if !known && len(a.pending) >= arrivalsMax {
		for other := range a.pending { // any one
			delete(a.pending, other)
			break
		}
	}
	a.pending[from] = first
	r.arrived = first.at
	return r
}

// Settle forgets a hand-in, unless it has failed in a way that a retry may overcome.
func (a *Arrivals) Settle(r Request, result error) {
	refusal, refused := errors.AsType[Refusal](result)
	final := result == nil || refused && refusal != errStale
	if !final {
		return
	}
	from, text := sender(r), string(hash(r.Text))
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.pending[from].text == text {
		delete(a.pending, from)
	}
}
