package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/server/rooms/guest"
	"quorumlab/server/rooms/wire"
)

// What limits count by is the address. Here each client has one of its own, so that none has to be raised.
func somewhere() http.Header {
	return http.Header{"X-Forwarded-For": {fmt.Sprintf("10.%d.%d.%d", rand.IntN(256), rand.IntN(256), rand.IntN(256))}}
}

// fromAnywhere is how requests for passes are sent.
type fromAnywhere struct{ http.RoundTripper }

func (f fromAnywhere) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header["X-Forwarded-For"] = somewhere()["X-Forwarded-For"]
	return f.RoundTripper.RoundTrip(r)
}

// marked is an action that can be told from others: what follows is its number.
var marked = []byte("skew n1 offset=")

// A crowd is many clients of one server, each with a connection.
type crowd struct {
	served
	clients []*websocket.Conn
	k       []int64 // of each client's last entry
	acts    int     // so far
	isRoom  bool

	from int               // the first act of the present burst
	sent []time.Time       // of it
	took [][]time.Duration // by client
	left atomic.Int64      // deliveries that are still to come
	done chan struct{}
	mu   sync.RWMutex // what is above but for clients changes between two bursts
}

// dial connects one more. With a pass it says hello.
func (c *crowd) dial(pass *wire.Pass) (*websocket.Conn, error) {
	d := websocket.Dialer{EnableCompression: true}
	ws, _, err := d.Dial("ws://"+c.addr+"/ws", somewhere())
	if err != nil || pass == nil {
		return ws, err
	}
	hello := wire.Hello{M: "hello", V: wire.Version, Room: pass.Room, Who: pass.Who, Secret: pass.Secret}
	if err := ws.WriteJSON(hello); err != nil {
		return nil, err
	}
	_, text, err := ws.ReadMessage()
	if err == nil && !bytes.Contains(text, []byte(`"welcome"`)) {
		err = fmt.Errorf("expected welcome, got %s", text)
	}
	return ws, err
}

// drain hears a client out, who has to answer pings.
func drain(ws *websocket.Conn) {
	for {
		if _, _, err := ws.ReadMessage(); err != nil {
			return
		}
	}
}

// listen counts what comes to a client.
func (c *crowd) listen(i int) {
	for {
		_, text, err := c.clients[i].ReadMessage()
		if err != nil {
			return
		}
		now := time.Now()
		if bytes.HasPrefix(text, []byte(`{"m":"no"`)) {
			fmt.Printf("refused: %s\n", text)
		}
		c.mu.RLock()
		for {
			at := bytes.Index(text, marked)
			if at < 0 {
				break
			}
			text = text[at+len(marked):]
			n, _ := strconv.Atoi(string(text[:bytes.IndexByte(text, 'u')]))
			if n -= c.from; n >= 0 {
				c.took[i] = append(c.took[i], now.Sub(c.sent[n]))
				if c.left.Add(-1) == 0 {
					close(c.done)
				}
			}
		}
		c.mu.RUnlock()
	}
}

// A burst is what a number of acts has taken.
type burst struct {
	p50, p99 time.Duration // from publishing to arrival
	cpu      time.Duration // of the server, a delivery
}

// act lets authors do so many acts a second for a while, at moments that chance draws, and waits until everybody has all.
func (c *crowd) act(authors, often int, during time.Duration, chance *rand.Rand) (b burst, err error) {
	n := int(during.Seconds() * float64(often))
	c.mu.Lock()
	c.from, c.sent, c.took = c.acts+1, make([]time.Time, n), make([][]time.Duration, len(c.clients))
	c.left.Store(int64(n * len(c.clients)))
	c.done = make(chan struct{})
	c.mu.Unlock()
	if err := c.drive("play"); err != nil { // while a room plays it has ticks and beats, too
		return b, err
	}
	defer c.drive("pause") // and while the other server is measured it is silent
	before, err := c.used("")
	if err != nil {
		return b, err
	}
	next := time.Now()
	for i := range n {
		next = next.Add(time.Duration(chance.ExpFloat64() * float64(time.Second) / float64(often)))
		time.Sleep(time.Until(next))
		c.acts++
		by := i % authors
		c.k[by]++
		text := fmt.Appendf(nil, `{"m":"do","k":%d,"is":"act","do":"%s%dus"}`, c.k[by], marked, c.acts)
		c.sent[i] = time.Now()
		if err := c.clients[by].WriteMessage(websocket.TextMessage, text); err != nil {
			return b, err
		}
	}
	select {
	case <-c.done:
	case <-time.After(30 * time.Second):
		return b, fmt.Errorf("missing deliveries: %d", c.left.Load())
	}
	after, err := c.used("")
	took := slices.Sorted(slices.Values(slices.Concat(c.took...)))
	b.p50, b.p99 = took[len(took)/2], took[len(took)*99/100]
	b.cpu = time.Duration(after.CPU-before.CPU) / time.Duration(len(took))
	return b, err
}

// drive lets the teacher of a room do something with its clock.
func (c *crowd) drive(is string) error {
	if !c.isRoom {
		return nil
	}
	c.k[0]++
	return c.clients[0].WriteMessage(websocket.TextMessage, fmt.Appendf(nil, `{"m":"do","k":%d,"is":%q}`, c.k[0], is))
}

// gather lets so many into one room, or to the hub.
func gather(dir string, people int) (*crowd, error) {
	s, err := startServed(dir)
	if err != nil {
		return nil, err
	}
	c := &crowd{served: s, k: make([]int64, people), from: 1 << 60}
	var pass *wire.Pass
	for i := range people {
		if dir != "-" {
			p, err := c.pass(i, pass)
			if err != nil {
				return c, err
			}
			pass = &p
		}
		ws, err := c.dial(pass)
		if err != nil {
			return c, err
		}
		c.clients = append(c.clients, ws)
		go c.listen(i)
	}
	c.isRoom = dir != "-"
	return c, nil
}

// pass is that of participant i, who joins with the code of another's.
func (c *crowd) pass(i int, other *wire.Pass) (wire.Pass, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	if other == nil {
		return guest.Open(ctx, "http://"+c.addr, wire.Opening{Name: "Ana", Scenario: "cluster mutex nodes=3", Can: 3})
	}
	return guest.Join(ctx, "http://"+c.addr, other.Code, fmt.Sprint("Student ", i))
}

func (c *crowd) close() {
	if c != nil {
		c.Kill()
	}
}

var errFew = errors.New("the open file limit is too low; raise it with ulimit -n 10000")
