package record

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/history"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
)

// A builder makes a run step by step.
type builder struct {
	trace.Run
	tick time.Duration // between steps
}

func newBuilder(nodes, clients int) *builder {
	b := &builder{Run: trace.Run{Workload: "broadcast", Seed: 7, Virtual: true}}
	for i := range nodes {
		b.Nodes = append(b.Nodes, fmt.Sprint("n", i))
		b.step(trace.Step{Kind: recording.Start, Host: b.Nodes[i]})
	}
	for i := range clients {
		b.Clients = append(b.Clients, fmt.Sprint("c", i))
	}
	return b
}

func (b *builder) step(s trace.Step) {
	b.End += b.tick
	s.At = b.End
	b.Steps = append(b.Steps, s)
}

func (b *builder) wake(host string) { b.step(trace.Step{Kind: recording.Wake, Host: host}) }

func (b *builder) log(text string) {
	b.Logs = append(b.Logs, trace.Log{Step: len(b.Steps) - 1, Text: text})
}

func (b *builder) show(name, value string) {
	b.Shows = append(b.Shows, trace.Show{Step: len(b.Steps) - 1, Name: name, Value: value})
}

func (b *builder) fault(verb string, groups ...[]string) {
	f := &recording.Fault{Verb: verb, Groups: groups}
	b.step(trace.Step{Kind: recording.Inject, Host: f.Process(), Fault: f})
}

// send adds a message to the latest step.
func (b *builder) send(to, name, body string, request int) int {
	s := &b.Steps[len(b.Steps)-1]
	b.Messages = append(b.Messages, trace.Message{ID: len(b.Messages) + 1, From: s.Host, To: to, Type: name, Body: []byte(body),
		Sent: len(b.Steps) - 1, Request: request, Cause: s.Message})
	return len(b.Messages)
}

func (b *builder) land(id int, fate trace.Fate) {
	m := b.Message(id)
	m.Fate, m.Landed = fate, len(b.Steps)
	switch fate {
	case trace.Delivered:
		b.step(trace.Step{Kind: recording.Receive, Host: m.To, Message: id})
	case trace.NodeDown:
		b.step(trace.Step{Kind: recording.Refuse, Host: m.To, Message: id})
	default:
		b.step(trace.Step{Kind: recording.Lose, Message: id})
	}
}

// call adds a request and its response, and returns the request's ID.
func (b *builder) call(client, node, body string) int {
	b.wake(client)
	request := b.send(node, "read", body, 0)
	b.land(request, trace.Delivered)
	b.land(b.send(client, "read_ok", body, request), trace.Delivered)
	return request
}

func (b *builder) open(t *testing.T, finding *trace.Finding, wantExcerpt bool) *recording.Recording {
	t.Helper()
	text, excerpt := Text(&b.Run, finding)
	r, err := recording.Parse(text)
	if err != nil {
		t.Fatalf("%v\n%.3000s", err, text)
	}
	if excerpt != wantExcerpt || excerpt != (r.ExcerptOf > 0) {
		t.Fatalf("got excerpt %v of %d messages, want %v", excerpt, r.ExcerptOf, wantExcerpt)
	}
	return r
}

func citing(ids ...int) *trace.Finding {
	f := &trace.Finding{Kind: "lost value", Text: "n1 lacks 5"}
	for _, id := range ids {
		f.Evidence = append(f.Evidence, trace.Citation{Message: id, Text: fmt.Sprint("Message ", id, ".")})
	}
	return f
}

func TestARunIsSavedWithItsFaultsLogsAndFinding(t *testing.T) {
	b := newBuilder(2, 1)
	b.Services = []string{trace.SeqKV}
	b.wake("c0")
	request := b.send("n0", "broadcast", `{"type":"broadcast","msg_id":1,"message":5}`, 0)
	b.fault("partition", []string{"n0"}, []string{"n1"})
	b.tick = time.Millisecond
	b.land(request, trace.Delivered)
	b.log("got 5")
	lost, refused := b.send("n1", "gossip", `{"values":[5]}`, 0), b.send("n1", "", `{}`, 0)
	b.send("c0", "error", `{"type":"error","in_reply_to":1,"code":11}`, request)
	b.land(lost, trace.Partitioned)
	b.wake("n1") // it does nothing
	b.fault("crash", []string{"n1"})
	b.land(refused, trace.NodeDown)
	b.fault("restart", []string{"n1"})
	b.log("hello")
	b.fault("pause", []string{"n0"})
	b.fault("resume", []string{"n0"})
	finding := &trace.Finding{Kind: "lost value", Text: "n1 lacks 5", Hint: "Retry.", Detail: "a\nb",
		Evidence: []trace.Citation{{Message: request, Text: "c0 sends 5."}, {Message: lost, Landed: true, Text: "The copy is lost."}}}
	const want = `recording 2
name "broadcast"
seed 7
mode exact
checker "broadcast"
server n0
server n1
server seq-kv
client c0
0.000001s start n0
0.000002s start n1
0.000003s start c0
0.000004s wake c0
  send m1 n0 request "broadcast" "message=5"
0.000005s fault partition n0 | n1
0.001000s receive n0 m1 # broadcast from c0
  log "got 5"
  send m2 n1 request "gossip" "values=[5]"
  send m3 n1 request "(no type)"
  send m4 c0 error "error" "code=11"
0.002000s lose m2 partition # gossip from n0
0.004000s fault crash n1
0.005000s refuse n1 m3 # (no type) from n0
0.006000s fault restart n1
  log "hello"
0.007000s fault pause n0
0.008000s fault resume n0
0.008001s test
  fail "n1 lacks 5" "a\nb"
  title "lost value"
  hint "Retry."
  cite m1 sent "c0 sends 5."
  cite m2 landed "The copy is lost."
0.008001s end checksum=`
	if got, _ := Text(&b.Run, finding); !strings.HasPrefix(got, want) {
		t.Errorf("got\n%s", got)
	}
	for want, f := range map[history.Outcome]*trace.Finding{
		history.Holds: nil, history.Violated: finding, history.NotChecked: {Severity: trace.NotChecked, Kind: "stuck node"},
	} {
		if got := b.open(t, f, false).Check().Outcome; got != want {
			t.Errorf("got the outcome %v, want %v", got, want)
		}
	}
}

func TestFieldsLossesAndCitedStepsAreSaved(t *testing.T) {
	b := newBuilder(2, 0)
	b.Name, b.Workload, b.tick = "TestElection", "raft", time.Millisecond
	b.wake("n0")
	b.show("term", "1")
	for _, fate := range []trace.Fate{trace.Dropped, trace.NodeDown} {
		b.Messages = append(b.Messages, trace.Message{ID: len(b.Messages) + 1, From: "n0", To: "n1", Type: "RequestVote", Detail: "Term=1",
			Sent: 2, Landed: len(b.Steps), Fate: fate})
		b.step(trace.Step{Kind: recording.Lose, Message: len(b.Messages)})
	}
	b.fault("crash", []string{"n1"})
	b.fault("restart", []string{"n1"})
	b.wake("n1")
	finding := &trace.Finding{Kind: "lost vote", Text: "n1 forgot", Rule: "Persist.", Lesson: "elections", Symptom: "It passed.",
		Evidence: []trace.Citation{{Text: "Neither."}, {Step: 6, Text: "n1 restarts."}, {Step: 7, Text: "n1 does nothing."}}}
	const want = `recording 2
name "TestElection"
seed 7
mode exact
checker "raft"
server n0
server n1
0.000001s start n0
0.000002s start n1
0.001000s wake n0
  show "term" "1"
  send m1 n1 request "RequestVote" "Term=1"
  send m2 n1 request "RequestVote" "Term=1"
0.002000s lose m1 loss # RequestVote from n0
0.003000s lose m2 down # RequestVote from n0
0.004000s fault crash n1
0.005000s fault restart n1
0.006000s wake n1
0.006001s test
  fail "n1 forgot"
  title "lost vote"
  rule "Persist."
  symptom "It passed."
  lesson "elections"
  cite step 0.005000s "n1 restarts."
  cite step 0.006000s "n1 does nothing."
0.006001s end checksum=`
	if got := b.open(t, finding, false).String(); !strings.HasPrefix(got, want) {
		t.Errorf("got\n%s", got)
	}
}

func TestAnExcerptKeepsACitedStepAndTheFieldsAtEachMessage(t *testing.T) {
	b := newBuilder(3, 1)
	b.tick = time.Millisecond
	var early int
	for i := range recording.MessagesMax/2 + 1 {
		b.wake("n1")
		b.show("count", fmt.Sprint(i))
		b.call("c0", "n0", fmt.Sprintf(`{"count":%d}`, i))
		if i == 9000 {
			early = len(b.Steps)
			b.wake("n2")
		}
	}
	b.wake("n2")
	r := b.open(t, &trace.Finding{Evidence: []trace.Citation{{Step: early, Text: "Early."}, {Step: len(b.Steps) - 1, Text: "Late."}}}, true)
	var shown string
	shows := 0
	for _, s := range r.Steps {
		for _, e := range s.Events {
			if e.Kind == recording.Show {
				shown = "count=" + e.Text
				shows++
			} else if e.Kind == recording.Send && e.Text != shown {
				t.Fatalf("%s is shown when %s is sent", shown, e.Text)
			}
		}
	}
	cited := r.Explanation.Citations
	if len(cited) != 2 || r.Steps[cited[0].Step].At != microseconds(b.Steps[early].At) || shows > messagesMax {
		t.Errorf("it has %d shows, and cites %+v", shows, cited)
	}
}

func TestADetailIsShortAndHasNoNeedlessQuotes(t *testing.T) {
	for body, want := range map[string]string{
		`{"type":"cas","msg_id":3,"key":"a:b","from":1,"to":12345678901234567890}`: "key=a:b from=1 to=12345678901234567890",
		` { "txn" : [ ["r", 1, null] ], "in_reply_to": 2, "m": {"type": "x"} } `:   "txn=[[r,1,null]] m={type:x}",
		`{"a":"5","b":"true","c":"","d":"x, y","e":"\"}"}`:                         `a="5" b="true" c="" d="x, y" e="\"}"`,
		`{"values":[` + strings.Repeat("1,", 9999) + `1],"last":2}`:                "values=[" + strings.Repeat("1,", 19) + "1… last=2",
		`{"values":[1,2`: "values=[1,2",
		`{"cut":"ab\`:    `cut="ab\`,
		``:               "",
	} {
		if got := detail([]byte(body), detailMax); got != want {
			t.Errorf("%.60s: got %s, want %s", body, got, want)
		}
	}
}

func TestAnyTextOfANodeParses(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pieces := []string{"", `"`, `\`, "{", "}", "[", ":", ",", "\n", "\xff", "\u202e", "é", " # ", "a", strings.Repeat("\x01", 20_000)}
	text := func() (s string) {
		for range random.IntN(8) {
			s += pieces[random.IntN(len(pieces))]
		}
		return s
	}
	for range 200 {
		b := newBuilder(1, 0)
		b.log(text())
		b.show(text(), text())
		b.land(b.send("n0", text(), "{"+text(), 0), trace.Delivered)
		b.open(t, &trace.Finding{Kind: text(), Text: text(), Hint: text(), Detail: text(), Rule: text(), Symptom: text(), Lesson: text(),
			Evidence: []trace.Citation{{Message: 1, Text: text()}}}, false)
	}
}

func TestAnExcerptKeepsTheCitedMessagesTheirCausesAndAllFaults(t *testing.T) {
	b := newBuilder(3, 2)
	b.tick = time.Millisecond
	filler := func() {
		for range recording.MessagesMax / 5 {
			b.call("c0", "n2", `{}`)
		}
		b.fault("crash", []string{"n2"})
		b.fault("restart", []string{"n2"})
	}
	b.wake("c1")
	request := b.send("n0", "cause", `{}`, 0)
	filler()
	b.land(request, trace.Delivered)
	cited := b.send("n1", "cited", `{}`, 0)
	b.land(cited, trace.Delivered)
	b.log("beside it")
	filler()
	b.wake("n1")
	b.send("n0", "response", `{}`, cited)
	filler()

	r := b.open(t, citing(cited), true)
	var names []string
	for _, m := range r.Messages {
		if !strings.HasPrefix(m.Name, "read") {
			names = append(names, m.Name)
		}
	}
	if !slices.Equal(names, []string{"cause", "cited", "response"}) || r.ExcerptOf != len(b.Messages) {
		t.Errorf("it has %v, of %d messages", names, r.ExcerptOf)
	}
	at := r.Explanation.Citations[0].Message
	if r.Messages[at-1].Name != "cited" || at < messagesMax/3 || len(r.Messages)-at < messagesMax/3 {
		t.Errorf("it cites %s, which is message %d of %d", r.Messages[at-1].Name, at, len(r.Messages))
	}
	if text := r.String(); strings.Count(text, " fault ") != 6 || !strings.Contains(text, "beside it") {
		t.Error("it lacks a fault or the log")
	}
}

func TestARunBeyondAnyLimitBecomesAnExcerptWithItsCitation(t *testing.T) {
	for name, exceed := range map[string]func(b *builder){
		"hosts": func(b *builder) {
			*b = *newBuilder(200, 200)
			b.fault("partition", b.Nodes[:50], b.Nodes[50:])
			for i, node := range b.Nodes {
				b.call(b.Clients[i], node, `{}`)
				b.fault("cut", []string{"n0", b.Nodes[1+i%199]})
				b.fault("crash", []string{node})
				b.fault("restart", []string{node})
			}
		},
		"sends in a step": func(b *builder) {
			for range recording.EventsMax + 1 {
				b.send("n0", "spam", `{}`, 0)
			}
		},
		"logs": func(b *builder) {
			line := strings.Repeat("x", logMax)
			for range recording.BytesMax / logMax {
				b.log(line)
			}
		},
		"shows": func(b *builder) {
			value := strings.Repeat("x", showMax)
			for range messagesMax / 2 {
				b.call("c0", "n0", `{}`)
				for _, name := range strings.Fields("a b c d e f g h") {
					b.show(name, value)
				}
			}
		},
		"faults": func(b *builder) {
			*b = *newBuilder(100, 1)
			for i := range b.Nodes[2:] {
				b.Nodes[2+i] += strings.Repeat("x", 50)
			}
			for range 3500 {
				b.fault("partition", b.Nodes[:50], b.Nodes[50:])
				b.fault("crash", []string{"n0"})
				b.fault("restart", []string{"n0"})
				b.log("up")
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBuilder(2, 1)
			exceed(b)
			r := b.open(t, citing(b.call(b.Clients[len(b.Clients)-1], "n1", `{"key":1}`)), true)
			if got := r.Messages[r.Explanation.Citations[0].Message-1]; got.Detail != "key=1" {
				t.Errorf("it cites %+v", got)
			}
		})
	}
}

func TestALongRunKeepsItsTimesAsFarAsTheFormatAllows(t *testing.T) {
	b := newBuilder(1, 1)
	b.tick = 5 * time.Hour
	b.call("c0", "n0", `{}`)
	b.call("c0", "n0", `{}`)
	r := b.open(t, citing(1), false)
	if got := r.Steps[r.Messages[0].Landed].At; got != microseconds(10*time.Hour) || r.End != recording.TimeMax2 {
		t.Errorf("the first message lands at %v, and the run ends at %v", got, r.End)
	}
}
