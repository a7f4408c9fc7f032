package check_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/node"
)

// A toy is a node that runs in the test's own process. Its program registers handlers once it has been initialized.
type toy struct {
	program   func(*toy)
	id        string
	peers     []string
	neighbors []string // in the topology

	now       time.Duration
	lastID    int
	handlers  map[string]func(toyMessage)
	callbacks map[int]func(toyMessage)
	timers    []toyTimer
	stdout    []byte
}

type toyTimer struct {
	at time.Duration
	do func()
}

type toyMessage struct {
	Src  string
	Body struct {
		Type      string
		MsgID     int      `json:"msg_id"`
		InReplyTo int      `json:"in_reply_to"`
		NodeID    string   `json:"node_id"`
		NodeIDs   []string `json:"node_ids"`
		Topology  map[string][]string

		Echo                string
		Value               any
		Message, Delta, Seq int
		Values              []int

		Key     any
		Msg     int
		Keys    []string
		Offsets map[string]int
	}
}

// number returns the value in the body, or 0 if it has none.
func (m toyMessage) number() int {
	value, _ := m.Body.Value.(float64)
	return int(value)
}

// list returns the value in the body as a list of numbers.
func (m toyMessage) list() (numbers []int) {
	values, _ := m.Body.Value.([]any)
	for _, value := range values {
		numbers = append(numbers, int(value.(float64)))
	}
	return numbers
}

// A toyModule starts toys with one program.
type toyModule func(*toy)

func (toyModule) Reset(context.Context) error { return nil }

func (program toyModule) Start(context.Context, [32]byte, time.Time) (node.Guest, error) {
	return &toy{program: program, handlers: map[string]func(toyMessage){}, callbacks: map[int]func(toyMessage){}}, nil
}

func (n *toy) Kill(context.Context) error { return nil }

func (n *toy) Step(_ context.Context, now time.Duration, input []byte) (node.Output, error) {
	n.now, n.stdout = now, nil
	if len(input) > 0 {
		var m toyMessage
		if err := json.Unmarshal(input, &m); err != nil {
			return node.Output{}, err
		}
		n.receive(m)
	}
	timers := n.timers
	n.timers = nil
	for _, timer := range timers {
		if timer.at <= now {
			timer.do()
		} else {
			n.timers = append(n.timers, timer)
		}
	}
	wake := trace.Never
	for _, timer := range n.timers {
		wake = min(wake, timer.at)
	}
	return node.Output{Stdout: n.stdout, Wake: wake}, nil
}

func (n *toy) receive(m toyMessage) {
	switch {
	case m.Body.Type == "init":
		n.id = m.Body.NodeID
		n.peers = slices.DeleteFunc(m.Body.NodeIDs, func(id string) bool { return id == n.id })
		n.reply(m, trace.Object{})
		n.program(n)
	case m.Body.Type == "topology":
		n.neighbors = m.Body.Topology[n.id]
		n.reply(m, trace.Object{})
	case n.callbacks[m.Body.InReplyTo] != nil:
		n.callbacks[m.Body.InReplyTo](m)
	case n.handlers[m.Body.Type] != nil:
		n.handlers[m.Body.Type](m)
	}
}

func (n *toy) on(messageType string, handle func(toyMessage)) { n.handlers[messageType] = handle }

func (n *toy) send(to string, body trace.Object) {
	n.stdout = fmt.Appendf(n.stdout, `{"src":%q,"dest":%q,"body":%s}`+"\n", n.id, to, trace.JSON(body))
}

func (n *toy) sendAll(to []string, body trace.Object) {
	for _, peer := range to {
		n.send(peer, body)
	}
}

func (n *toy) reply(to toyMessage, body trace.Object) {
	if body["type"] == nil {
		body["type"] = to.Body.Type + "_ok"
	}
	body["in_reply_to"] = to.Body.MsgID
	n.send(to.Src, body)
}

func (n *toy) call(to string, body trace.Object, then func(toyMessage)) {
	n.lastID++
	n.callbacks[n.lastID] = then
	body["msg_id"] = n.lastID
	n.send(to, body)
}

// retry calls a node every half second until it responds, at most a number of times.
func (n *toy) retry(to string, body trace.Object, times int) {
	acknowledged := false
	n.call(to, body, func(toyMessage) { acknowledged = true })
	n.after(time.Second/2, func() {
		if !acknowledged && times > 1 {
			n.retry(to, body, times-1)
		}
	})
}

func (n *toy) after(d time.Duration, do func()) { n.timers = append(n.timers, toyTimer{n.now + d, do}) }

func (n *toy) every(d time.Duration, do func()) {
	n.after(d, func() {
		do()
		n.every(d, do)
	})
}
