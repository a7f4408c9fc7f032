package rooms

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gorilla/websocket"
	"golang.org/x/time/rate"

	"quorumlab/server/rooms/wire"
)

// Limits of a connection.
const (
	queueFrames = 256
	queueBytes  = 1 << 20
	writeTime   = 10 * time.Second
	pingTime    = 15 * time.Second
	deadTime    = 40 * time.Second // without a word, not even a pong
	byeTime     = time.Second
	packedFrom  = 1 << 10 // bytes; deflating less is not worth it
	pendingMax  = 32      // entries on their way into the log; who has more is not listened to
	saidOften   = 50      // frames a second
	saidBurst   = 200
	keepsOften  = 2 // answers, attempts and codes a second, each of which is synced to the disk
	keepsBurst  = 30
)

// A frame is a message that is made once, whoever gets it.
type frame struct {
	*websocket.PreparedMessage
	size int
}

func newFrame(said any) *frame {
	text, err := json.Marshal(said)
	if err != nil {
		panic(fmt.Sprintf("rooms: encoding a %T frame: %v", said, err))
	}
	return prepared(text)
}

func prepared(text []byte) *frame {
	m, err := websocket.NewPreparedMessage(websocket.TextMessage, text)
	if err != nil {
		panic(fmt.Sprintf("rooms: preparing a frame: %v", err))
	}
	return &frame{m, len(text)}
}

// A parcel is what is queued as one: a frame; the log that somebody is given at first, whose bytes don't count as waiting; a ping, or the
// answer to the client's; or, with nothing in it, a reason to look: something is still to be flushed, or the connection ends.
type parcel struct {
	frame    *frame
	optional bool // the frame is worth nothing once another waits
	load     []*frame
	ping     bool
	pong     bool
}

// A socket is the connection of somebody who is in a room, or is about to enter it. One writes at a time, and in turn: whoever has a
// frame for it does so himself where nothing waits and the system takes it at once; else it is queued, and the socket's own goroutine
// writes it. Another listens (serve).
type socket struct {
	*websocket.Conn
	// These stand together, since each frame for each socket touches them.
	wire    *conn        // below Conn
	turn    sync.Mutex   // of whoever writes
	waiting atomic.Int64 // parcels that are queued or being written
	queued  atomic.Int64 // bytes of them
	ended   atomic.Bool  // as ctx has it
	told    int          // log entries it was sent; once it is in a room, only room.speak uses this

	hub  *Rooms
	from string    // the address
	room *room     // nil before welcome
	p    int       // 0: a screen
	of   int       // of a screen: whose it is; 0 where it has but the code
	code string    // of such a screen
	pass wire.Pass // with which it came, which a meeting checks again
	here wire.Here
	came time.Time // into the room
	lot  uint64    // drawn then
	over uint64    // that of his connection at another server, which has ended for this one

	queue   chan *parcel           // of what could not be handed over
	pinged  atomic.Pointer[string] // what the client's last ping said, until it is answered
	pending chan struct{}          // holds one for each entry on its way
	said    *rate.Limiter
	keeps   *rate.Limiter
	hashes  *rate.Limiter

	ctx    context.Context // ends with last set
	end    context.CancelFunc
	ending sync.Once
	last   wire.Bye
	closed chan struct{} // once nothing more is written
}

func newSocket(h *Rooms, c *websocket.Conn, from string) *socket {
	s := &socket{
		Conn: c, wire: c.NetConn().(*conn), hub: h, from: from,
		queue: make(chan *parcel, queueFrames), pending: make(chan struct{}, pendingMax), said: rate.NewLimiter(saidOften, saidBurst),
		keeps:  rate.NewLimiter(keepsOften, keepsBurst),
		hashes: rate.NewLimiter(rate.Every(hashesEach), hashesBurst),
		closed: make(chan struct{}),
	}
	s.ctx, s.end = context.WithCancel(context.Background())
	s.SetPingHandler(s.answer)
	return s
}

// answer has a ping of the client answered in its turn: an answer at once would take from the frame that is being written the time that a
// slow client has for it. Of several pings that wait, the last is answered, as RFC 6455 (section 5.5.3) allows.
func (s *socket) answer(ping string) error {
	if s.pinged.Swap(&ping) == nil {
		s.push(&parcel{pong: true})
	}
	return nil
}

// send queues a frame.
func (s *socket) send(f *frame) { s.push(&parcel{frame: f}) }

// push hands over a parcel, which others may get too. One that is optional is left out when another waits. For whom the queue has no
// room, he is too slow.
func (s *socket) push(p *parcel) {
	if s.hand(p) || p.optional && s.waiting.Load() > 0 {
		return
	}
	s.waiting.Add(1)
	if p.frame == nil || s.queued.Add(int64(p.frame.size)) <= queueBytes {
		select {
		case s.queue <- p:
			return
		default:
		}
	}
	s.slow()
}

// hand writes a frame at once, if nothing waits and nobody else writes. It spares a goroutine's waking, which is a sixth of what a
// delivery costs.
func (s *socket) hand(p *parcel) bool {
	if p.frame == nil || s.wire.raw == nil || s.waiting.Load() > 0 || !s.turn.TryLock() {
		return false
	}
	defer s.turn.Unlock()
	if s.waiting.Load() > 0 || s.ended.Load() {
		return false
	}
	if s.begin(p.frame, writeTime) != nil {
		s.bye(0, "", 0)
	} else if s.wire.holds() {
		s.push(&parcel{}) // the rest
	}
	return true
}

func (s *socket) slow() {
	s.bye(wire.TooSlow, "Your connection is too slow to keep up. You will reconnect automatically.", soon())
}

// restarting ends the connection because the server is shutting down.
func (s *socket) restarting() {
	s.bye(wire.Leaving, "The server is restarting. You will reconnect automatically.", soon())
}

// say sends something to this client alone.
func (s *socket) say(said any) { s.send(newFrame(said)) }

// soon is when to come back, in ms: not all at once.
func soon() int { return 300 + rand.IntN(2700) }

// bye ends the connection and says why, once what is queued has left. A code of 0 says nothing: the client has gone.
func (s *socket) bye(code int, say string, after int) {
	s.ending.Do(func() {
		s.last = wire.Bye{M: "bye", Code: code, Say: say, After: after}
		if code != 0 {
			s.hub.metrics.ended.WithLabelValues(strconv.Itoa(code)).Inc()
		}
		s.end()
		s.ended.Store(true)
		_ = s.NetConn().SetWriteDeadline(time.Now().Add(byeTime)) // of a write that is under way
		_ = s.NetConn().SetReadDeadline(time.Now())
		select {
		case s.queue <- &parcel{}:
		default: // there is enough to wake the writer
		}
	})
}

// write writes what is queued. All that it waits for is the queue: a choice between channels would cost a tenth of what it does.
func (s *socket) write() {
	defer close(s.closed)
	ping := time.AfterFunc(pingTime, func() { s.push(&parcel{ping: true}) })
	defer ping.Stop()
	for p := range s.queue {
		s.turn.Lock()
		if s.ended.Load() {
			s.farewell(p)
			s.turn.Unlock()
			return
		}
		if p.ping {
			ping.Reset(pingTime)
		}
		err := s.deliver(p, writeTime)
		s.turn.Unlock()
		s.waiting.Add(-1)
		if errors.Is(err, os.ErrDeadlineExceeded) {
			s.slow()
		} else if err != nil {
			s.bye(0, "", 0)
		}
	}
}

func (s *socket) deliver(p *parcel, limit time.Duration) error {
	if p.frame != nil {
		s.queued.Add(-int64(p.frame.size))
		if p.optional && len(s.queue) > 0 {
			return nil
		}
		return s.put(p.frame, limit)
	}
	for _, f := range p.load {
		if err := s.put(f, limit); err != nil {
			return err
		}
	}
	if p.ping {
		if err := s.WriteControl(websocket.PingMessage, nil, time.Now().Add(limit)); err != nil {
			return err
		}
	}
	if p.pong {
		if err := s.WriteControl(websocket.PongMessage, []byte(*s.pinged.Swap(nil)), time.Now().Add(limit)); err != nil {
			return err
		}
	}
	return s.flush(limit)
}

func (s *socket) put(f *frame, limit time.Duration) error {
	if err := s.begin(f, limit); err != nil {
		return err
	}
	return s.wire.flush()
}

// flush waits until the system has taken all that was begun.
func (s *socket) flush(limit time.Duration) error {
	if err := s.wire.SetWriteDeadline(time.Now().Add(limit)); err != nil {
		return err
	}
	return s.wire.flush()
}

// begin writes a frame as far as the system takes it at once.
func (s *socket) begin(f *frame, limit time.Duration) error {
	s.EnableWriteCompression(f.size > packedFrom)
	if err := s.SetWriteDeadline(time.Now().Add(limit)); err != nil {
		return err
	}
	return s.WritePreparedMessage(f.PreparedMessage)
}

// farewell sends what is still queued from p on, unless that is what took too long, and why the connection ends.
func (s *socket) farewell(p *parcel) {
	if s.last.Code == 0 {
		return
	}
	for more := s.last.Code != wire.TooSlow; more; {
		if s.deliver(p, byeTime) != nil {
			return
		}
		select {
		case p = <-s.queue:
		default:
			more = false
		}
	}
	if s.put(newFrame(s.last), byeTime) == nil {
		_ = s.WriteControl(websocket.CloseMessage, websocket.FormatCloseMessage(s.last.Code, ""), time.Now().Add(byeTime))
	}
}

// finish closes the connection once nothing more is written. What the client still says is read until he has gone: else
// his system might throw away what he was told last.
func (s *socket) finish() {
	<-s.closed
	if s.last.Code != 0 {
		_ = s.NetConn().SetReadDeadline(time.Now().Add(byeTime))
		_, _ = io.Copy(io.Discard, s.NetConn())
	}
	_ = s.Close()
}
