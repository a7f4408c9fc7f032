package guest

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

const (
	dialTime  = 5 * time.Second
	quietTime = 40 * time.Second // without a word, not even a ping
)

// A connection is one of a guest's, one after the other. One goroutine reads, and only the other writes.
type connection struct {
	*websocket.Conn
	wake  chan struct{} // holds one when there may be something to send
	ended chan struct{}
	upto  int // nothing is sent before the log is as long
	work  sync.WaitGroup
}

// session is in the room over one connection, until that ends. bye is what the server said last, if it has said so.
func (g *Guest) session(server string) (bye wire.Bye, err error) {
	d := websocket.Dialer{Subprotocols: []string{wire.Subprotocol}, HandshakeTimeout: dialTime, EnableCompression: true}
	ws, _, err := d.DialContext(g.ctx, "ws"+strings.TrimPrefix(server, "http")+"/ws", nil)
	if err != nil {
		return bye, err
	}
	c := &connection{Conn: ws, wake: make(chan struct{}, 1), ended: make(chan struct{})}
	defer c.work.Wait()
	defer c.Close()
	defer close(c.ended)
	defer context.AfterFunc(g.ctx, func() { c.Close() })()
	if err := c.WriteJSON(g.hello()); err != nil {
		return bye, err
	}
	alive := func() error { return c.SetReadDeadline(time.Now().Add(quietTime)) }
	c.SetPingHandler(func(text string) error {
		_ = c.WriteControl(websocket.PongMessage, []byte(text), time.Now().Add(dialTime)) // an error is the connection's end
		return alive()
	})
	for {
		if err := alive(); err != nil {
			return bye, err
		}
		_, text, err := c.ReadMessage()
		if err != nil {
			return bye, err
		}
		if bye, err = g.heed(c, text); err != nil || bye.Code != 0 {
			return bye, err
		}
	}
}

func (g *Guest) hello() wire.Hello {
	g.mu.Lock()
	defer g.mu.Unlock()
	h := wire.Hello{M: "hello", V: wire.Version, N: len(g.log)}
	if g.Screen {
		h.Code = g.Pass.Code
	} else {
		h.Room, h.Who, h.Secret = g.Pass.Room, g.Pass.Who, g.Pass.Secret
	}
	return h
}

// heed takes what the server says. What a guest has no use for is passed over.
func (g *Guest) heed(c *connection, text []byte) (bye wire.Bye, err error) {
	var head struct {
		M string `json:"m"`
		H int64  `json:"h"`
	}
	if err := json.Unmarshal(text, &head); err != nil {
		return bye, fmt.Errorf("invalid frame from the server: %w", err)
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	defer g.changed()
	switch head.M {
	case "welcome":
		var w wire.Welcome
		if err = json.Unmarshal(text, &w); err == nil {
			g.welcomed(c, w)
		}
	case "log":
		var l wire.Log
		if err = json.Unmarshal(text, &l); err == nil {
			err = g.take(l)
		}
	case "no":
		var no wire.No
		if err = json.Unmarshal(text, &no); err == nil {
			g.refused(no)
			if g.Say != nil && no.K == 0 && no.Code != "rate" { // which is about a hash, and no person's matter
				g.Say(roomlog.Printable(no.Say))
			}
		}
	case "door", "moved":
		var m wire.Moved
		if err = json.Unmarshal(text, &m); err == nil && g.Say != nil {
			g.Say(describeCode(g.room, m))
		}
	case "differ":
		var d wire.Differ
		if err = json.Unmarshal(text, &d); err == nil {
			g.differ(d)
		}
	case "state":
		var s wire.State
		if err = json.Unmarshal(text, &s); err == nil && g.Say != nil && s.Say != "" {
			g.Say(engine.Plain(s.Say))
		}
	case "bye":
		err = json.Unmarshal(text, &bye)
	}
	if head.H != 0 && head.M != "welcome" {
		g.clock.hear(head.H, time.Now().UnixMicro())
	}
	if g.conn == c && len(g.log) >= c.upto {
		g.wakeWriter()
	}
	return bye, err
}

func (g *Guest) welcomed(c *connection, w wire.Welcome) {
	g.otherBuild = w.Build != g.Build && w.Build != "" && g.Build != ""
	if g.Say != nil && g.otherBuild {
		g.Say("This room uses a different engine build from this program, so its run may differ here. Hashes are not compared.")
	}
	if g.Say != nil && g.conn != nil {
		g.Say("Reconnected.")
	}
	g.p, g.k, c.upto, g.conn = w.P, max(g.k, w.K), w.N, c
	if g.apart {
		g.send(wire.Here{M: "here", Apart: true})
	}
	c.work.Go(func() { g.write(c) })
}

// take folds entries.
func (g *Guest) take(l wire.Log) error {
	if l.N == 1 && len(g.log) > 0 {
		g.room, g.log, g.run = roomlog.New(g.Protocol), nil, nil
	}
	if l.N != len(g.log)+1 {
		return errOrder
	}
	for _, text := range l.E {
		e, err := roomlog.ParseEntry(text)
		if err != nil { // it counts as one that has no effect
			var stamp struct {
				T int64 `json:"t"`
			}
			_ = json.Unmarshal(text, &stamp)
			e = roomlog.Entry{T: stamp.T}
		}
		if e.T < g.t {
			g.clock.leapt(e.T)
		}
		g.t = e.T
		out := g.room.Apply(e)
		g.log = append(g.log, text)
		if g.p > 0 && e.By == g.p {
			g.settle(e.K, out)
		}
		if g.Entry != nil {
			g.Entry(g.room, e, out)
		}
	}
	return nil
}

func (g *Guest) wakeWriter() {
	if g.conn == nil {
		return
	}
	select {
	case g.conn.wake <- struct{}{}:
	default:
	}
}

// send has a frame written that is no deed.
func (g *Guest) send(frame any) {
	text, err := json.Marshal(frame)
	if err != nil {
		panic(err)
	}
	g.beside = append(g.beside, text)
	g.wakeWriter()
}

// next is what is to be sent: what is to be done comes first, in order, once the guest has the log as it was when he came.
func (g *Guest) next(c *connection) (frame []byte) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if len(g.log) < c.upto {
		return nil
	}
	if d := g.unsent(c); d != nil {
		return do(d.Entry)
	}
	if len(g.beside) > 0 {
		frame, g.beside = g.beside[0], g.beside[1:]
	}
	return frame
}

func (g *Guest) write(c *connection) {
	for {
		frame := g.next(c)
		if frame == nil {
			select {
			case <-c.wake:
				continue
			case <-c.ended:
				return
			}
		}
		if c.WriteMessage(websocket.TextMessage, frame) != nil {
			c.Close() // whoever reads comes back
			return
		}
	}
}

// do is the frame that puts an entry into the log.
func do(e roomlog.Entry) []byte {
	e.T, e.By = 0, 0
	return append([]byte(`{"m":"do",`), e.Append(nil)[1:]...)
}
