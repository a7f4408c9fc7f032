package cluster

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/node"
)

func prints(text string) fake { return func(n *fakeNode, _ trace.Object) { n.print("%s", text) } }

func responds(body trace.Object) fake {
	return func(n *fakeNode, request trace.Object) { n.reply(request, body) }
}

func exits(stderr string) fake {
	return func(n *fakeNode, _ trace.Object) { n.Stderr, n.Exit = []byte(stderr), "exited with status 2" }
}

func describe(f *trace.Finding) string {
	if f == nil {
		return "no finding"
	}
	return fmt.Sprintf("%s: %s. %s\n%s\n%v", f.Kind, f.Text, f.Hint, f.Detail, f.Evidence)
}

func TestAMisbehavingNodeEndsTheRunWithItsCause(t *testing.T) {
	forgetsID := func(n *fakeNode, request trace.Object) { n.send(request["src"], trace.Object{"type": "read_ok"}) }
	floods := func(n *fakeNode, _ trace.Object) {
		n.print("%s", strings.Repeat(`{"src":"n0","dest":"n0","body":{"type":"gossip"}}`+"\n", 6000))
	}
	for _, c := range []struct {
		onRead   fake
		severity trace.Severity
		want     []string
	}{
		{prints("got a read\n"), trace.Failure, []string{"is not a JSON object: got a read", "standard error", "receives its last message"}},
		{prints("\n"), trace.Failure, []string{"is empty"}},
		{prints("\x1b[31m{\n"), trace.Failure, []string{`\x1b[31m{`}},
		{prints("{'src': 'n0'}\n"), trace.Failure, []string{"is not valid JSON"}},
		{prints(`{"src":"n0"}{"src":"n0"}` + "\n"), trace.Failure, []string{"a newline is missing"}},
		{prints(`{"Src":"n0","dest":"c1","body":{}}` + "\n"), trace.Failure, []string{`lacks the field "src"`}},
		{prints(`{"src":"n0","dest":"c1","body":"{}"}` + "\n"), trace.Failure, []string{`"body" that is not an object`}},
		{prints(`{"src":"n0","dest":"c1","type":"x","body":{}}` + "\n"), trace.Failure, []string{`extra field "type" outside`}},
		{prints(`{"src":"n0","dest":"seq_kv","body":{}}` + "\n"), trace.Failure, []string{`dest is "seq_kv"`, "seq-kv"}},
		{prints(`{"src":"","dest":"c1","body":{}}` + "\n"), trace.Failure, []string{`unknown source`}},
		{responds(trace.Object{"type": "read_ok", "values": nil}), trace.Failure, []string{`lacks the field "messages"`, `"values":null`}},
		{forgetsID, trace.Failure, []string{`"in_reply_to"`, `responds with {"type":"read_ok"}`}},
		{exits("noise\npanic: nil map\n" + strings.Repeat("stack\n", 100)), trace.Failure, []string{"n0 exited with status 2", "\npanic: nil map"}},
		{exits(strings.Repeat("noise\n", 1000) + "KeyError: 'x'"), trace.Failure, []string{"noise\nKeyError: 'x'"}},
		{func(n *fakeNode, _ trace.Object) { n.err = node.ErrStalled }, trace.NotChecked, []string{"n0 computed for 10 s"}},
		{prints(strings.Repeat("x", lineMax+1)), trace.NotChecked, []string{"n0 printed a line above the limit of 16 MiB"}},
		{floods, trace.NotChecked, []string{"limit of 5000 messages", `the type "gossip"`}},
	} {
		config := configOf(onRequest("read", c.onRead), 1)
		config.MessagesMax = 5000
		stopped := mustRun(t, config).Stopped
		got := describe(stopped)
		for _, want := range c.want {
			if !strings.Contains(got, want) || stopped.Severity != c.severity {
				t.Errorf("want %q with severity %d, got %s", want, c.severity, got)
			}
		}
	}
}

func TestLenientClientsGoOnAfterAMalformedOrStrayResponse(t *testing.T) {
	for malformed, onRead := range map[bool]fake{
		true:  responds(trace.Object{"type": "read_ok", "values": nil}),
		false: func(n *fakeNode, request trace.Object) { n.send(request["src"], trace.Object{"type": "read_ok"}) },
	} {
		config := configOf(onRequest("read", onRead), 1)
		config.Lenient = true
		run := mustRun(t, config)
		if last := run.Ops[len(run.Ops)-1]; run.Stopped != nil || !last.Final || last.Outcome != trace.Info || last.Malformed() != malformed {
			t.Errorf("the last operation is %+v, with %s", last, describe(run.Stopped))
		}
	}
}

func TestANodeThatDoesNotAnswerInitCannotStart(t *testing.T) {
	for want, onInit := range map[string]fake{
		"within 10s. Expected {\"type\": \"init_ok\"": func(*fakeNode, trace.Object) {},
		"Flush standard output after each message.\nready": func(n *fakeNode, _ trace.Object) {
			n.Stderr = []byte("ready\r\n")
		},
		`no newline: {"src"`:  prints(`{"src":"n0"}`),
		"No module named 'x'": exits("No module named 'x'\n"),
		`"code":12`:           responds(trace.Object{"type": "error", "code": 12}),
	} {
		_, err := Run(t.Context(), configOf(onRequest("init", onInit), 1))
		start, ok := errors.AsType[*StartError](err)
		if !ok || !strings.Contains(describe(&start.Finding), want) {
			t.Errorf("want %q, got %#v", want, err)
		}
	}
}

func TestAMessageCanArriveInPiecesAndEndWithCRLF(t *testing.T) {
	var rest []byte
	slow := func(n *fakeNode, message trace.Object) {
		if message == nil {
			n.Stdout, rest = rest, nil
			return
		}
		chatty(n, message)
		n.Stdout, rest = n.Stdout[:10], []byte(strings.Replace(string(n.Stdout[10:]), "\n", "\r\n", 1))
	}
	run := mustRun(t, configOf(slow, 1))
	if run.Stopped != nil || run.Ops[len(run.Ops)-1].Outcome != trace.OK {
		t.Error(describe(run.Stopped))
	}
}
