package journal

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

var (
	// ErrFull is returned when a room's log takes no more entries.
	ErrFull = errors.New("journal: this room's log is full; create a new room")
	// ErrStoreFull is returned when there is no space for the logs of all rooms together.
	ErrStoreFull = errors.New("journal: the log store is full; add storage")
)

// A message is what is sent at once: a JSON array of the entries of some writes.
type message struct {
	subject string
	id      string // the same for each try, so that the stream keeps one
	body    []byte
	writes  []*write
	sent    int64  // µs since 1970, at the first try
	seq     uint64 // in the stream; 0 until it is known to be stored
}

const (
	answerTime = 700 * time.Millisecond // to wait for an acknowledgement before asking again
	stuckTime  = 5 * time.Second        // without any acknowledgement, until another server is tried
	tryTime    = repeatTime - 10*time.Second
)

// publish tries until it knows whether the message is stored: no answer, no leader and a lost connection all leave it
// open, and trying again with the same id is harmless for as long as the stream remembers ids.
func (j *Journal) publish(m *message) (seq uint64, err error) {
	ctx, cancel := context.WithTimeoutCause(j.ctx, tryTime, errors.New("the log store is not responding"))
	defer cancel()
	began := time.Now()
	for first := true; ; first = false {
		seq, err := j.try(ctx, m)
		if err == nil {
			j.acknowledged()
			return seq, nil
		}
		if refusal := j.refused(err, first); refusal != nil {
			return 0, refusal
		}
		if err := pause(ctx, time.Duration(30+rand.IntN(70))*time.Millisecond); err != nil {
			return 0, fmt.Errorf("%w: %w", ErrUnknown, err)
		}
		if j.server == nil && j.stuck(began) {
			j.move()
		}
	}
}

func (j *Journal) try(ctx context.Context, m *message) (seq uint64, err error) {
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	return j.store(ctx, &nats.Msg{Subject: m.subject, Data: m.body}, jetstream.WithMsgID(m.id), jetstream.WithRetryAttempts(0))
}

// stuck reports whether nothing has been acknowledged for long, though a message has been tried since began. It says so
// once, and then again after as long.
func (j *Journal) stuck(began time.Time) bool {
	j.mu.Lock()
	defer j.mu.Unlock()
	if time.Since(began) < stuckTime || time.Since(j.well) < stuckTime {
		return false
	}
	j.well = time.Now()
	return true
}

// move goes to other servers: one that has lost its peers keeps its connections, and goes on telling what it knew.
func (j *Journal) move() {
	for _, c := range []*nats.Conn{j.conn, j.reads} {
		left := slog.String("left", c.ConnectedUrlRedacted())
		j.Log.Warn("journal: writes are not being acknowledged, trying another NATS server", left, slog.Any("error", c.ForceReconnect()))
	}
}

func (j *Journal) acknowledged() {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.well = time.Now()
}

// refused returns what to tell the authors when err means that the message is not stored and never will be, else nil.
// first says that there was no earlier try, which might be stored yet: servers that keep a log together look whether they have space
// before they look whether they have the message.
func (j *Journal) refused(err error, first bool) error {
	var answer *jetstream.APIError
	switch {
	case errors.Is(err, nats.ErrMaxPayload):
		return fmt.Errorf("journal: the NATS servers need a max_payload of at least %d: %w", messageMax, err)
	case full(err):
		j.requestProbe()
		if !first && j.Replicas > 1 {
			return fmt.Errorf("%w: %w", ErrUnknown, ErrStoreFull)
		}
		return ErrStoreFull
	case !errors.As(err, &answer), answer.ErrorCode != storeFailed:
		return nil
	case strings.Contains(answer.Description, "per subject"):
		return ErrFull
	}
	return fmt.Errorf("journal: the log store rejected the write: %w", err)
}
