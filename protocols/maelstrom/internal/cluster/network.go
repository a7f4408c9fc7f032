package cluster

import (
	"bytes"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"time"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
)

// LatencyDists lists the distributions of latency.
func LatencyDists() []string { return []string{"constant", "uniform", "exponential"} }

const (
	// In virtual time each hop also takes about as long as pipes and scheduling would. Otherwise no two requests would overlap.
	hopMin, hopMax = 50 * time.Microsecond, 450 * time.Microsecond

	bodyBytesKept = 96 << 20 // after so many bytes, the trace keeps only the start of a body between nodes
	clippedBytes  = 128
)

// A link is one direction between two hosts.
type link struct{ from, to string }

// A request identifies a message that can be answered.
type request struct {
	link
	msgID string
}

type network struct {
	latencies   *rand.Rand
	cut         map[link]bool
	lastArrival map[link]time.Duration
	unanswered  map[request]int // the IDs of their messages
	bodyBytes   int
}

func newNetwork(latencies *rand.Rand) network {
	return network{latencies: latencies, cut: map[link]bool{}, lastArrival: map[link]time.Duration{}, unanswered: map[request]int{}}
}

// A packet is a message on its way.
type packet struct {
	id        int // in the trace; 0 until it is sent
	src, dest string
	body      []byte // a JSON object

	// Fields of the body. The IDs are JSON texts, or "" if they are missing or null.
	bodyType, msgID, inReplyTo string
}

// line returns what a node reads.
func (p *packet) line() []byte {
	return fmt.Appendf(nil, `{"id":%d,"src":%q,"dest":%q,"body":%s}`+"\n", p.id, p.src, p.dest, p.body)
}

// send sends a packet in the latest step, and returns its ID. from differs from src if a node forwards a client's request.
func (w *world) send(from string, p *packet) int {
	w.record(from, p)
	w.logPacket(w.LogSend, "send", p)
	if p.id >= w.MessagesMax {
		w.stop(w.tooManyMessages())
	}
	way := link{from, p.dest}
	arrival := w.now + w.delay(way)
	if w.LatencyDist == "constant" { // a link with a constant latency keeps its order
		arrival = max(arrival, w.lastArrival[way])
		w.lastArrival[way] = arrival
	}
	w.at(arrival, func() { w.arrive(way, p) })
	return p.id
}

// record gives a packet its ID, and adds it to the trace.
func (w *world) record(from string, p *packet) {
	p.id = len(w.run.Messages) + 1
	m := trace.Message{ID: p.id, From: from, To: p.dest, Type: p.bodyType, Body: p.body, Sent: len(w.run.Steps) - 1}
	if p.inReplyTo != "" {
		answered := request{link{p.dest, from}, p.inReplyTo}
		m.Request = w.unanswered[answered]
		delete(w.unanswered, answered)
	} else if p.msgID != "" {
		w.unanswered[request{link{p.src, p.dest}, p.msgID}] = p.id
	}
	m.Cause = m.Request
	if w.run.Virtual {
		m.Cause = w.run.Steps[m.Sent].Message
	}
	if w.bodyBytes > bodyBytesKept && len(m.Body) > clippedBytes && !w.involvesClient(link{from, p.dest}) {
		m.Body, m.Clipped = bytes.Clone(m.Body[:clippedBytes]), true
	}
	w.bodyBytes += len(m.Body)
	w.run.Messages = append(w.run.Messages, m)
}

func (w *world) involvesClient(l link) bool {
	return w.clients[l.from] != nil || w.clients[l.to] != nil
}

// delay draws the latency of a message. As in Maelstrom, clients have none, because it would hide anomalies.
func (w *world) delay(way link) time.Duration {
	var hop time.Duration
	if w.run.Virtual {
		hop = hopMin + upTo(w.latencies, hopMax-hopMin)
	}
	switch {
	case w.involvesClient(way):
		return hop
	case w.LatencyDist == "uniform":
		return hop + upTo(w.latencies, 2*w.Latency)
	case w.LatencyDist == "exponential":
		return hop + time.Duration(w.latencies.ExpFloat64()*float64(w.Latency))
	}
	return hop + w.Latency
}

// upTo draws a duration from 0 to limit.
func upTo(random *rand.Rand, limit time.Duration) time.Duration {
	return time.Duration(random.Int64N(int64(limit) + 1))
}

func (w *world) arrive(way link, p *packet) {
	switch {
	case w.cut[way]:
		w.land(p, trace.Partitioned, trace.Step{Kind: recording.Lose})
	case w.machines[p.dest] != nil:
		w.offer(w.machines[p.dest], p)
	case w.clients[p.dest] != nil:
		w.receive(p)
		w.clients[p.dest].handle(p)
	default:
		w.serve(p)
	}
}

// land begins the step in which a packet meets its fate, and returns its index.
func (w *world) land(p *packet, fate trace.Fate, s trace.Step) int {
	s.Message = p.id
	m := w.run.Message(p.id)
	m.Fate, m.Landed = fate, w.step(s)
	return m.Landed
}

func (w *world) receive(p *packet) (step int) {
	w.logPacket(w.LogReceive, "recv", p)
	return w.land(p, trace.Delivered, trace.Step{Kind: recording.Receive, Host: p.dest})
}

// serve lets a service answer a request.
func (w *world) serve(p *packet) {
	if !slices.Contains(w.run.Services, p.dest) {
		w.run.Services = append(w.run.Services, p.dest)
		w.step(trace.Step{Kind: recording.Start, Host: p.dest})
	}
	w.receive(p)
	if isRequest := p.inReplyTo == "" && p.bodyType != "error"; !isRequest { // a node might answer our error with another, forever
		return
	}
	request := trace.Decode(p.body)
	response := w.services[p.dest].Handle(p.src, request)
	response["in_reply_to"] = request["msg_id"]
	w.send(p.dest, &packet{
		src: p.dest, dest: p.src, body: []byte(trace.JSON(response)), bodyType: response["type"].(string), inReplyTo: p.msgID,
	})
}

func (w *world) logPacket(log io.Writer, verb string, p *packet) {
	if log != nil {
		w.print(log, verb, string(bytes.TrimSpace(p.line())))
	}
}

// print writes one line of a log. A log that can't be written ends the run.
func (w *world) print(log io.Writer, source, text string) {
	if _, err := fmt.Fprintf(log, "%.3fs %s %s\n", w.now.Seconds(), source, text); err != nil {
		w.abort(err)
	}
}
