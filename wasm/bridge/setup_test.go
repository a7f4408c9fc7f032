package bridge_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A playhead is a position in a page: after event k, at time t.
type playhead struct {
	k int
	t int64
}

// forEachSandbox runs a parallel subtest for each protocol that has a sandbox.
func forEachSandbox(t *testing.T, test func(*testing.T, *engine.Protocol)) {
	for _, e := range all.Protocols() {
		if e.Protocol.Sandbox != nil {
			t.Run(e.Protocol.Name, func(t *testing.T) {
				t.Parallel()
				test(t, e.Protocol)
			})
		}
	}
}

// earlyMoments returns the first chapter, the step after it, and a random moment of the warm-up. With -every, it has ten of those.
func (p *page) earlyMoments(box *engine.Sandbox) []playhead {
	p.reach(int64(box.Warmup))
	first := p.frame(0).Event
	moments := []playhead{{first, 0}}
	if next := p.frame(first + 1); next.Event > first {
		moments = append(moments, playhead{next.Event, next.T})
	}
	random, n := rand.New(rand.NewPCG(1, uint64(len(box.Scenario)))), 1
	if *every {
		n = 10
	}
	for range n {
		t := random.Int64N(int64(box.Warmup)>>random.IntN(8) + 1)
		moments = append(moments, playhead{p.countAt(t), t})
	}
	return moments
}

// actionLines returns a scenario's actions, including its regions and disks.
func actionLines(t *testing.T, text string) (lines []string) {
	t.Helper()
	script, err := scenario.Parse(text, all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	for _, it := range script.Branches[0].Items {
		if act, ok := it.Do.(scenario.Act); ok {
			lines = append(lines, sim.Line(act.Action))
		}
	}
	return lines
}

// mustKeepSetup fails unless session 1 has the sandbox's lines, followed by at least one more, and gets an end card.
func (p *page) mustKeepSetup(box *engine.Sandbox, what string, withCard bool) {
	p.t.Helper()
	want, got := actionLines(p.t, box.Scenario), actionLines(p.t, request[run](p, "text 1").Text)
	if len(got) <= len(want) || !slices.Equal(got[:len(want)], want) {
		p.t.Errorf("%s: the run has %q, want %q and then the reader's", what, got, want)
	}
	if withCard && p.story("").Outcome == nil {
		p.t.Errorf("%s: no end card", what)
	}
}

// pauseLine returns an action that applies to any cluster at any time.
func (p *page) pauseLine() string { return "pause " + p.frame(0).Nodes[0].ID }

func TestActingAfterARewindKeepsTheWorkloadAndEndsInACard(t *testing.T) {
	forEachSandbox(t, func(t *testing.T, protocol *engine.Protocol) {
		box, p := protocol.Sandbox, newPage(t)
		p.play(box.Scenario)
		for i, at := range p.earlyMoments(box) {
			withCard := i == 0 || *every
			p.play(box.Scenario)
			p.reach(at.t)
			request[run](p, "act 1 %d %d\n%s", at.k, at.t, p.pauseLine())
			p.mustKeepSetup(box, fmt.Sprint("an action at ", at), withCard)

			for n, in := range box.Incidents {
				p.play(box.Scenario)
				p.reach(at.t)
				if request[sandboxState](p, "sandbox 1 %d", at.k).Available[n] {
					request[run](p, "incident 1 %d %d %d", at.k, at.t, n)
					p.mustKeepSetup(box, fmt.Sprint(in.Title, " at ", at), *every)
				}
			}
		}
	})
}

func TestActingAfterARewindInARoomKeepsTheWorkload(t *testing.T) {
	forEachSandbox(t, func(t *testing.T, protocol *engine.Protocol) {
		box := protocol.Sandbox
		l := playingRoom(t, box.Scenario)
		l.reach(int64(box.Warmup))
		first := l.frame(0).Event
		available := request[sandboxState](l.page, "sandbox 1 %d", first).Available

		l.put(1, `"is":"seek","at":[0,0]`)
		l.put(1, `"is":"act","do":%q`, l.pauseLine())
		l.mirror("sync 1")
		l.mustKeepSetup(box, "an action", true)

		for n, in := range box.Incidents {
			if !available[n] {
				continue
			}
			l = playingRoom(t, box.Scenario)
			where := request[struct{ At []int64 }](l.page, "incident 1 %d 0 %d", first, n).At
			l.put(1, `"is":"incident","do":%q,"at":%s`, scenario.IncidentName(&in), asJSON(where))
			if acts := l.mirror("sync 1").Acts; len(acts) != 1 || acts[0].Refused != "" {
				t.Errorf("%s: %+v", in.Title, acts)
			}
			l.put(1, `"is":"seek","at":[%d]`, where[0]+1)
			l.mustKeepSetup(box, in.Title, *every)
		}
	})
}

func TestAnIncidentThatIsEnabledAfterAFaultApplies(t *testing.T) {
	forEachSandbox(t, func(t *testing.T, protocol *engine.Protocol) {
		box, p := protocol.Sandbox, newPage(t)
		at := int64(box.Warmup)
		p.play(box.Scenario)
		nodes := p.frame(0).Nodes
		for n, in := range box.Incidents {
			if in.When == nil && protocol.Name != "ring" && !*every { // one of the ring's can name a node that is down
				continue
			}
			for _, node := range nodes[:min(len(nodes), 6)] {
				p.play(box.Scenario)
				p.reach(at)
				k := request[run](p, "act 1 %d %d\npause %s", p.countAt(at), at, node.ID).Count
				if !request[sandboxState](p, "sandbox 1 %d", k).Available[n] {
					continue
				}
				var r run
				if p.ask(&r, "incident 1 %d %d %d", k, at, n); r.Error != nil {
					t.Errorf("with %s paused, %q is enabled, but: %s", node.ID, in.Title, r.Error.Text)
				}
			}
		}
	})
}

func TestABranchAndARoomFromTheStartKeepTheWorkload(t *testing.T) {
	p := newPage(t)
	p.play("cluster mutex seed=1\nslow n2 speed=50%\nload n1 acquire every=20ms\ncrash n3\nrun 1s")
	first, want := p.frame(0).Event, []string{"slow n2 speed=50%", "load n1 acquire every=20ms"}
	if got := actionLines(t, request[struct{ Scenario string }](p, "opening 1 %d 0", first).Scenario); !slices.Equal(got, want) {
		t.Errorf("a room opens with %q, want %q", got, want)
	}
	request[run](p, "branch 1 %d other", first)
	p.reach(1_000_000)
	if text := request[run](p, "text 1 %d 1000000", p.countAt(1_000_000)).Text; !slices.Equal(actionLines(t, text), want) {
		t.Errorf("the branch has\n%s\nwant %s", text, strings.Join(want, "\n"))
	}
}

func TestAskingOnlyForTheCausesGivesTheSameCard(t *testing.T) {
	p, whole := kafkaSandbox(t, ""), kafkaSandbox(t, "")
	for _, p := range []*page{p, whole} {
		p.press(isolateLeader, warmup)
		p.press(killLeader, 8_000_000)
	}
	type reply struct {
		More     bool
		Chapters []any
		Outcome  map[string]any
	}
	finish := func(p *page, args string) (r reply, bare int) {
		p.story("events=100")
		for r.More = true; r.More || r.Outcome["pending"] == true; {
			if r = request[reply](p, "story 1 %s events=100", args); len(r.Chapters) == 0 {
				bare++
			}
		}
		return r, bare
	}
	got, bare := finish(p, "causes")
	if want, _ := finish(whole, ""); bare == 0 || string(asJSON(got)) != string(asJSON(want)) {
		t.Errorf("after %d responses without a story:\n%s\nwant\n%s", bare, asJSON(got), asJSON(want))
	}
}
