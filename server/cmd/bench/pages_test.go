package main

import (
	"io"
	"testing"
)

func TestTheCanvasMustMeetItsTargets(t *testing.T) {
	for _, c := range []struct {
		task, ratio float64
		fails       bool
	}{{0, 0.4, false}, {50, 0.28, true}, {0, 0.41, true}} {
		m := metrics{"DesignDrag task-ms": c.task, "DesignVerdict cpu-ratio": c.ratio}
		canvas := benchmark{"canvas", func() ([]result, error) { return []result{dragResult(m), verdictRatio(m)}, nil }}
		if _, err := evaluate([]benchmark{canvas}, baselines{}, false, io.Discard); (err != nil) != c.fails {
			t.Errorf("%+v: got %v", c, err)
		}
	}
}
