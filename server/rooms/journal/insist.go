package journal

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// ErrAway is returned when nobody has answered in time. What was to be saved may be saved, or not.
var ErrAway = errors.New("journal: the log store is not responding")

// insist asks again while nobody answers, until ctx ends: servers that have lost their leader need some seconds to agree on
// another, and one that is started again needs as long. Each time it waits for an answer for once. What is asked may come to be
// done twice.
func insist[T any](ctx context.Context, j *Journal, once time.Duration, ask func(context.Context) (T, error)) (T, error) {
	for {
		limited, cancel := context.WithTimeout(ctx, once)
		answer, err := ask(limited)
		cancel()
		switch {
		case full(err):
			j.requestProbe()
			return answer, ErrStoreFull
		case !unanswered(err):
			return answer, err
		case pause(ctx, 50*time.Millisecond) != nil:
			return answer, fmt.Errorf("%w: %w", ErrAway, err)
		}
		j.requestProbe() // if that isn't acknowledged either, the journal moves to another server
	}
}

// unanswered reports whether err leaves it open what became of a question. An answer is what the servers have said of it, and that it
// can't be sent at all. Whatever else the client library returns is about the way there: that it is reconnecting, that its buffer takes
// nothing meanwhile, or, from the system, that the connection broke in the middle of a frame.
func unanswered(err error) bool {
	var said jetstream.JetStreamError
	var saidBefore nats.JetStreamError // by the older half of the library
	switch {
	case err == nil, errors.Is(err, nats.ErrConnectionClosed), errors.Is(err, nats.ErrMaxPayload):
		return false
	case errors.Is(err, jetstream.ErrNoStreamResponse), errors.Is(err, nats.ErrNoStreamResponse):
		return true
	case errors.As(err, &said):
		return said.APIError() != nil && said.APIError().Code == http.StatusServiceUnavailable
	case errors.As(err, &saidBefore):
		return saidBefore.APIError() != nil && saidBefore.APIError().Code == http.StatusServiceUnavailable
	}
	return true
}

// Answers of the servers that are no acknowledgement, as their error codes. Another, 10158, says that an earlier try is not decided
// yet.
const (
	accountFull jetstream.ErrorCode = 10002
	noResources jetstream.ErrorCode = 10023
	memoryFull  jetstream.ErrorCode = 10028
	storageFull jetstream.ErrorCode = 10047
	storeFailed jetstream.ErrorCode = 10077
)

// full reports whether err says that there is no space for more: on the servers, for our account there, or for all logs together.
func full(err error) bool {
	var answer *jetstream.APIError
	if !errors.As(err, &answer) {
		return false
	}
	switch answer.ErrorCode {
	case accountFull, noResources, memoryFull, storageFull:
		return true
	case storeFailed:
		return strings.Contains(answer.Description, "maximum bytes")
	}
	return false
}
