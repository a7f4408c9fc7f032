// Package journal keeps the logs of shared rooms. A room's log is a list of entries, each a JSON object that means
// nothing here; all readers get the same entries in the same order, with the same stamps.
//
// What is promised:
//
//   - An entry whose Append has returned without an error is on the disk, of a majority of the servers if there are
//     several, and in the log once.
//   - An entry whose Append has failed is not in the log, unless the error is ErrUnknown.
//   - A follower gets every entry, each once, from the first.
//   - Latest, Revision and AllLatest reflect every write that was acknowledged before the call, unless the store is full.
//   - Nothing expires. Opening the embedded store keeps all that is intact, and logs what is not.
//
// "Once" has one hole: the stream knows a repeated message by its id and its own clock. When the clock steps back by
// minutes just while an acknowledgement is lost, the entries may come twice. So authors number their entries.
//
// The logs lie in one stream of NATS JetStream, in a server inside this process or in a cluster elsewhere; the codes
// that lead to rooms lie beside it:
//
//	journal.go  a Journal: opened, and closed without a trace
//	embedded.go the server inside this process
//	files.go    verifying, repairing and backing up its files
//	stream.go   the stream, and what it is made of
//	append.go   from many authors into few messages
//	publish.go  a message into the stream, once, whatever the network does
//	follow.go   all of a room's entries: history first, then live
//	read.go     what is stored, page by page
//	live.go     what is live, passed to the followers in this process
//	horizon.go  up to when a room's log is complete
//	votes.go    answers, in the order of the log but not in it
//	insist.go   asking again while nobody answers, and what is an answer
//	health.go   whether the store takes what is appended
//	space.go    how much is stored, and the reserve
//	bucket.go   the two buckets of documents, and the writes in flight
//	kept.go     documents of a room, of which the last state counts
//	revisions.go replacing a document that hasn't changed, and listing and deleting documents
//	delete.go   deletions that survive a crash
//	listing.go  names, counts and sizes
//	barrier.go  linearizable reads of documents
//	builds.go   the engines with which logs are computed
//	code.go     the codes by which people find a room
//	talk.go     what processes tell each other, and nobody keeps
//	room.go     what this process knows of a room in use
package journal

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Config says where the logs are kept: in Dir by this process itself, or by the servers of URL.
type Config struct {
	Dir      string // of the server inside this process; unused with a URL
	URL      string // "nats://a:4222,nats://b:4222"; their sync_interval must be "always" for what is promised
	Creds    string // a credentials file for URL; "" for none
	CA       string // a PEM file with who vouches for the servers of URL; "" for those whom the system trusts
	Cert     string // this process's own certificate for URL, a PEM file, with its Key; "" for none
	Key      string
	Replicas int   // servers of URL that keep each log: 1, 3 or 5; 0 means 1
	MaxBytes int64 // of all logs together; 0 for what the servers allow
	Log      *slog.Logger

	// AcceptLoss opens the store in Dir even if all the files of a stream are missing.
	AcceptLoss bool
}

// ErrClosed is returned by what a closed Journal was asked or was still doing.
var ErrClosed = errors.New("journal: closed")

// A Journal appends to the logs of rooms and follows them. Its methods may be called at any time from any goroutine.
type Journal struct {
	Config
	server *embedded  // nil with a URL
	lock   *os.File   // keeps others out of Dir
	conn   *nats.Conn // publishes, and gets what is live
	reads  *nats.Conn // gets what is stored, so that a long log holds up nothing live
	feed   *nats.Subscription
	stream jetstream.JetStream
	beside *Bucket               // codes and documents
	builds jetstream.ObjectStore // engines
	nonce  string                // begins the id of each message, and is no other process's

	ctx     context.Context // ends with ErrClosed as its cause
	end     context.CancelCauseFunc
	working sync.WaitGroup // the goroutines that publish

	coursework *Bucket
	accountLow atomic.Bool // the account on the servers of URL is using its reserve

	full    atomic.Bool   // there is no space for anything, as the servers say
	doubted chan struct{} // holds one when that is to be tried

	mu        sync.Mutex
	rooms     map[string]*room // those in use
	published uint64           // messages, for their ids
	late      lateness         // of live messages, from servers of URL
	made      time.Time        // when the stream of the logs was made; zero until that is known
	moved     time.Time        // when reads last went to another server
	well      time.Time        // of the last acknowledgement, or when another server was last tried for want of one
	trying    time.Time        // since when a trial waits; zero while there is none
	barred    time.Time        // when it was last passed on that the servers want other credentials
}

// Open starts the server inside this process or connects to that of c.URL, and waits until the stream is there: a
// cluster that has just started takes some seconds.
func Open(ctx context.Context, c Config) (*Journal, error) {
	j := &Journal{Config: c, nonce: rand.Text(), rooms: map[string]*room{}, doubted: make(chan struct{}, 1)}
	j.beside, j.coursework = newBucket(j, bucketName), newBucket(j, courseworkName)
	j.ctx, j.end = context.WithCancelCause(context.Background())
	if err := j.open(ctx); err != nil {
		j.Close()
		return nil, fmt.Errorf("journal: %w", err)
	}
	return j, nil
}

func (j *Journal) open(ctx context.Context) (err error) {
	if j.URL == "" {
		if j.Dir == "" {
			return errors.New("no directory is set for the room logs")
		}
		if j.lock, err = lock(j.Dir); err != nil {
			return err
		}
		j.server = &embedded{dir: j.Dir, log: j.Log, ctx: j.ctx, lock: j.lock}
		if err = j.server.start(j.AcceptLoss); err != nil {
			return err
		}
	}
	lost := func(*nats.Conn, error) { j.requestProbe() }
	if j.conn, err = j.connect(nats.DisconnectErrHandler(lost), nats.ReconnectHandler(func(*nats.Conn) { j.back() })); err != nil {
		return err
	}
	if j.reads, err = j.connect(nats.SyncQueueLen(2 * pageMessages)); err != nil { // a question takes room for its answer at once
		return err
	}
	if j.stream, err = jetstream.New(j.conn); err != nil {
		return err
	}
	if err := j.makeStream(ctx); err != nil {
		return err
	}
	if err := j.listen(); err != nil {
		return err
	}
	if j.server == nil { // which others may have filled
		j.requestProbe()
	} else {
		j.working.Go(j.mend)
	}
	j.working.Go(j.probeLoop)
	return nil
}

// back looks what has happened while there was no connection.
func (j *Journal) back() {
	j.lookAll()
	j.mu.Lock()
	defer j.mu.Unlock()
	if !j.made.IsZero() && j.ctx.Err() == nil {
		j.working.Go(j.renew)
	}
}

// An outer server that stands still keeps its connections, and lets others begin. It is left before the others have agreed that it
// does not lead them any more, which takes 4 s at least.
const (
	aliveTime   = time.Second // between two questions whether it is there; after two without an answer another is tried
	connectTime = time.Second // for a server to say who it is, until another is tried
)

const complaintTime = time.Minute // between two that credentials are refused

// connect makes a connection that comes back by itself for as long as it takes.
func (j *Journal) connect(more ...nats.Option) (*nats.Conn, error) {
	options := append(more,
		nats.RetryOnFailedConnect(true),
		nats.Name("quorumlab"),
		nats.MaxReconnects(-1),
		nats.ReconnectWait(250*time.Millisecond),
		nats.ReconnectBufSize(-1),   // else what was given up is sent later all the same
		nats.IgnoreAuthErrorAbort(), // credentials that have expired may be renewed: their file is read each time
		nats.ErrorHandler(func(_ *nats.Conn, _ *nats.Subscription, err error) { j.complain(err) }),
	)
	if j.server != nil {
		return nats.Connect("", append(options, nats.InProcessServer(j.server))...)
	}
	options = append(options, nats.PingInterval(aliveTime), nats.MaxPingsOutstanding(2), nats.Timeout(connectTime))
	if j.Creds != "" {
		options = append(options, nats.UserCredentials(j.Creds))
	}
	if j.CA != "" {
		options = append(options, nats.RootCAs(j.CA))
	}
	if j.Cert != "" {
		options = append(options, nats.ClientCert(j.Cert, j.Key))
	}
	return nats.Connect(j.URL, options...)
}

// barred reports whether servers want other credentials.
func barred(err error) bool {
	return errors.Is(err, nats.ErrAuthorization) || errors.Is(err, nats.ErrAuthExpired) || errors.Is(err, nats.ErrAuthRevoked) ||
		errors.Is(err, nats.ErrAccountAuthExpired)
}

// complain passes on what a connection suffers, but not at each of many tries.
func (j *Journal) complain(err error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if barred(err) && time.Since(j.barred) < complaintTime {
		return
	}
	if barred(err) {
		j.barred = time.Now()
	}
	j.Log.Warn("journal: connection", slog.Any("error", err))
}

// Close ends everything that the journal is doing. What Append was still saving may or may not be in the log.
func (j *Journal) Close() {
	j.mu.Lock() // after this no goroutine is added to those that are waited for
	j.end(ErrClosed)
	j.mu.Unlock()
	j.working.Wait()
	for _, c := range []*nats.Conn{j.conn, j.reads} {
		if c != nil {
			c.Close()
		}
	}
	if j.server != nil {
		j.server.close()
	}
	if j.lock != nil {
		j.lock.Close()
	}
}
