package journal

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/nats-io/nats.go/jetstream"
)

const (
	streamName = "QL"
	bucketName = "ql-rooms"
	messageMax = 128 << 10 // bytes, with headers
	repeatTime = 2 * time.Minute
	purgeTime  = 5 * time.Second

	refusedTime = 30 * time.Second // a cluster whose servers have not all come yet refuses much
)

// MessagesMax is how many messages a room's log takes; each holds what was appended while the one before it was saved.
const MessagesMax = 20_000

func logSubject(room string) string  { return "ql.r." + room }
func liveSubject(room string) string { return "ql.live." + room }

// votesSubject is where the votes of a room's questions lie, in the same order as its entries but shown to nobody.
func votesSubject(room string) string { return "ql.v." + room + ".>" }

// What is beside the logs lies in a stream, too.
const bucketStream = "KV_" + bucketName

const (
	courseworkName   = "ql-coursework"
	courseworkStream = "KV_" + courseworkName
)

// roomKeys matches all of a room's documents.
func roomKeys(room string) string { return "room." + room + ".>" }

// makeStream asks for the stream until the servers have it: a cluster without a leader says no, or nothing.
// What they refuse for long they will not grant by themselves.
func (j *Journal) makeStream(ctx context.Context) error {
	began := time.Now()
	for said := ""; ; {
		err := j.tryStream(ctx)
		if err == nil && j.conn.MaxPayload() < messageMax {
			return fmt.Errorf("the NATS servers limit messages to %d bytes; set max_payload to at least %d", j.conn.MaxPayload(), messageMax)
		}
		if err == nil {
			return nil
		}
		if last := j.conn.LastError(); barred(last) {
			return last
		}
		if !unanswered(err) && time.Since(began) > refusedTime {
			return fmt.Errorf("the NATS servers rejected the log store's setup: %w", err)
		}
		if err.Error() != said {
			said = err.Error()
			j.Log.Info("journal: waiting for the log store", slog.Any("error", err))
		}
		if pause(ctx, 250*time.Millisecond) != nil {
			return fmt.Errorf("the log store did not become ready: %w", err)
		}
	}
}

func (j *Journal) tryStream(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	if err := j.warnIfNew(ctx, streamName); err != nil {
		return err
	}
	logs, err := j.stream.CreateOrUpdateStream(ctx, jetstream.StreamConfig{
		Name:                 streamName,
		Description:          "Quorumlab: the logs of shared rooms",
		Subjects:             []string{logSubject("*"), "ql.v.*.*.*"},
		Storage:              jetstream.FileStorage,
		Replicas:             max(j.Replicas, 1),
		AllowDirect:          true,
		Duplicates:           repeatTime,
		MaxMsgSize:           messageMax,
		MaxMsgsPerSubject:    MessagesMax,
		Discard:              jetstream.DiscardNew,
		DiscardNewPerSubject: true, // without it a full room would lose its oldest entries
		MaxBytes:             j.MaxBytes,
		RePublish:            &jetstream.RePublish{Source: logSubject(">"), Destination: liveSubject(">")},
	})
	if err != nil {
		return err
	}
	beside, err := j.makeBucket(ctx, bucketName, "Quorumlab: what leads to shared rooms")
	if err != nil {
		return err
	}
	coursework, err := j.makeBucket(ctx, courseworkName, "Quorumlab: assignments and submissions")
	if err != nil {
		return err
	}
	builds, err := j.makeBuilds(ctx)
	if err != nil {
		return err
	}
	if j.builds == nil { // else those that there are know the new ones by their names
		j.beside.kv, j.coursework.kv, j.builds = beside, coursework, builds
	}
	j.since(logs)
	return nil
}

func (j *Journal) makeBucket(ctx context.Context, name, description string) (jetstream.KeyValue, error) {
	if err := j.warnIfNew(ctx, "KV_"+name); err != nil {
		return nil, err
	}
	config := jetstream.KeyValueConfig{Bucket: name, Description: description, History: 1, Replicas: max(j.Replicas, 1)}
	return j.stream.CreateOrUpdateKeyValue(ctx, config)
}

// warnIfNew logs that external servers lack a stream. Nothing here can tell whether they once had it.
func (j *Journal) warnIfNew(ctx context.Context, stream string) error {
	if j.server != nil {
		return nil
	}
	_, err := j.stream.Stream(ctx, stream)
	if !errors.Is(err, jetstream.ErrStreamNotFound) {
		return err
	}
	j.Log.Warn("journal: creating an empty stream; unless this site is new or was just upgraded, NATS has lost data, so restore its backup",
		slog.String("stream", stream))
	return nil
}

// since notes which stream has the logs. When it is not the one that there was, all logs are lost, and whoever follows one is told so.
func (j *Journal) since(logs jetstream.Stream) {
	j.mu.Lock()
	defer j.mu.Unlock()
	made := logs.CachedInfo().Created
	if j.server == nil && !j.made.IsZero() && !j.made.Equal(made) {
		j.Log.Error("journal: the NATS servers have lost all room logs")
		for _, r := range j.rooms {
			for f := range r.followers {
				j.expel(f, ErrPurged)
				f.rouse()
			}
		}
	}
	j.made = made
}

// renew makes the streams again if the servers have come back without them, as with an empty disk.
func (j *Journal) renew() {
	logs, err := insist(j.ctx, j, purgeTime, func(ctx context.Context) (jetstream.Stream, error) { return j.stream.Stream(ctx, streamName) })
	if err == nil {
		j.since(logs)
	} else if errors.Is(err, jetstream.ErrStreamNotFound) {
		err = j.makeStream(j.ctx)
	}
	if err != nil && j.ctx.Err() == nil {
		j.Log.Error("journal: failed to look up the log stream", slog.Any("error", err))
	}
}

// Purge removes a room's log, votes and documents. Its followers end with ErrPurged. The name must not be used
// again. External servers can revive documents after a crash: see [Journal.Retire].
func (j *Journal) Purge(ctx context.Context, name string) error {
	if err := checkRoom(name); err != nil {
		return err
	}
	return j.purgeRoom(ctx, name, everything)
}

// purgeRoom removes a room's log and votes, and its documents up to a revision.
func (j *Journal) purgeRoom(ctx context.Context, name string, upTo uint64) error {
	for _, subject := range []string{logSubject(name), votesSubject(name)} {
		if err := j.purge(ctx, streamName, subject, everything); err != nil {
			return fmt.Errorf("journal: purging room %s: %w", name, err)
		}
	}
	if err := j.beside.purge(ctx, roomKeys(name), upTo); err != nil {
		return fmt.Errorf("journal: purging room %s: %w", name, err)
	}
	_, err := insist(ctx, j, answerTime, func(context.Context) (any, error) {
		return nil, j.conn.Publish(liveSubject(name), nil) // a live message of no entries: the log has ended
	})
	if err != nil {
		return fmt.Errorf("journal: notifying followers of purged room %s: %w", name, err)
	}
	return nil
}

// pause returns nil after d, or why ctx ended before.
func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
