package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"sync"
	"time"
)

// A node reads messages, one per line, and runs a handler for each.
//
// Handlers and timers take turns, like async functions in JavaScript: one runs until it returns or waits in call or
// forEach. So they share state without locks, but that state can change whenever they wait.
type node struct {
	// turn is held by whichever handler or timer is running. It guards the fields below, and the state of the workload.
	turn sync.Mutex

	id  string   // "" until init arrives
	ids []string // every node, including this one, in the same order everywhere

	// onInit, if it is set, runs once id and ids are known, and before any other handler. It must not wait.
	onInit func() error

	handlers  map[string]handler     // by the type of the request
	calls     map[int64]chan message // the calls that await a reply, by msg_id; each channel has room for one
	lastMsgID int64
	out       *json.Encoder
}

// A handler returns the fields of its reply, which can be nil. The node adds type and in_reply_to.
type handler func(request message) (fields, error)

func newNode(out io.Writer) *node {
	n := &node{handlers: map[string]handler{}, calls: map[int64]chan message{}, out: json.NewEncoder(out)}
	// If IDs always started at 1, a restarted node could mistake a reply to its previous incarnation for one of its own.
	n.lastMsgID = rand.Int64N(1_000_000)
	handle(n, "init", n.initialize)
	return n
}

// handle registers the handler for one type of request, whose body is decoded as a Request.
func handle[Request any](n *node, requestType string, f func(Request) (fields, error)) {
	n.handlers[requestType] = func(m message) (fields, error) {
		request, err := decode[Request](m)
		if err != nil {
			return nil, &rpcError{Code: codeMalformedRequest, Text: err.Error()}
		}
		return f(request)
	}
}

type initRequest struct {
	NodeID  string   `json:"node_id"`
	NodeIDs []string `json:"node_ids"`
}

func (n *node) initialize(r initRequest) (fields, error) {
	n.id, n.ids = r.NodeID, r.NodeIDs
	if n.onInit == nil {
		return nil, nil
	}
	return nil, n.onInit()
}

// peers returns the other nodes.
func (n *node) peers() []string {
	var peers []string
	for _, id := range n.ids {
		if id != n.id {
			peers = append(peers, id)
		}
	}
	return peers
}

// run serves messages until the input ends, and then waits for the handlers in progress.
func (n *node) run(in io.Reader) error {
	var running sync.WaitGroup
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, lineBytesMax)
	for lines.Scan() {
		m, err := parse(lines.Bytes())
		if err != nil {
			return err
		}
		// Taking the turn here, and passing it to the goroutine, starts handlers in the order of their messages.
		n.turn.Lock()
		if m.Body.InReplyTo != nil {
			n.deliverReply(m)
			n.turn.Unlock()
			continue
		}
		running.Go(func() {
			n.serve(m)
			n.turn.Unlock()
		})
	}
	running.Wait()
	return lines.Err()
}

// serve runs the handler of a request, and replies if the request has a msg_id.
func (n *node) serve(request message) {
	if n.id == "" && request.Body.Type != "init" {
		log.Printf("ignoring %s from %s, which arrived before init", request.Body.Type, request.Src)
		return
	}
	h, supported := n.handlers[request.Body.Type]
	if !supported {
		h = notSupported
	}
	result, err := h(request)
	if request.Body.MsgID != nil {
		n.send(request.Src, replyBody(request, result, err))
	} else if err != nil {
		log.Printf("%s from %s failed: %v", request.Body.Type, request.Src, err)
	}
}

func notSupported(request message) (fields, error) {
	return nil, &rpcError{Code: codeNotSupported, Text: fmt.Sprintf("this node does not handle %q", request.Body.Type)}
}

// send sends a message, which the network can lose.
func (n *node) send(dest string, body fields) {
	err := n.out.Encode(struct {
		Src  string `json:"src"`
		Dest string `json:"dest"`
		Body fields `json:"body"`
	}{n.id, dest, body})
	if err != nil {
		log.Fatalf("cannot send a message to %s: %v", dest, err)
	}
}

// after runs f once, after a delay.
func (n *node) after(delay time.Duration, f func()) {
	time.AfterFunc(delay, func() {
		n.turn.Lock()
		defer n.turn.Unlock()
		f()
	})
}

// every runs f again and again, with a delay before each run.
func (n *node) every(delay time.Duration, f func()) {
	n.after(delay, func() {
		f()
		n.every(delay, f)
	})
}
