package hooks

import (
	"reflect"
	"strings"
	"time"

	"quorumlab/protocols/gotest/internal/guest/event"
	"quorumlab/protocols/gotest/internal/guest/inspect"
	"quorumlab/protocols/gotest/internal/guest/kernel"
)

// A Call is one RPC. It follows its request as a part of each goroutine's owner: across labrpc's channel by Queue and Dequeue, and
// across a socket with the bytes.
type Call struct {
	id       int // 0 if its sender had crashed
	end      *end
	sender   *server
	name     string // "Raft.RequestVote"
	method   event.Method
	saveTime time.Duration // that its reply waits for
	handled  bool
	outer    any // the call that the sender's goroutine was serving
}

var (
	calls    int
	inFlight int
	saves    int               // of all servers
	queued   = map[any]*Call{} // by reply channel
	methods  = map[string]event.Method{}
	messages = map[reflect.Type]*inspect.Message{}
)

// Send begins ClientEnd.Call, which defers Return.
func Send(endName any, name string, args any) *Call {
	c := &Call{end: ends[endName], name: name, sender: running(), outer: kernel.Running.Call}
	if c.end == nil {
		return nil
	}
	if c.end.from != nil {
		c.sender = c.end.from
	}
	kernel.Running.Call = c
	inFlight++
	if c.sender.id() == event.Gone {
		return c
	}
	method, known := methods[name]
	if !known {
		method = inspect.MethodOf(name)
		methods[name] = method
	}
	c.sender.sample()
	calls++
	c.id = calls
	e := event.Event{Kind: event.Sent, Host: c.sender.id(), Peer: c.end.to.id, Call: c.id, OK: c.end.enabled, Text: name}
	e.RPC, e.Detail = read(method, reflect.ValueOf(args))
	c.method = e.RPC.Method
	emit(&e)
	return c
}

func read(method event.Method, body reflect.Value) (event.RPC, string) {
	if !body.IsValid() {
		return event.RPC{}, ""
	}
	m := messages[body.Type()]
	if m == nil {
		m = inspect.NewMessage(body.Type())
		messages[body.Type()] = m
	}
	shift := 0
	if layout != nil {
		shift = layout.Shift
	}
	return m.Read(method, body, shift), m.Describe(body)
}

// Queue comes before a request enters the network.
func Queue(replyChannel any) {
	if c, ok := kernel.Running.Call.(*Call); ok {
		queued[replyChannel] = c
	}
}

// Dequeue begins the network's work on a request.
func Dequeue(replyChannel any) {
	if c := queued[replyChannel]; c != nil {
		delete(queued, replyChannel)
		kernel.Running.Call = c
		c.end.travel(0)
	}
}

// Handle replaces labrpc's call of a handler, whose arguments are its receiver, the request and the reply.
func Handle(method string, handler reflect.Value, in []reflect.Value) []reflect.Value {
	c, _ := kernel.Running.Call.(*Call)
	if c == nil || c.handled || !strings.HasSuffix(c.name, method) { // between a daemon and the tester
		return handler.Call(in)
	}
	c.handled = true
	s := servers[in[0].UnsafePointer()]
	if s == nil {
		s = c.end.to.server
	}
	defer s.enter()()
	if c.id != 0 && s.id() > 0 {
		s.sample()
		emit(&event.Event{Kind: event.Received, Host: s.id(), Call: c.id})
	}
	savesBefore := saves
	results := handler.Call(in)
	if c.id != 0 && s.id() > 0 {
		s.sample()
		e := event.Event{Kind: event.Replied, Host: s.id(), Call: c.id}
		e.RPC, e.Detail = read(c.method, in[2])
		emit(&e)
		if refused := e.RPC.Method != event.Other && e.RPC.Success == 0; saves > savesBefore && !refused && c.end.from != nil {
			c.saveTime = c.end.from.saveTime()
		}
	}
	return results
}

// Return ends ClientEnd.Call.
func (c *Call) Return(ok *bool) {
	if c == nil {
		return
	}
	kernel.Running.Call = c.outer
	if *ok {
		c.end.travel(c.saveTime)
	}
	inFlight--
	if c.id != 0 {
		c.sender.sample()
		emit(&event.Event{Kind: event.Returned, Host: c.sender.id(), Call: c.id, OK: *ok})
	}
}
