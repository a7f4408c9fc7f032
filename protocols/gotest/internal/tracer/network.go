package tracer

import (
	"maps"
	"slices"
	"time"

	"quorumlab/protocols/gotest/internal/check"
	"quorumlab/protocols/gotest/internal/guest/event"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
)

// lossDelay is how long after its send a message is shown to be lost. labrpc tells the caller up to seven seconds later.
const lossDelay = 600 * time.Microsecond

type network struct {
	losses []loss // that are not yet due, in order

	cut       map[[2]int]bool // from one Raft to another
	relinked  bool
	partition [][]string // as last shown
}

func (t *tracer) send(from *host, m trace.Message) int {
	m.ID, m.From, m.Sent = len(t.run.Messages)+1, from.name, t.step(from.name)
	if s := &t.run.Steps[m.Sent]; s.Kind == recording.Receive {
		m.Cause = s.Message
	}
	t.run.Messages = append(t.run.Messages, m)
	return m.ID
}

func (t *tracer) request(from *host, e *event.Event) {
	to, c := t.host(e.Peer), &t.calls[e.Call]
	if e.Host == event.Test {
		t.declare(from.name, &t.run.Clients)
	}
	t.declare(to.name, &t.run.Nodes)
	c.request = t.send(from, trace.Message{To: to.name, Type: check.MethodName(e.Text), Detail: e.Detail})
	switch {
	case c.received:
	case !to.up:
		t.lose(c.request, trace.NodeDown)
	case !e.OK:
		t.lose(c.request, trace.Partitioned)
	case c.ended:
		t.lose(c.request, trace.Dropped)
	}
}

func (t *tracer) reply(from *host, e *event.Event) {
	c := &t.calls[e.Call]
	request := t.run.Message(c.request)
	c.response = t.send(from, trace.Message{To: request.From, Type: request.Type + " reply", Detail: e.Detail, Request: c.request})
	if c.ended && !c.answered {
		t.lose(c.response, trace.Dropped)
	}
}

func (t *tracer) receive(h *host, id int) {
	step := t.newStep(trace.Step{Kind: recording.Receive, Host: h.name, Message: id})
	t.run.Message(id).Fate, t.run.Message(id).Landed = trace.Delivered, step
}

// lose keeps a message's fate with it until the loss is due, since a message that is in flight at the end must have none.
func (t *tracer) lose(id int, fate trace.Fate) {
	t.losses = append(t.losses, loss{id, fate, t.now + lossDelay})
}

type loss struct {
	message int
	fate    trace.Fate
	at      time.Duration
}

func (t *tracer) loseUntilNow() {
	for ; len(t.losses) > 0 && t.losses[0].at <= t.now; t.losses = t.losses[1:] {
		l := t.losses[0]
		t.run.Message(l.message).Fate, t.run.Message(l.message).Landed = l.fate, len(t.run.Steps)
		t.run.Steps = append(t.run.Steps, trace.Step{At: l.at, Kind: recording.Lose, Message: l.message})
	}
}

func (t *tracer) link(from, to int, enabled bool) {
	if t.cut == nil {
		t.cut = map[[2]int]bool{}
	}
	t.cut[[2]int{from, to}], t.relinked = !enabled, true
}

// showPartition adds one fault for all that the test has done to links at one time. A test also cuts the links of a server that it
// crashes, which is not shown. Neither is its connecting them at the start.
func (t *tracer) showPartition() {
	if !t.relinked || len(t.run.Messages) == 0 {
		return
	}
	t.relinked = false
	var sides [][]int
	var others []string
	for _, id := range slices.Sorted(maps.Keys(t.hosts)) {
		joins := func(side []int) bool { return !t.cut[[2]int{id, side[0]}] && !t.cut[[2]int{side[0], id}] }
		switch i := slices.IndexFunc(sides, joins); {
		case !t.hosts[id].started:
		case !t.hosts[id].up:
			others = append(others, t.hosts[id].name)
		case i >= 0:
			sides[i] = append(sides[i], id)
		default:
			sides = append(sides, []int{id})
		}
	}
	var groups [][]string
	if len(sides) > 1 {
		slices.SortStableFunc(sides, func(a, b []int) int { return len(b) - len(a) })
		groups = make([][]string, len(sides))
		for i, side := range sides {
			for _, id := range side {
				groups[i] = append(groups[i], t.hosts[id].name)
			}
		}
		groups[0] = slices.Sorted(slices.Values(append(groups[0], others...)))
	}
	if slices.EqualFunc(groups, t.partition, slices.Equal) {
		return
	}
	f := &recording.Fault{Verb: "partition", Groups: groups}
	if t.partition = groups; groups == nil {
		f = fault("heal")
	}
	t.newStep(trace.Step{Kind: recording.Inject, Fault: f})
}
