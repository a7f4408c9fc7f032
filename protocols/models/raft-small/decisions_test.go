package raftsmall

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

func TestDecisions(t *testing.T) {
	const (
		led      = "command n1 campaign; run 100ms; "
		replaced = led + "partition n1 | n2 n3; command n1 propose value=red; command n2 campaign; run 100ms; " +
			"command n2 propose value=blue; run 100ms; "
		missed = "disk n2 log=2 values=blue; disk n3 log=2 values=blue; isolate n1; command n2 campaign; run 100ms; " +
			"command n2 propose value=green; run 100ms; heal; decide n1 append accept; fire n2 heartbeat; run 100ms; expect violated durability"
	)
	for name, c := range map[string]struct{ lines, note, card string }{
		"keep waiting": {"decide n1 timeout wait; fire n1 election; run 100ms; expect term = 0; fire n1 election; run 100ms; expect leader n1",
			"it chooses to keep waiting", "n1 leads term 1 with a majority"},
		"take over": {"isolate n1; command n2 campaign; run 100ms; decide n1 timeout lead; fire n1 election; expect violated election-safety",
			"n1 declares itself leader of term 1", "n1 took over term 1 without an election"},
		"take over, with luck": {"decide n1 timeout lead about=1; fire n1 election; run 100ms; expect leader n1",
			"n2 follows n1", "n1 took over term 1 without an election"},
		"vote no": {"decide n2 vote reject; decide n3 vote reject; " + led + "expect leaderless",
			"n2 chooses to reject n1's vote request", "A majority is running, but has not elected a leader yet"},
		"second vote": {"decide n1 vote grant about=n3; command n2 campaign; run 5ms; command n3 campaign; run 100ms; expect violated election-safety",
			"although it already voted for n2", "n1 voted twice in term 1"},
		"vote for a stale log": {replaced + "heal n1 n3; fire n1 heartbeat; run 100ms; decide n3 vote grant; command n1 campaign; run 100ms; " +
			"expect violated durability",
			"although its own log is more up to date", "n3 voted for n1, whose log was out of date"},
		"reject entries": {led + "decide n2 append reject; command n1 propose value=red; run 100ms; expect stored red = 2; " +
			"fire n1 heartbeat; run 100ms; expect agree",
			"n1 will send n2 the rejected entries again", "red was committed as soon as a majority had it"},
		"stale append": {replaced + "heal n1 n3; decide n3 append accept; fire n1 heartbeat; run 100ms; expect violated durability",
			"although term 1 is stale", "n3 accepted red from the leader of an old term"},
		"stale append at the leader": {replaced + "heal n1 n2; decide n2 append accept; fire n1 heartbeat; run 30ms; expect follower n2 term=2",
			"n2 becomes a follower", "n2 accepted red from the leader of an old term"},
		"append after a conflict": {"disk n1 term=2 log=1 values=red; " + missed,
			"n1 applied entry 1 as red", "n1 appended green to a log that did not match the leader's"},
		"append after a gap": {missed, "n1 applied entry 1 as green", "n1 appended green to a log that did not match the leader's"},
		"the run outlasts log matching": {"disk n1 log=1 values=red; disk n2 log=2 values=blue; isolate n1; command n2 campaign; run 200ms; " +
			"partition n1 n2 | n3; decide n1 append accept; command n2 propose value=green; run 100ms; fire n2 heartbeat; run 100ms; " +
			"expect violated durability",
			"although their logs do not match at index 1", "n1 appended green to a log that did not match the leader's"},
		"put off a commit": {led + "decide n1 commit wait; decide n1 commit wait; command n1 propose value=red; run 100ms; " +
			"expect not committed red; fire n1 heartbeat; expect committed red",
			"n1 chooses not to commit entry 1 (red) yet", "red was committed after a majority had it"},
		"commit alone": {replaced + "decide n1 commit commit; fire n1 heartbeat; expect violated durability",
			"without a majority", "n1 committed red without a majority"},
		"commit an old entry": {"disk n1 term=2 log=1 values=red; disk n3 term=3 log=2 values=blue; isolate n3; decide n1 commit commit; " +
			"command n1 campaign; run 200ms; heal; command n3 campaign; run 100ms; expect violated durability",
			"it is from term 1, not the current term 3", "n1 committed red, from an earlier term, by counting its copies"},
	} {
		t.Run(name, func(t *testing.T) {
			res := runtest.Passes(t, &Protocol, staged+strings.ReplaceAll(c.lines, "; ", "\n"))
			if !strings.Contains(res.Output(), c.note) {
				t.Errorf("the output lacks %q:\n%s", c.note, res.Output())
			}
			if got := stagetest.Answer(res.Main().Recording()).Title; got != c.card {
				t.Errorf("the end card says %q, want %q", got, c.card)
			}
		})
	}
}

func TestTheStageShowsADeferredCommit(t *testing.T) {
	s := stagetest.Text(t, &Protocol, staged+"command n1 campaign\nrun 100ms\nisolate n3\n"+
		"decide n1 commit wait\ncommand n1 propose value=red\nrun 100ms")
	if got := stagetest.Print(stagetest.Card(t, s, engine.AtName("Logs"))); !strings.Contains(got, "n1 has chosen to wait.") {
		t.Errorf("the logs read:\n%s", got)
	}
}

// Any option can be carried out in any state, and safe ones violate nothing. Half of the runs pick only safe ones.
func TestRandomDecisions(t *testing.T) {
	for seed := range 60 {
		random, onlySafe := rand.New(rand.NewPCG(uint64(seed), 0)), seed%2 == 0
		script, err := scenario.Parse(fmt.Sprintf(`cluster raft-small nodes=5 members=%d no-op=%v probe=%s loss=20%% latency=1ms..80ms seed=%d
load n1..n5 propose value=v%% every=40ms
load n1..n5 reconfigure members=n2,n3,n4 every=700ms
fail n1..n5 every=exp(1s) for=100ms
run 3s`, 1+seed%5, seed%3 == 0, []string{probeOneByOne, probeTerms}[seed/2%2], seed), scenariotest.Only(&Protocol))
		if err != nil {
			t.Fatal(err)
		}
		r, err := script.Start(scenario.Main, nil)
		if err != nil {
			t.Fatal(err)
		}
		w := r.Recording().Head()
		w.Hook(&sim.Hooks{
			Before: func(int, engine.Input, engine.Node, engine.Rand, []byte) {},
			After:  func(int, engine.Input, engine.Node, *engine.Out) {},
			Ask: func(q *engine.Question) string {
				if o := q.Offers[random.IntN(len(q.Offers))]; o.Did == "" && random.IntN(2) == 0 || !onlySafe && random.IntN(8) == 0 {
					return o.Option
				}
				return q.Own
			},
		})
		for err == nil && !r.Done() {
			_, err = r.Step(10_000)
		}
		if e := w.Ending(); e != nil && (onlySafe || e.Name == "engine") {
			t.Errorf("seed %d: %s: %s\n%s", seed, e.Name, e.Text, e.Stack)
		}
		stagetest.Answer(r.Recording())
	}
}

func TestOutcome(t *testing.T) {
	for _, c := range []struct{ scenario, decide, want string }{
		{oldLeader, "", "n2 leads term 4. Committed: blue. Not committed: red."},
		{oldLeader, "decide n1 commit commit", "n1 committed red as entry 1, but n2 committed blue there."},
		{oldLeader, "decide n1 timeout lead", "n2 committed blue, but n1 leads term 3 without it."},
		{twoCandidates, "decide n3 vote grant about=n2", "n1 and n2 both lead term 1, so they can put different writes at the same place in the log."},
	} {
		text := strings.Replace(cast(c.scenario, "n1", "n2", "n3"), "\n", "\n"+c.decide+"\n", 1)
		script, err := scenario.Parse(text, scenariotest.Only(&Protocol))
		if err != nil {
			t.Fatal(err)
		}
		live, err := script.Play()
		if err != nil {
			t.Fatal(err)
		}
		w := live.Runner().Recording().Head()
		for live.Playing() && w.Ending() == nil {
			live.Step(sim.Position{At: engine.Time(30 * engine.Second)})
		}
		if got := outcome(w.Snapshot(w.Harms())); got != c.want {
			t.Errorf("%q: got %q, want %q", c.decide, got, c.want)
		}
	}
}
