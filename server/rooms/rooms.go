// Package rooms is the server of shared rooms: people send what they do, it puts that into the room's log and passes the
// log on. Package wire says how it is spoken to, package roomlog what a log means, package journal where it lies.
//
// It computes no room's run. It folds a log to refuse early what the log would find void, and to know who is there, and it replays a
// table's round to check a choice. What it knows besides the log (who is here, who has answered) is made up again from those who are
// here, and from what is kept.
//
//	rooms.go     the Rooms of a server: opened beside the site, closed without cutting anyone off
//	http.go      the requests by which people come in
//	doors.go     what they do: open a room, join it
//	transfer.go  moving a participant to another device
//	names.go     who is called what, and who only looks like it
//	codes.go     where a code leads, and who guesses
//	outside.go   what a teacher does with his rooms without being in them
//	pass.go      who may come in: secrets, and what is known of a room that is not in use
//	limits.go    how much one address may ask for
//	capacity.go  how many rooms and connections a server holds, and which are left for meetings
//	allowance.go  how much strangers may store
//	joincode.go  changing the join code, and locking the room
//	socket.go    a connection: one writes at a time, a bounded queue, its end
//	conn.go      below it: what takes a frame without waiting
//	hello.go     from a connection to somebody in a room
//	said.go      what clients say
//	room.go      a room in use: its log, folded, and who listens
//	tape.go      the log as clients get it
//	tell.go      frames on their way to everybody
//	acts.go      from what somebody does to the log, and back to him
//	tables.go    checking tables, deals and choices against the protocol's rounds
//	pulse.go     what a room does by the clock
//	presence.go  who is here, and who has been away for long
//	votes.go     answers to questions, counted once these are closed
//	written.go   written answers that a teacher reviews
//	tries.go     attempts at challenges
//	attempts.go  how those are stored
//	results.go   what a teacher reads about students
//	forget.go    deleting one student's data
//	hashes.go    who computes something else than most
//	others.go    what servers of the same rooms tell each other
//	expiry.go    rooms that nobody comes back to
//	upkeep.go    when the store is swept and checked
//	audit.go     what is stored, and what of it is damaged
//	admin.go     the requests of quorumlab admin
//	builds.go    the engines with which rooms were opened
//	assignments.go  requests for assignments, which share the rooms' journal and limits
//	classes.go   requests for classes
//	meetings.go  the rooms of classes, with meeting_passes.go
//	metrics.go   what operators see, with storage_metrics.go
package rooms

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/netip"
	"net/url"
	"strings"
	"sync"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/storage/importer"
	"quorumlab/server/internal/storage/retention"
	"quorumlab/server/rooms/journal"
)

// Config says how rooms are served.
type Config struct {
	Journal  journal.Config
	Protocol func(name string) *engine.Protocol // for the fold, which reads scenarios; nil for one that is not here
	Together func(protocols []string) bool      // whether a page can run them in one room; nil when it can run all
	Engines  Engines                            // with which rooms are opened here; nil for none
	Unpack   func(packed []byte, build string) (Engines, error)
	URL      string         // the site's public address; "" when unknown
	Proxies  []netip.Prefix // whose X-Forwarded-For is believed
	OpenKey  string         // who opens a room has to know it; "" lets everybody
	Keep     time.Duration  // how long a room outlives its last visitor; 0: KeepUsual
	Log      *slog.Logger

	// DropUnusedBuilds removes engines that no room needs at the next sweep, without the usual day of grace. Set it
	// only if no other server shares the journal.
	DropUnusedBuilds bool

	KeepWork    time.Duration // how long an assignment is kept after its deadline, and a class after its term; 0 for 180 days
	AdminSecret string        // for the requests of AdminHandler; "" refuses them all
}

// KeepUsual is how long a room is kept once nobody is there.
const KeepUsual = 7 * 24 * time.Hour

// Rooms are the shared rooms of one server.
type Rooms struct {
	Config
	host    string // of URL
	base    string // the path of URL, such as "/lab", or ""
	limits  limits
	pools   *pools
	metrics metrics
	held    held
	now     func() time.Time     // the clock for deadlines and expiry
	running func() time.Duration // since the start, by the monotonic clock

	ctx     context.Context // ends when the rooms close
	end     context.CancelFunc
	working sync.WaitGroup
	tried   chan struct{} // closed once it is known whether the log store opens

	opening  sync.Mutex // one attempt to open the log store at a time
	sweeping sync.Mutex // guards uptime
	uptime   retention.Meter

	arrivals   assignments.Arrivals
	classCache assignments.ClassCache
	summaries  classes.Summaries

	mu      sync.Mutex
	journal *journal.Journal // nil until it is open
	why     error            // that rooms can't be used
	rooms   map[string]*room // those in use
	sockets map[*socket]bool // all, those that have not said hello included

	// These are also guarded by mu.
	capacity  capacity
	greetings map[*socket]time.Time // when each connected
	seated    map[*socket]bool
}

var (
	errOpening  = errors.New("the log store is starting")
	errLeaving  = errors.New("the server is shutting down")
	errUnusable = fmt.Errorf("%w, and the site administrator needs to run `quorumlab admin verify`", journal.ErrUnusable)
)

// New begins to open the log store, which may take a while, and returns at once.
func New(c Config) *Rooms {
	started := time.Now()
	return newWithClocks(c, time.Now, func() time.Duration { return time.Since(started) })
}

func newWithClocks(c Config, now func() time.Time, running func() time.Duration) *Rooms {
	c.KeepWork = cmp.Or(c.KeepWork, assignments.DefaultRetention)
	if c.Keep == 0 {
		c.Keep = KeepUsual
	}
	h := &Rooms{Config: c, now: now, running: running,
		why: errOpening, limits: newLimits(), rooms: map[string]*room{}, sockets: map[*socket]bool{}, tried: make(chan struct{})}
	h.capacity = capacity{rooms: 2000, sockets: 8000, greetings: 2000}
	h.pools, h.greetings, h.seated = newPools(), map[*socket]time.Time{}, map[*socket]bool{}
	h.metrics = newMetrics(h)
	if u, err := url.Parse(c.URL); err == nil {
		h.host = u.Host
		h.base = strings.TrimRight(u.Path, "/")
	}
	h.ctx, h.end = context.WithCancel(context.Background())
	h.working.Go(func() {
		if h.begin() {
			h.working.Go(h.watchPools)
			h.upkeep()
		}
	})
	return h
}

// begin tries until the log store is there, or the rooms close.
func (h *Rooms) begin() bool {
	known := sync.OnceFunc(func() { close(h.tried) })
	for {
		err := h.openJournal(h.Journal.AcceptLoss)
		known()
		if err == nil || err == errLeaving || h.ctx.Err() != nil {
			return err == nil
		}
		h.Log.Error("rooms: failed to open the log store, retrying", slog.Any("error", err))
		if !h.pause(5 * time.Second) {
			return false
		}
	}
}

// openJournal makes one attempt to open the log store, unless it is open.
func (h *Rooms) openJournal(acceptLoss bool) error {
	h.opening.Lock()
	defer h.opening.Unlock()
	if err := h.open(); err == nil || err == errLeaving {
		return err
	}
	config := h.Journal
	config.AcceptLoss = acceptLoss
	j, err := journal.Open(h.ctx, config)
	if err == nil {
		if err = importer.Upgrade(h.ctx, j); err != nil {
			j.Close() // its directory is ours to open again
			j = nil
		}
	}
	if err == nil {
		j.Hear(h.hear)
		if _, err := h.keepEngines(j, time.Now()); err != nil && h.ctx.Err() == nil { // before a room needs them
			h.Log.Warn("rooms: failed to store the engine build", slog.Any("error", err))
		}
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.journal = j
	if h.why != errLeaving {
		h.why = err
	}
	return err
}

// pause waits, and reports whether the rooms are still there.
func (h *Rooms) pause(d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-h.ctx.Done():
		return false
	}
}

// Ready returns nil when what people do in rooms can be saved, or why it can't.
func (h *Rooms) Ready() error {
	if err := h.open(); err != nil {
		return err
	}
	return h.journal.Health()
}

// canRead reports whether a store of that health serves reads.
func canRead(health error) bool {
	return health == nil || errors.Is(health, journal.ErrStoreFull) || errors.Is(health, journal.ErrDamaged)
}

// open returns nil from when the log store is open until the server leaves: rooms can be read then, whether anything new can be saved or
// not.
func (h *Rooms) open() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if errors.Is(h.why, journal.ErrUnusable) { // its paths are for the administrator
		return errUnusable
	}
	return h.why
}

// Close tells everybody that the server leaves, and ends all that the rooms are doing. It may be called twice.
func (h *Rooms) Close() {
	h.mu.Lock()
	h.why = errLeaving
	sockets := maps.Clone(h.sockets)
	h.mu.Unlock()
	for s := range sockets {
		s.restarting()
	}
	for s := range sockets {
		<-s.closed
	}
	h.end()
	h.working.Wait()
	h.opening.Lock()
	defer h.opening.Unlock()
	if h.journal != nil {
		h.journal.Close()
	}
}

// room returns a room, and begins to read it if it is not in use yet.
func (h *Rooms) room(ctx context.Context, id string) (*room, error) {
	if err := h.open(); err != nil {
		return nil, err
	}
	rec, err := h.record(ctx, id)
	if err != nil {
		return nil, err
	}
	_, lostOther, err := h.journal.Lost(ctx, id)
	if err != nil {
		return nil, err
	}
	rank, err := h.rankOf(ctx, rec.Class)
	if err != nil {
		return nil, err
	}
	h.mu.Lock()
	if h.why != nil {
		h.mu.Unlock()
		return nil, h.why
	}
	r := h.rooms[id]
	if r == nil {
		if limit := rank.limit(h.capacity.rooms); len(h.rooms) >= limit {
			h.mu.Unlock()
			return nil, serverFull(limit, "active rooms")
		}
		r = newRoom(h, id)
		r.class = rec.Class
		h.rooms[id] = r
		h.working.Go(r.follow)
		h.working.Go(r.keepTime)
	}
	r.used = time.Now()
	r.damaged.Store(lostOther)
	r.extended.Store(rec.Until)
	h.mu.Unlock()
	select {
	case <-r.ready:
		if r.cut && r.length() == 0 {
			return nil, errDamaged
		}
		return r, nil
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	case <-r.ctx.Done():
		return nil, errLeaving
	}
}

// forget ends the use of a room that nobody has asked for lately.
func (h *Rooms) forget(r *room) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if time.Since(r.used) > unusedTime {
		delete(h.rooms, r.id)
		r.end()
	}
}
