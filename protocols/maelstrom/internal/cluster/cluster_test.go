package cluster

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/internal/record"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
)

func TestASeedRepeatsAndAnotherDiffers(t *testing.T) {
	c := configOf(chatty, 4)
	c.Nemesis, c.Latency, c.LatencyDist = Faults(), 20*time.Millisecond, "exponential"
	first, again := mustRun(t, c), mustRun(t, c)
	c.Seed++
	if !reflect.DeepEqual(first, again) || reflect.DeepEqual(first.Steps, mustRun(t, c).Steps) {
		t.Error("expected the same run for the same seed only")
	}
}

func TestRequestsFollowTheRateAndEndWithAFinalReadAfterTheQuietPeriod(t *testing.T) {
	c := configOf(chatty, 2)
	c.Rate, c.Concurrency, c.Nemesis = 400, 4, []string{"partition"}
	run := mustRun(t, c)
	ops, finals := run.Ops[:len(run.Ops)-4], run.Ops[len(run.Ops)-4:]
	if len(ops) < 1900 || len(ops) > 2100 || slices.ContainsFunc(ops, func(op trace.Op) bool { return op.Final || op.Outcome != trace.OK }) {
		t.Errorf("got %d operations, want about 2000 that succeed", len(ops))
	}
	for i, op := range finals {
		if !op.Final || op.Node != c.Nodes[i%2] || op.Call < ops[len(ops)-1].Return+10*time.Second {
			t.Errorf("unexpected final read %+v", op)
		}
	}
}

func TestLatencyHasItsMeanAndSparesClients(t *testing.T) {
	for _, dist := range LatencyDists() {
		c := configOf(chatty, 5)
		c.Latency, c.LatencyDist = 100*time.Millisecond, dist
		run := mustRun(t, c)
		var pings []time.Duration
		for _, m := range run.Messages {
			took := run.Steps[m.Landed].At - run.Steps[m.Sent].At
			if m.Fate == trace.Delivered && m.Type == "ping" {
				pings = append(pings, took)
			} else if m.Fate == trace.Delivered && took > hopMax {
				t.Fatalf("%s: %s took %v", dist, m.Type, took)
			}
		}
		var sum time.Duration
		for _, d := range pings {
			sum += d
		}
		mean, longest := sum.Seconds()/float64(len(pings)), slices.Max(pings).Seconds()
		bounds := map[string][2]float64{"constant": {0.1, 0.101}, "uniform": {0.19, 0.201}, "exponential": {0.4, 2}}[dist]
		if mean < 0.095 || mean > 0.105 || longest < bounds[0] || longest > bounds[1] {
			t.Errorf("%s: the mean is %.3f s, and the longest %.3f s", dist, mean, longest)
		}
	}
}

// A faultModel works out from a run's faults alone what must happen to each message.
type faultModel struct {
	cut          map[link]bool
	down, paused map[string]bool
}

func (f *faultModel) apply(fault *recording.Fault) {
	hosts := fault.Groups[0]
	switch fault.Verb {
	case "heal":
		clear(f.cut)
	case "cut":
		f.cut[link{hosts[0], hosts[1]}] = true
		if fault.Both {
			f.cut[link{hosts[1], hosts[0]}] = true
		}
	case "partition":
		for _, a := range hosts {
			for _, b := range fault.Groups[1] {
				f.cut[link{a, b}], f.cut[link{b, a}] = true, true
			}
		}
	case "crash", "restart":
		f.down[hosts[0]] = fault.Verb == "crash"
	case "pause", "resume":
		f.paused[hosts[0]] = fault.Verb == "pause"
	}
}

func TestEveryFaultDoesWhatItsStepSaysAndEndsWithTheWorkload(t *testing.T) {
	seen := map[string]bool{}
	for seed := range uint64(24) {
		c := configOf(chatty, 1+int(seed%6))
		c.Seed, c.Nemesis = seed, Faults()
		run := mustRun(t, c)
		model := faultModel{map[link]bool{}, map[string]bool{}, map[string]bool{}}
		resumed := map[string]time.Duration{}
		for _, s := range run.Steps {
			if s.Fault != nil {
				model.apply(s.Fault)
				seen[s.Fault.Verb] = true
				for _, host := range s.Fault.Groups[0] {
					resumed[host] = s.At
				}
				continue
			}
			if model.paused[s.Host] || model.down[s.Host] != (s.Kind == recording.Refuse) {
				t.Fatalf("seed %d: %+v, although down is %v and paused is %v", seed, s, model.down, model.paused)
			}
			if s.Message == 0 {
				continue
			}
			m := run.Message(s.Message)
			mayHaveWaited := s.At-resumed[m.To] < 4*hopMax
			if lost := s.Kind == recording.Lose; lost != model.cut[link{m.From, m.To}] && (lost || !mayHaveWaited) {
				t.Fatalf("seed %d: %+v of %+v, although the cuts are %v", seed, s, m, model.cut)
			}
		}
		if last := run.Ops[len(run.Ops)-1]; run.Stopped != nil || len(model.cut) > 0 || last.Outcome != trace.OK {
			t.Errorf("seed %d ended with %+v, %v and %+v", seed, run.Stopped, model, last)
		}
		text, _ := record.Text(run, nil)
		if _, err := recording.Parse(text); err != nil {
			t.Errorf("seed %d: %v", seed, err)
		}
	}
	if len(seen) != 7 {
		t.Errorf("only %v occurred", seen)
	}
}

func TestAOneWayCutLeavesTheOtherDirectionOpen(t *testing.T) {
	c := configOf(chatty, 2)
	c.Nemesis, c.NemesisInterval = []string{"one-way"}, time.Hour
	lost := map[link]bool{}
	for _, m := range mustRun(t, c).Messages {
		if m.Fate == trace.Partitioned {
			lost[link{m.From, m.To}] = true
		}
	}
	if len(lost) != 1 {
		t.Errorf("lost messages on %v, want one direction", lost)
	}
}

func TestEveryNodeOfARingSeesAMajorityButNotEveryone(t *testing.T) {
	for size := 4; size <= 25; size++ {
		n := &nemesis{world: newWorld(t.Context(), configOf(chatty, size))}
		n.ring(n.Nodes)
		for _, a := range n.Nodes {
			sees := len(slices.DeleteFunc(slices.Clone(n.Nodes), func(b string) bool { return n.cut[link{a, b}] }))
			if sees <= size/2 || sees == size {
				t.Fatalf("%s sees %d of %d nodes", a, sees, size)
			}
		}
	}
}

func TestARestartedNodeGetsInitAndTopologyFirst(t *testing.T) {
	c := configOf(chatty, 3)
	c.Nemesis, c.Rate, c.Concurrency = []string{"kill"}, 2000, 300
	run := mustRun(t, c)
	restarts := 0
	for i, s := range run.Steps {
		if s.Fault == nil || s.Fault.Verb != "restart" {
			continue
		}
		restarts++
		var got []string
		for _, later := range run.Steps[i:] {
			if later.Kind == recording.Receive && later.Host == s.Host && len(got) < 2 {
				got = append(got, run.Message(later.Message).Type)
			}
		}
		if !slices.Equal(got, []string{"init", "topology"}) {
			t.Errorf("after %v, %s got %v", s.At, s.Host, got)
		}
	}
	if restarts == 0 {
		t.Error("no node restarted")
	}
}

func TestCausesLeadFromAResponseThroughAServiceToItsRequest(t *testing.T) {
	var waiting trace.Object
	proxy := func(n *fakeNode, message trace.Object) {
		switch bodyOf(message)["type"] {
		case "broadcast":
			waiting = message
			n.send(trace.LinTSO, trace.Object{"type": "ts", "msg_id": uint64(1<<64 - 1)})
		case "ts_ok":
			n.reply(waiting, trace.Object{"type": "broadcast_ok"})
		default:
			chatty(n, message)
		}
	}
	run := mustRun(t, configOf(proxy, 1))
	op := run.Ops[slices.IndexFunc(run.Ops, func(op trace.Op) bool { return op.Type() == "broadcast" })]
	var chain []string
	for id := op.Response; id > 0; id = run.Message(id).Cause {
		chain = append(chain, run.Message(id).Type)
	}
	answer := run.Message(run.Message(op.Response).Cause)
	if !slices.Equal(chain, []string{"broadcast_ok", "ts_ok", "ts", "broadcast"}) || run.Message(op.Response).Request != op.Request ||
		!strings.Contains(string(answer.Body), `"in_reply_to":18446744073709551615`) {
		t.Errorf("got %v, through %s", chain, answer.Body)
	}
}

func TestErrorsAndTimeoutsGetJepsensOutcomes(t *testing.T) {
	for code, want := range map[any]trace.Outcome{11: trace.Fail, 13: trace.Info, 1000: trace.Info, nil: trace.Info} {
		c := configOf(onRequest("read", func(n *fakeNode, message trace.Object) {
			if code != nil {
				n.reply(message, trace.Object{"type": "error", "code": code})
			}
		}), 1)
		run := mustRun(t, c)
		op := run.Ops[len(run.Ops)-1]
		if timedOut := op.Return == trace.Never && run.End == op.Call+5*time.Second; op.Outcome != want || timedOut != (code == nil) {
			t.Errorf("code %v: got %+v", code, op)
		}
	}
}

func TestAServiceDoesNotAnswerAResponse(t *testing.T) {
	answersEverything := func(n *fakeNode, message trace.Object) {
		switch {
		case message["src"] == trace.LinKV:
			n.reply(message, trace.Object{"type": "error", "code": 10})
		case bodyOf(message)["type"] == "init":
			n.send(trace.LinKV, trace.Object{"type": "write", "key": 1, "value": 1, "msg_id": 1})
			fallthrough
		default:
			chatty(n, message)
		}
	}
	run := mustRun(t, configOf(answersEverything, 1))
	fromService := slices.DeleteFunc(run.Messages, func(m trace.Message) bool { return m.From != trace.LinKV })
	if len(fromService) != 1 {
		t.Errorf("lin-kv sent %d messages, want only write_ok", len(fromService))
	}
}
