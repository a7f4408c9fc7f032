package check

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
)

// A story builds a small run in real time, with a millisecond between steps. Its methods return the IDs of messages.
type story struct{ run trace.Run }

func newStory(workload string) *story {
	return &story{trace.Run{
		Workload: workload, Nodes: []string{"n0", "n1", "n2"}, Services: []string{trace.LinKV, trace.SeqKV, trace.LWWKV},
		Clients: []string{"c0", "c1", "c2", "c3"},
	}}
}

func (s *story) step(step trace.Step) int {
	s.run.End += time.Millisecond
	step.At = s.run.End
	s.run.Steps = append(s.run.Steps, step)
	return len(s.run.Steps) - 1
}

// send leaves a message in flight.
func (s *story) send(from, to, body string) int {
	id := len(s.run.Messages) + 1
	kind := trace.Decode([]byte(body))["type"].(string)
	at := s.step(trace.Step{Kind: recording.Wake, Host: from})
	s.run.Messages = append(s.run.Messages, trace.Message{ID: id, From: from, To: to, Type: kind, Body: []byte(body), Sent: at})
	return id
}

func (s *story) deliver(id int) int {
	m := s.run.Message(id)
	m.Fate, m.Landed = trace.Delivered, s.step(trace.Step{Kind: recording.Receive, Host: m.To, Message: id})
	return id
}

func (s *story) drop(id int) int {
	m := s.run.Message(id)
	m.Fate, m.Landed = trace.Partitioned, s.step(trace.Step{Kind: recording.Lose, Message: id})
	return id
}

func (s *story) tell(from, to, body string) int { return s.deliver(s.send(from, to, body)) }

// reply answers a request, and completes its operation if it has one.
func (s *story) reply(request int, body string) int {
	id := s.tell(s.run.Message(request).To, s.run.Message(request).From, body)
	s.run.Message(id).Request, s.run.Message(id).Cause = request, request
	for i := range s.run.Ops {
		if op := &s.run.Ops[i]; op.Request == request {
			op.Response, op.Return, op.Out, op.Outcome = id, s.run.End, trace.Decode([]byte(body)), trace.OK
			if op.Out["type"] == "error" {
				op.Outcome = trace.Fail
			}
		}
	}
	return id
}

// ask is a node's request with its reply, which it returns.
func (s *story) ask(from, to, request, response string) int {
	return s.reply(s.tell(from, to, request), response)
}

// call begins an operation of client c1 on n0, c2 on n1, or c3 on n2.
func (s *story) call(node, body string) int {
	client := fmt.Sprint("c", slices.Index(s.run.Nodes, node)+1)
	id := s.send(client, node, body)
	s.run.Ops = append(s.run.Ops, trace.Op{
		Client: client, Node: node, Call: s.run.End, Return: trace.Never, In: trace.Decode([]byte(body)), Outcome: trace.Info, Request: id,
	})
	return s.deliver(id)
}

// do is a whole operation, and returns its request and response.
func (s *story) do(node, request, response string) (int, int) {
	id := s.call(node, request)
	return id, s.reply(id, response)
}

func (s *story) done(node, request, response string) int {
	_, id := s.do(node, request, response)
	return id
}

func (s *story) fault(verb, node string) {
	step := trace.Step{Kind: recording.Inject, Fault: &recording.Fault{Verb: verb, Groups: [][]string{{node}}}}
	if verb == "restart" {
		step.Host = node
	}
	s.step(step)
}

// restart returns the node's new init.
func (s *story) restart(node string) int {
	s.fault("crash", node)
	s.fault("restart", node)
	return s.tell("c0", node, `{"type":"init"}`)
}

// A storyCase is a story with the first finding that it must have. tell returns the messages that the finding must cite, in order.
type storyCase struct {
	name, kind string
	hint       string // a part of it, or "" if there must be none
	severity   trace.Severity
	tell       func(s *story) []int
}

func checkStories(t *testing.T, workload string, check func(*trace.Run, Options) []trace.Finding, cases []storyCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			s := newStory(workload)
			want := c.tell(s)
			findings := check(&s.run, Options{Model: ReadCommitted})
			if len(findings) == 0 {
				t.Fatal("no finding")
			}
			f := findings[0]
			t.Logf("%s: %s\n%s", f.Kind, f.Text, f.Hint)
			var cited []int
			for _, citation := range f.Evidence {
				t.Log(citation.Text)
				cited = append(cited, citation.Message)
				if len(citation.Text) > 140 || !strings.HasSuffix(citation.Text, ".") {
					t.Errorf("%q is not one short sentence", citation.Text)
				}
			}
			if f.Kind != c.kind || f.Severity != c.severity {
				t.Errorf("found %q with severity %d, want %q with %d", f.Kind, f.Severity, c.kind, c.severity)
			}
			if !strings.Contains(f.Hint, c.hint) || c.hint == "" && f.Hint != "" {
				t.Errorf("the hint is %q, want %q", f.Hint, c.hint)
			}
			if !slices.Equal(cited, want) {
				t.Errorf("cites messages %v, want %v", cited, want)
			}
		})
	}
}

// The bodies of the key-value protocol.
const (
	kvWriteOK = `{"type":"write_ok"}`
	kvCasOK   = `{"type":"cas_ok"}`
)

func kvRead(key any) string     { return fmt.Sprintf(`{"type":"read","key":%v}`, key) }
func kvReadOK(value any) string { return fmt.Sprintf(`{"type":"read_ok","value":%v}`, value) }
func kvError(code int) string   { return fmt.Sprintf(`{"type":"error","code":%d}`, code) }

func kvWrite(key, value any) string {
	return fmt.Sprintf(`{"type":"write","key":%v,"value":%v}`, key, value)
}

func kvCas(key, from, to any) string {
	return fmt.Sprintf(`{"type":"cas","key":%v,"from":%v,"to":%v}`, key, from, to)
}
