package journal

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"quorumlab/server/internal/storage/filestore"
)

const (
	// clusterWrites is how many writes to a bucket can be in flight to external servers. They must all be synced within answerTime, or
	// they are sent and synced again. The embedded server syncs one write at a time, so it gets one at a time.
	clusterWrites = 16

	operationHeader = "KV-Operation" // marks a deletion
)

// A Bucket holds documents, each under the ID of its room or other owner and a name. Nothing in it expires.
//
// In the embedded store, a damaged document of up to 2 KiB is restored from a second copy. The exception is a name that contains ".text.",
// which is for a user's text: another document should name it, and so be able to tell when it is missing.
type Bucket struct {
	journal  *Journal
	name     string
	kv       jetstream.KeyValue
	barriers barriers
	slots    chan struct{} // holds one value for each write in flight
}

func newBucket(j *Journal, name string) *Bucket {
	writes := clusterWrites
	if j.URL == "" {
		writes = 1
	}
	return &Bucket{journal: j, name: name, barriers: barriers{turn: make(chan struct{}, 1)}, slots: make(chan struct{}, writes)}
}

// Rooms returns the bucket of the rooms' documents, which the journal's own methods use.
func (j *Journal) Rooms() *Bucket { return j.beside }

// Coursework returns the bucket for documents that outlive rooms. Earlier releases limit the rooms' bucket to 90 days whenever they start,
// but leave this one alone.
func (j *Journal) Coursework() *Bucket { return j.coursework }

func (b *Bucket) stream() string            { return "KV_" + b.name }
func (b *Bucket) subject(key string) string { return "$KV." + b.name + "." + key }
func (b *Bucket) key(subject string) string { return strings.TrimPrefix(subject, b.subject("")) }

// isText reports whether a key or subject names a user's text.
func isText(key string) bool { return strings.Contains(key, ".text.") }

// inTurn runs a change once a slot is free. If ctx ends first, a change that has started keeps its slot until it returns.
func (b *Bucket) inTurn(ctx context.Context, change func() error) error {
	if bytes, known := b.journal.Free(); known && bytes < lastBytes {
		return ErrStoreFull
	}
	select {
	case b.slots <- struct{}{}:
	case <-ctx.Done():
		return fmt.Errorf("%w: %w", ErrAway, context.Cause(ctx))
	}
	done := make(chan error, 1)
	go func() {
		done <- change()
		<-b.slots
	}()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return fmt.Errorf("%w: %w", ErrAway, context.Cause(ctx))
	}
}

// write stores a message, and returns its revision.
func (b *Bucket) write(ctx context.Context, m *nats.Msg, options ...jetstream.PublishOpt) (uint64, error) {
	var revision uint64
	err := b.inTurn(ctx, func() (err error) {
		revision, err = insist(ctx, b.journal, answerTime, func(ctx context.Context) (uint64, error) {
			return b.journal.store(ctx, m, options...)
		})
		return err
	})
	if err != nil {
		return 0, err
	}
	return revision, nil
}

func (b *Bucket) message(key string, text []byte) *nats.Msg {
	return &nats.Msg{Subject: b.subject(key), Header: nats.Header{}, Data: text}
}

// store sends a message once. ctx limits only the wait for external servers: the embedded one loses no message while it runs, so sending
// it again would just be more work for a slow disk.
func (j *Journal) store(ctx context.Context, m *nats.Msg, options ...jetstream.PublishOpt) (seq uint64, err error) {
	err = j.change(ctx, func(ctx context.Context, inventory *filestore.Inventory) error {
		ack, err := j.stream.PublishMsg(ctx, m, options...)
		if err != nil {
			return err
		}
		seq = ack.Sequence
		if inventory != nil {
			j.server.noteInventory(inventory.Stored(ack.Stream, m.Subject, seq, m.Data, m.Header.Get(operationHeader) != ""))
		}
		return nil
	})
	return seq, err
}

// change runs a write or a purge. The inventory is nil for external servers.
func (j *Journal) change(ctx context.Context, do func(context.Context, *filestore.Inventory) error) error {
	if j.server == nil {
		return do(ctx, nil)
	}
	return j.server.change(do)
}

// readTime is how long to wait for a document before asking again. At the embedded server, a read can only be waiting for the disk.
func (j *Journal) readTime() time.Duration {
	if j.server != nil {
		return stuckTime
	}
	return answerTime
}
