package locks

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"quorumlab/protocols/engine"
)

var (
	a, b, c = engine.ID('c', 1), engine.ID('c', 2), engine.ID('c', 3)
	minute  = engine.Minute
)

func open(sessions ...engine.NodeID) *Locks {
	l := new(Locks)
	for _, s := range sessions {
		l.Begin(s)
	}
	return l
}

func TestAFailedHoldersLockIsUnavailableDuringTheLockDelay(t *testing.T) {
	l := open(a, b)
	was, _ := l.Acquire("x", a, minute)
	if _, got := l.Acquire("x", b, 0); got {
		t.Fatal("two sessions hold the lock")
	}
	freed := l.End(a)
	if len(freed.Granted) != 0 || len(freed.Closed) != 1 || freed.Closed[0].Delay != minute {
		t.Fatalf("expected a 1-minute lock delay on x, got %+v", freed)
	}
	if l.Valid(was) {
		t.Error("the failed holder's sequencer is still valid")
	}
	if _, got := l.TryAcquire("x", b, 0); got {
		t.Error("the lock was acquired during its lock delay")
	}
	if granted := l.Open("x"); !slices.Equal(granted, []Grant{{b, Sequencer{"x", 2}}}) || !l.Valid(granted[0].Sequencer) {
		t.Errorf("expected a grant to b with generation 2, got %+v", granted)
	}
}

func TestAReleasedLockIsAvailableImmediately(t *testing.T) {
	l := open(a, b, c)
	l.Acquire("x", a, minute)
	l.Acquire("x", c, 0)
	l.Acquire("x", b, 0)
	if granted := l.Release("x", b); granted != nil {
		t.Errorf("b released a lock that a holds, which granted %+v", granted)
	}
	if granted := l.Release("x", a); !slices.Equal(granted, []Grant{{c, Sequencer{"x", 2}}}) {
		t.Errorf("expected a grant to c, the longest waiter, got %+v", granted)
	}
}

func TestAcquiringALockRequiresASession(t *testing.T) {
	l := open(a)
	if _, got := l.Acquire("x", b, 0); got {
		t.Error("b has a lock without a session")
	}
	l.Acquire("x", a, 0)
	l.Begin(b)
	l.Acquire("x", b, 0)
	l.End(b)
	if granted := l.Release("x", a); granted != nil {
		t.Errorf("a waiter whose session ended was granted %+v", granted)
	}
}

func TestADeletedLockHasNoHolder(t *testing.T) {
	l := open(a)
	s, _ := l.TryAcquire("x", a, 0)
	if l.Delete("x"); l.Valid(s) || l.Lock("x") != nil {
		t.Error("the deleted lock or its sequencer still exists")
	}
}

func TestAtMostOneSequencerOfALockIsValid(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		l, all := open(a, b), []Sequencer{}
		for range rapid.IntRange(1, 40).Draw(t, "steps") {
			who := rapid.SampledFrom([]engine.NodeID{a, b, c}).Draw(t, "who")
			var granted []Grant
			switch rapid.IntRange(0, 5).Draw(t, "step") {
			case 0:
				l.Begin(who)
			case 1:
				granted = l.End(who).Granted
			case 2:
				granted = l.Release("x", who)
			case 3:
				granted = l.Open("x")
			default:
				if s, got := l.Acquire("x", who, engine.Duration(rapid.IntRange(0, 1).Draw(t, "delay"))); got {
					granted = []Grant{{who, s}}
				}
			}
			for _, g := range granted {
				if all = append(all, g.Sequencer); !l.Lives(g.To) || !l.Valid(g.Sequencer) {
					t.Fatalf("grant %+v has a dead session or an invalid sequencer", g)
				}
			}
			slices.SortFunc(all, func(a, b Sequencer) int { return a.Generation - b.Generation })
			if valid := slices.DeleteFunc(slices.Compact(slices.Clone(all)), func(s Sequencer) bool { return !l.Valid(s) }); len(valid) > 1 {
				t.Fatalf("%v are all valid", valid)
			}
		}
	})
}
