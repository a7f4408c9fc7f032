package rerun

import (
	"math"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/internal/explain/story"
)

// race loses a record only because the leader crashes just after it acknowledges one.
const race = `cluster kafka broker=3 consumer=2 partitions=1 min-insync-replicas=1 acks=1 auto-offset-reset=earliest initial-rebalance-delay=3s latency=10ms seed=4 unclean=true enable-idempotence=false
load c1 send m% every=800ms
load c1 send mx% every=0ms..1600ms
at 21344.08ms#1 crash n1
run 14s
`

// overflow loses messages whenever the consumer crashes, and violates no invariant.
const overflow = `cluster rabbitmq consumer=1 exchange=topic queues=own confirms=true max-length=3 work=100ms latency=10ms
command n1 bind w1 key=orders.#
at 1s load c1 publish job=o% key=orders.new every=1s
at 2500ms crash w1
run 10s
`

func searchOf(t *testing.T, text string) *Search {
	t.Helper()
	script, err := scenario.Parse(text, all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	result, err := scenario.Run(script)
	if err != nil {
		t.Fatal(err)
	}
	src := story.Finished(script, result.Main())
	f := story.ExamineEnd(src.Recording.Head(), src.Until)
	if !f.Check(math.MaxInt16) || !f.Harmed() {
		t.Fatal("the run does no harm")
	}
	return NewSearch(&Original{Script: script, Actions: src.Recording.Actions(), End: src.Until}, f, scenario.Bounds{})
}

func finished(s *Search, budget int) *Search {
	for !s.Step(budget) {
	}
	return s
}

func TestAConsumersSettingIsNoFixForABrokersLoss(t *testing.T) {
	lucky := func() *Search {
		s := searchOf(t, race)
		s.candidates = []Fix{{Settings: "commit=after", origin: fromDeclaration}}
		return s
	}
	s := lucky()
	for s.trial.first == nil && !s.Step(1) {
	}
	if !s.tried || len(s.candidates) > 0 {
		t.Error("the trial goes on, although acks=1 still waives the guarantee")
	}

	s = lucky()
	s.before.Lapses = nil // as for a loss that no invariant covers
	for !s.trial.lasts && !s.Step(1) {
	}
	if !s.trial.lasts {
		t.Fatal("the setting does not even escape the race in the original run")
	}
	if finished(s, math.MaxInt16).Found != nil {
		t.Errorf("luck passes for evidence: %s", s.Says())
	}
}

func TestOtherHarmDoesNotRefuteAFix(t *testing.T) {
	s := searchOf(t, race)
	s.candidates = []Fix{{Settings: "acks=all", origin: fromDeclaration}}
	if finished(s, math.MaxInt16).Found == nil || !strings.Contains(s.Says(), "Some reruns have duplicate writes instead.") {
		t.Errorf("got %+v: %s", s.Found, s.Says())
	}
}

func TestACardSaysWhatSupportsItsFixWhateverTheBudget(t *testing.T) {
	for _, c := range []struct{ text, fix, says string }{
		{overflow, "overflow=reject-publish", "The fix held in all 12 reruns; the old settings failed in 5 of 5."},
		{strings.Replace(overflow, "crash w1", "crash w1\nat 3500ms crash n1\nat 3500ms restart n1\nat 4s restart w1", 1), "persistent=true", "The fix restores the guarantee."},
	} {
		whole, stepped := finished(searchOf(t, c.text), math.MaxInt32), finished(searchOf(t, c.text), 7)
		if whole.Found == nil || whole.Found.Settings != c.fix || !strings.HasPrefix(whole.Says(), c.says) {
			t.Fatalf("got %+v, want %s: %s", whole.Found, c.fix, c.says)
		}
		if stepped.Says() != whole.Says() || stepped.spent != whole.spent {
			t.Errorf("in small steps: %q after %d events, not %q after %d", stepped.Says(), stepped.spent, whole.Says(), whole.spent)
		}
	}
}

func TestARerunThatIsSparedAFaultIsNoEvidence(t *testing.T) {
	s := &Search{
		controls: []sample{{troubled: true}, {troubled: true}, {troubled: true, lost: []int{1}}, {troubled: true}, {}},
		trial:    trial{compared: 5, samples: append(make([]sample, nearShifts), sample{}, sample{lost: []int{1}}, sample{lost: []int{1}}, sample{unclear: true})},
	}
	if got := s.evidence(); got != 2 {
		t.Errorf("%d controls count, want the first and the third", got)
	}
}
