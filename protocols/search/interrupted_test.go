package search

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/twophase"
)

func TestInterruptingASearchDoesNotChangeItsResult(t *testing.T) {
	one := Options{Workers: 1, MaxStates: 5_000, Faults: &engine.Faults{Crashes: 1, Timeouts: 1}}
	whole, err := New(&twophase.Protocol, one)
	if err != nil {
		t.Fatal(err)
	}
	for !whole.Step(1 << 20) {
	}
	parts, err := New(&twophase.Protocol, one)
	if err != nil {
		t.Fatal(err)
	}
	calls := 1
	for !parts.For(1) {
		calls++
	}
	a, b := whole.Result(), parts.Result()
	if calls < 4 || a.Distinct != b.Distinct || a.Generated != b.Generated || a.Depth != b.Depth || a.Frontier != b.Frontier || a.Limit != b.Limit {
		t.Errorf("uninterrupted: %+v; in %d calls: %+v", a, calls, b)
	}
}

func TestASearchResumesAfterItsMemoryLimitIsRaised(t *testing.T) {
	s, err := New(&twophase.Protocol, Options{Workers: 1, MaxBytes: 2 << 20, Faults: &engine.Faults{Timeouts: 3}})
	if err != nil {
		t.Fatal(err)
	}
	for !s.Step(1 << 20) {
	}
	little := s.Result()
	if little.Limit != LimitBytes || s.GoOn(1<<20) {
		t.Fatalf("with little memory the result is %+v", little)
	}
	if !s.GoOn(1<<30) || s.GoOn(1<<31) {
		t.Error("the search must resume exactly once, which clears its limit")
	}
	for !s.Step(1 << 20) {
	}
	whole, err := New(&twophase.Protocol, Options{Workers: 1, Faults: &engine.Faults{Timeouts: 3}})
	if err != nil {
		t.Fatal(err)
	}
	for !whole.Step(1 << 20) {
	}
	a, b := whole.Result(), s.Result()
	if !a.Exhausted || !b.Exhausted || a.Distinct != b.Distinct || a.Depth != b.Depth || b.Distinct <= little.Distinct {
		t.Errorf("uninterrupted: %+v; resumed after a limit at %d states: %+v", a, little.Distinct, b)
	}
}
