package journal

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"log/slog"
	"strconv"
	"time"

	"github.com/nats-io/nats.go"
)

// Limits of a page. The last message may go beyond its bytes.
const (
	pageMessages = 500
	pageBytes    = 1 << 20

	// How long to wait for the next message of an answer. For the first it is less, since a server that stands still may be asked
	// until the others notice, and twice as long each time.
	pageTime     = 2 * time.Second
	firstTimeMin = 200 * time.Millisecond

	behindTime = 2 * time.Second // that a server may be behind the others, until another is asked
)

// A stored is a message of the stream as its readers get it.
type stored struct {
	seq, prev uint64 // prev is that of the room's message before it, as the sender knows: in a page, 0 for the first
	stamp     int64  // µs since 1970, rounded down
	entries   []json.RawMessage
}

// errForeign says that something else than Append wrote into a log. It does not pass.
var errForeign = errors.New("journal: unrecognized message format")

func parse(m *nats.Msg) (s stored, err error) {
	seq, errSeq := strconv.ParseUint(m.Header.Get("Nats-Sequence"), 10, 64)
	prev, errPrev := strconv.ParseUint(m.Header.Get("Nats-Last-Sequence"), 10, 64)
	at, errAt := time.Parse(time.RFC3339Nano, m.Header.Get("Nats-Time-Stamp"))
	s = stored{seq: seq, prev: prev, stamp: at.UnixMicro()}
	if err := errors.Join(errSeq, errPrev, errAt, json.Unmarshal(m.Data, &s.entries)); err != nil {
		return stored{}, fmt.Errorf("%w: message %d of the stream: %w", errForeign, seq, err)
	}
	return s, nil
}

// read returns the first messages of a room's log from seq on, and whether there are more. Which server answers is left
// to chance: it may not know the newest yet, but what it knows has no holes.
func (j *Journal) read(ctx context.Context, room string, seq uint64, first time.Duration) (page []stored, more bool, err error) {
	request := fmt.Appendf(nil, `{"next_by_subj":%q,"seq":%d,"batch":%d,"max_bytes":%d}`,
		logSubject(room), seq, pageMessages, pageBytes)
	last := uint64(0)
	for m, err := range j.ask(ctx, streamName, request, first) {
		if err != nil {
			return nil, false, err
		}
		if ends(m) {
			more = m.Header.Get("Nats-Num-Pending") != "0"
			break
		}
		s, err := parse(m)
		if err != nil {
			return nil, false, err
		}
		if s.prev != last {
			return nil, false, fmt.Errorf("message %d came after %d: expected %d", s.seq, last, s.prev)
		}
		page, last = append(page, s), s.seq
	}
	return page, more, nil
}

// readElsewhere has another server asked for what is stored when that is missing since began: the one asked may have lost its peers.
func (j *Journal) readElsewhere(began time.Time) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.server != nil || time.Since(began) < behindTime || time.Since(j.moved) < behindTime {
		return
	}
	j.moved = time.Now()
	left := slog.String("left", j.reads.ConnectedUrlRedacted())
	j.Log.Warn("journal: messages are missing from the log, trying another NATS server", left, slog.Any("error", j.reads.ForceReconnect()))
}

var (
	errSilent   = errors.New("the NATS server did not respond to a read")
	errUnloaded = errors.New("the NATS server failed to load a message")
)

// ends reports whether a message of an answer says that this was all.
func ends(m *nats.Msg) bool { return m.Header.Get("Status") != "" }

// ask gives what any of a stream's servers answers to a request for messages: those, and then one that ends them, unless
// there are none.
func (j *Journal) ask(ctx context.Context, stream string, request []byte, first time.Duration) iter.Seq2[*nats.Msg, error] {
	return func(yield func(*nats.Msg, error) bool) {
		ctx, cancel := context.WithCancelCause(ctx)
		defer cancel(nil)
		late := time.AfterFunc(first, func() { cancel(errSilent) })
		defer late.Stop()
		answers, err := j.reads.SubscribeSync(j.reads.NewInbox())
		if err != nil {
			yield(nil, err)
			return
		}
		defer answers.Unsubscribe()
		if err := j.reads.PublishRequest("$JS.API.DIRECT.GET."+stream, answers.Subject, request); err != nil {
			yield(nil, err)
			return
		}
		for started := false; ; started = true {
			m, err := answers.NextMsgWithContext(ctx)
			if err != nil && ctx.Err() != nil {
				err = context.Cause(ctx)
			} else if err == nil {
				late.Reset(pageTime)
				unloaded := started || bytes.Contains(request, []byte("multi_last")) && m.Header.Get("Description") == "Message Not Found"
				switch status := m.Header.Get("Status"); {
				case status == "", status == "204":
				case status == "404" && !unloaded: // there is nothing
					return
				case status == "404", status == "500":
					err = fmt.Errorf("%w: status %s", errUnloaded, status)
				default:
					err = fmt.Errorf("status %s %s", status, m.Header.Get("Description"))
				}
			}
			if !yield(m, err) || err != nil || ends(m) {
				return
			}
		}
	}
}
