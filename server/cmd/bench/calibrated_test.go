package main

import (
	"math"
	"testing"
)

func TestARestatedGoalHasTheSameVerdictOnASlowerMachine(t *testing.T) {
	const goal = 1.0
	for _, slowdown := range []float64{1, 3} {
		for _, c := range []struct {
			measured result
			ratio    float64
		}{
			{result{value: 3 * slowdown, unit: "s"}, 1.5},
			{result{value: 500 * slowdown, unit: "ms"}, 0.25},
			{result{value: 0.25 / slowdown, unit: "events/s", higherIsBetter: true}, 2},
		} {
			rows := calibration(2*slowdown).restate(c.measured, goal)
			if got := rows[1]; math.Abs(got.value-c.ratio) > 1e-9 || got.missesGoal() != (c.ratio > goal) {
				t.Errorf("%+v, %v times slower: got %+v, want the ratio %v", c.measured, slowdown, got, c.ratio)
			}
		}
	}
}
