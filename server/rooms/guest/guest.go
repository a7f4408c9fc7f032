package guest

import (
	"context"
	"encoding/json"
	"errors"
	"math/rand/v2"
	"sync"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
	"quorumlab/server/rooms/wire"
)

// Config says who enters which room.
type Config struct {
	Servers  []string // "http://localhost:8080"; when one can't be reached the next is tried
	Pass     wire.Pass
	Screen   bool // only watches, and counts as nobody; of Pass only the code is needed
	Protocol func(name string) *engine.Protocol
	Build    string // of the engines in Protocol; "" when unknown
	Agree    bool   // computes the run as it goes on, and compares it with the others'

	// Entry, unless nil, is told each entry of the log, once and in order; Say what happens to the connection. Neither may call the
	// Guest.
	Entry func(r *roomlog.Room, e roomlog.Entry, out roomlog.Outcome)
	Say   func(text string)
}

// A Guest is in a room until the room ends or he leaves. Its methods may be called from any goroutine.
type Guest struct {
	Config
	ctx   context.Context
	leave context.CancelFunc
	done  chan struct{} // closed once he has left
	work  sync.WaitGroup

	computing sync.Mutex  // held by who computes the run, before mu
	since     sim.EventID // up to where it was compared last; guarded by computing

	mu      sync.Mutex // guards all below
	room    *roomlog.Room
	log     []json.RawMessage
	t       int64 // the stamp of the last entry
	clock   clock
	p       int // 0: not welcomed yet, or a screen
	k       int64
	open    []*deed // in the order of their k
	conn    *connection
	run     *roomlog.Run // of a branch, as far as somebody has asked for it
	branch  int
	hash    wire.Hash     // that was told last
	differs *wire.Differ  // of which nothing is known yet
	apart   bool          // the others have another run, also after this one was computed anew
	beside  [][]byte      // frames that are no deeds
	news    chan struct{} // closed when something above has changed
	err     error

	otherBuild bool // the room runs another build's engines than Protocol's
}

// Enter begins to follow a room, and returns at once.
func Enter(ctx context.Context, c Config) *Guest {
	g := &Guest{Config: c, done: make(chan struct{}), news: make(chan struct{}), room: roomlog.New(c.Protocol)}
	g.ctx, g.leave = context.WithCancel(ctx)
	if c.Agree && !c.Screen {
		g.work.Go(g.agree)
	}
	go g.stay()
	return g
}

// Leave leaves the room, and returns when that is done.
func (g *Guest) Leave() {
	g.leave()
	<-g.done
}

// Done is closed when the guest is no longer in the room, and will not come back.
func (g *Guest) Done() <-chan struct{} { return g.done }

// A Farewell is a server's word that somebody need not come back.
type Farewell struct{ wire.Bye }

// Error is the server's sentence, fit for a terminal.
func (f Farewell) Error() string { return engine.Plain(f.Say) }

// Err is why the guest is no longer in the room: a Farewell, or the end of his context.
func (g *Guest) Err() error {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.err
}

// stay connects again and again, until there is nothing to come back to.
func (g *Guest) stay() {
	defer close(g.done)
	defer g.work.Wait()
	defer g.leave()
	for i := 0; g.ctx.Err() == nil; i++ {
		bye, err := g.session(g.Servers[i%len(g.Servers)])
		wait := time.Duration(bye.After) * time.Millisecond
		if bye.Code == 0 {
			wait = 200*time.Millisecond + rand.N(300*time.Millisecond)
		}
		if bye.After < 0 {
			g.end(Farewell{bye})
			return
		}
		if g.ctx.Err() == nil {
			g.say(bye, err)
		}
		if len(g.Servers) > 1 { // the next one is no worse for being asked at once
			wait = min(wait, 500*time.Millisecond)
		}
		select {
		case <-time.After(wait):
		case <-g.ctx.Done():
		}
	}
	g.end(context.Cause(g.ctx))
}

func (g *Guest) say(bye wire.Bye, err error) {
	switch {
	case bye.Say != "":
		g.tell(engine.Plain(bye.Say))
	case err != nil:
		g.tell("Connection lost, reconnecting: " + engine.Plain(err.Error()))
	}
}

func (g *Guest) tell(text string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.Say != nil {
		g.Say(text)
	}
}

func (g *Guest) end(err error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.err = err
	g.changed()
}

func (g *Guest) changed() {
	close(g.news)
	g.news = make(chan struct{})
}

// Wait waits until something holds of the room, which is looked at whenever the server has said something.
func (g *Guest) Wait(ctx context.Context, holds func(*roomlog.Room) bool) error {
	for {
		g.mu.Lock()
		ok, news, err := holds(g.room), g.news, g.err
		g.mu.Unlock()
		if ok || err != nil {
			return err
		}
		select {
		case <-news:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// Arrive waits until the guest has the log as it was when he came.
func (g *Guest) Arrive(ctx context.Context) error {
	return g.Wait(ctx, func(*roomlog.Room) bool { return g.conn != nil && len(g.log) >= g.conn.upto })
}

// Shown is what a display shows now: a branch, and a position there.
func (g *Guest) Shown() (branch int, at sim.Position) {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.room.Shown(g.room.Moment(g.clock.shows(time.Now().UnixMicro())))
}

// Reach waits until a display shows a time, or a later one. It returns the branch that it shows then.
func (g *Guest) Reach(ctx context.Context, t engine.Time) (branch int, err error) {
	for {
		b, at := g.Shown()
		if at.At >= t {
			return b, nil
		}
		select {
		case <-time.After(frameTime):
		case <-ctx.Done():
			return b, context.Cause(ctx)
		case <-g.done:
			return b, g.Err()
		}
	}
}

// frameTime is how often a display looks at its clock.
const frameTime = 20 * time.Millisecond

// Log is what the guest has of the room's log. It is not to be changed.
func (g *Guest) Log() []json.RawMessage {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.log[:len(g.log):len(g.log)]
}

var errOrder = errors.New("entries are missing from the log")
