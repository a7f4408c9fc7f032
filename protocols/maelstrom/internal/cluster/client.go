package cluster

import (
	"encoding/json"
	"maps"
	"strconv"
	"time"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/workload"
)

// responseBytesMax limits the history, whose decoded responses take about ten times as much memory.
const responseBytesMax = 48 << 20

// A client implements [workload.Client].
type client struct {
	w       *world
	name    string
	node    string // "" for the admin, which talks to every node
	index   int
	session int
	final   bool
	lastID  int
	waiting map[string]*call // by msg_id; only the admin has more than one
}

// A call is a request that has neither been answered nor timed out.
type call struct {
	op    trace.Op
	stray int // the ID of a message that would have answered it, but for its in_reply_to; or 0
	then  func(*call)
}

func (w *world) addClient(node string) *client {
	number := len(w.clients)
	c := &client{w: w, name: "c" + strconv.Itoa(number), node: node, index: number - 1, waiting: map[string]*call{}}
	w.clients[c.name] = c
	w.run.Clients = append(w.run.Clients, c.name)
	w.step(trace.Step{Kind: recording.Start, Host: c.name})
	return c
}

func (c *client) Index() int                         { return c.index }
func (c *client) NewSession()                        { c.session++ }
func (c *client) Sleep(d time.Duration, then func()) { c.w.after(d, then) }

func (c *client) Call(request trace.Object, then func(trace.Op)) {
	w, index := c.w, len(c.w.run.Ops)
	pending := c.call(c.node, request, w.workload.Timeout, func(ended *call) {
		op := ended.op
		w.run.Ops[index] = op
		if op.Outcome == trace.OK {
			w.succeeded[op.Type()] = true
		}
		// Maelstrom ignores a stray response. If none of the type has ever matched, it is the reason.
		if !w.Lenient && op.Out == nil && ended.stray > 0 && !w.succeeded[op.Type()] {
			w.stop(w.strayResponse(ended))
			return
		}
		then(op)
	})
	w.run.Ops = append(w.run.Ops, pending.op)
}

// call sends a request, and later calls then, unless the response is malformed.
func (c *client) call(node string, request trace.Object, timeout time.Duration, then func(*call)) *call {
	w := c.w
	c.lastID++
	id := strconv.Itoa(c.lastID)
	request = maps.Clone(request)
	request["msg_id"] = json.Number(id)
	pending := &call{then: then, op: trace.Op{
		Client: c.name, Node: node, Session: c.session, Call: w.now, Return: trace.Never, In: request, Outcome: trace.Info, Final: c.final,
	}}
	c.waiting[id] = pending
	latest := w.run.Steps[len(w.run.Steps)-1]
	if reacts := latest.Host == c.name && latest.At == w.now; !reacts {
		w.step(trace.Step{Kind: recording.Wake, Host: c.name})
	}
	pending.op.Request = w.send(c.name, &packet{
		src: c.name, dest: node, body: []byte(trace.JSON(request)), bodyType: pending.op.Type(), msgID: id,
	})
	w.after(timeout, func() {
		if timedOut := c.waiting[id]; timedOut != nil {
			delete(c.waiting, id)
			then(timedOut)
		}
	})
	return pending
}

// handle takes a message that has arrived. Like Maelstrom, it ignores all but responses to requests in progress.
func (c *client) handle(p *packet) {
	w, answered := c.w, c.waiting[p.inReplyTo]
	if answered == nil {
		c.noteStray(p)
		return
	}
	delete(c.waiting, p.inReplyTo)
	w.responseBytes += len(p.body)
	if w.responseBytes > responseBytesMax {
		w.stop(historyTooLarge())
		return
	}
	op := &answered.op
	op.Out, op.Return, op.Response, op.Outcome = trace.Decode(p.body), w.now, p.id, trace.OK
	if p.bodyType == "error" {
		op.Outcome = workload.OutcomeOf(op.Out)
	} else if problem := w.workload.Accept(op.Type(), op.Out); problem != "" {
		if !w.Lenient || c == w.admin {
			w.stop(w.malformedResponse(op, p.id, problem))
			return
		}
		op.Outcome = trace.Info
	}
	answered.then(answered)
}

// noteStray remembers a response that answers no request at all, as opposed to one that timed out.
func (c *client) noteStray(p *packet) {
	m := c.w.run.Message(p.id)
	id, _ := strconv.Atoi(p.inReplyTo)
	if late := 1 <= id && id <= c.lastID; late {
		return
	}
	for _, pending := range c.waiting {
		if p.bodyType == pending.op.Type()+"_ok" && m.From == pending.op.Node {
			pending.stray = p.id
		}
	}
}
