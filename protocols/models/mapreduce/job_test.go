package mapreduce

import (
	"testing"

	"quorumlab/protocols/engine"
)

func TestATaskOfAnEarlierAndLargerJobIsNotRescheduled(t *testing.T) {
	j := job{Maps: make([]state, 1), Reduces: make([]state, 1)}
	j.leave(Task{N: 3}, engine.ID('w', 1))
	j.leave(Task{N: 2, Reduces: true}, engine.ID('w', 1))
	if len(j.Idle[0])+len(j.Idle[1]) != 0 {
		t.Errorf("idle tasks: %v", j.Idle)
	}
}
