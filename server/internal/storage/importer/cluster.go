package importer

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"quorumlab/server/internal/storage/natsfiles"
	"quorumlab/server/rooms/journal"
)

// A Cluster says how to reach the NATS servers of an earlier release. All but URL are optional names of files.
type Cluster struct {
	URL       string // "nats://a:4222,nats://b:4222"
	Creds     string
	CA        string
	Cert, Key string
}

const (
	requestTime = 30 * time.Second
	// echoTime is how long NATS gets to say that a subject has no subscribers.
	echoTime = 2 * time.Second
)

var errInUse = errors.New("a Quorumlab server is still using the NATS cluster; stop every one of them, and try again")

// FromCluster copies a running cluster into an empty journal, and changes nothing in the cluster. It returns a sentence for each loss.
func FromCluster(ctx context.Context, j *journal.Journal, c Cluster) (damage []string, _ error) {
	conn, err := c.connect()
	if err != nil {
		return nil, fmt.Errorf("connecting to NATS: %w", err)
	}
	defer conn.Close()
	return (&leaders{conn: conn}).copyTo(ctx, j)
}

func (c Cluster) connect() (*nats.Conn, error) {
	options := []nats.Option{nats.Name("quorumlab import")}
	if c.Creds != "" {
		options = append(options, nats.UserCredentials(c.Creds))
	}
	if c.CA != "" {
		options = append(options, nats.RootCAs(c.CA))
	}
	if c.Cert != "" {
		options = append(options, nats.ClientCert(c.Cert, c.Key))
	}
	return nats.Connect(c.URL, options...)
}

// A requester is the part of [nats.Conn] that leaders use.
type requester interface {
	RequestWithContext(ctx context.Context, subject string, data []byte) (*nats.Msg, error)
}

// leaders is a source that uses only the requests that a stream's leader answers. A consumer or a direct get can be served by a replica
// that is behind, and nothing in its messages would show that.
type leaders struct {
	conn    requester
	streams map[string]streamState // those that exist
}

// A streamState changes with every write and purge.
type streamState struct {
	Messages uint64 `json:"messages"`
	Bytes    uint64 `json:"bytes"`
	LastSeq  uint64 `json:"last_seq"`
}

func (l *leaders) copyTo(ctx context.Context, j *journal.Journal) (damage []string, err error) {
	if l.streams, err = l.idleStreams(ctx); err != nil {
		return nil, err
	}
	err = j.Import(ctx, func(ctx context.Context, put func(journal.Record) error) (err error) {
		damage, err = convert(ctx, j, l, put)
		after, errAfter := l.idleStreams(ctx)
		if errAfter == nil && !maps.Equal(after, l.streams) {
			return fmt.Errorf("the streams changed during the copy, so nothing was imported: %w", errInUse)
		}
		return cmp.Or(err, errAfter)
	})
	return damage, explain(err)
}

// idleStreams returns the state of each stream, unless a Quorumlab server is connected. One that is idle now would go on to store work
// that the copy lacks. Each subscribes to the live messages of all rooms, and ignores those of an unknown one.
func (l *leaders) idleStreams(ctx context.Context) (map[string]streamState, error) {
	streams := map[string]streamState{}
	for _, stream := range []string{natsfiles.Logs, natsfiles.Rooms, natsfiles.Coursework, natsfiles.Builds} {
		var info struct {
			State   streamState            `json:"state"`
			Cluster *jetstream.ClusterInfo `json:"cluster"`
		}
		err := l.request(ctx, "INFO."+stream, struct{}{}, &info)
		missing := errors.Is(err, jetstream.ErrStreamNotFound)
		switch {
		case missing && (stream == natsfiles.Coursework || stream == natsfiles.Builds): // as in the first releases
			continue
		case missing:
			return nil, fmt.Errorf("this NATS account has no stream %s; use the URL and credentials that `quorumlab serve` had", stream)
		case err != nil:
			return nil, err
		case info.Cluster != nil && info.Cluster.Leader == "":
			return nil, fmt.Errorf("the stream %s has no leader; start a majority of the NATS servers, and try again", stream)
		}
		streams[stream] = info.State
	}
	echo, cancel := context.WithTimeout(ctx, echoTime)
	defer cancel()
	switch _, err := l.conn.RequestWithContext(echo, "ql.live."+rand.Text(), nil); {
	case errors.Is(err, nats.ErrNoResponders):
		return streams, nil
	case err == nil, errors.Is(err, context.DeadlineExceeded):
		return nil, fmt.Errorf("a client is subscribed to ql.live.>: %w", errInUse)
	default:
		return nil, fmt.Errorf("looking for Quorumlab servers on NATS: %w", err)
	}
}

// Read fails if a whole stream doesn't have the number of messages that its leader counts, as when one of its blocks is damaged.
func (l *leaders) Read(ctx context.Context, stream, filter string, each func(natsfiles.Message) error) error {
	state := l.streams[stream]
	var count uint64
	for seq := uint64(1); seq <= state.LastSeq; count++ {
		var found struct {
			Message struct {
				Subject string    `json:"subject"`
				Seq     uint64    `json:"seq"`
				Header  []byte    `json:"hdrs"`
				Data    []byte    `json:"data"`
				Time    time.Time `json:"time"`
			} `json:"message"`
		}
		err := l.request(ctx, "MSG.GET."+stream, map[string]any{"seq": seq, "next_by_subj": filter}, &found)
		if errors.Is(err, jetstream.ErrMsgNotFound) {
			break
		}
		if err != nil {
			return err
		}
		m := found.Message
		marker := bytes.Contains(m.Header, []byte(natsfiles.MarkerHeader+":"))
		if err := each(natsfiles.Message{Subject: m.Subject, Time: m.Time, Data: m.Data, Marker: marker}); err != nil {
			return err
		}
		seq = max(seq, m.Seq) + 1
	}
	if filter == ">" && count != state.Messages {
		return fmt.Errorf("the leader of the stream %s counts %d messages, but returned %d; check its log, and let another replica lead",
			stream, state.Messages, count)
	}
	return nil
}

func (l *leaders) request(ctx context.Context, verb string, request, response any) error {
	text, err := json.Marshal(request)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()
	m, err := l.conn.RequestWithContext(ctx, "$JS.API.STREAM."+verb, text)
	if err != nil {
		return fmt.Errorf("NATS did not answer STREAM.%s: %w. Check that JetStream has a majority, and that this user may use it", verb, err)
	}
	var failure struct {
		Error *jetstream.APIError `json:"error"`
	}
	if json.Unmarshal(m.Data, &failure) == nil && failure.Error != nil {
		return fmt.Errorf("NATS refused STREAM.%s: %w", verb, failure.Error)
	}
	return json.Unmarshal(m.Data, response)
}
