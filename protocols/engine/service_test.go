package engine_test

import (
	"cmp"
	"math"
	"testing"

	"quorumlab/protocols/engine"
)

// A call is an operation with its times in seconds. It is open if it has not ended.
type call struct {
	from, to engine.Time
	failed   bool
}

type calls struct {
	engine.NoPast
	all []call
}

func (c calls) Count() int                         { return len(c.all) }
func (c calls) Totals(engine.NodeID) engine.Totals { return engine.Totals{} }

func (c calls) Op(id engine.OpID) engine.Op {
	op := engine.Op{ID: id, Return: math.MaxInt64, Unsure: c.all[id-1].failed}
	if c.all[id-1].to > 0 && !op.Unsure {
		op.Out = "ok"
	}
	return op
}

func second(t engine.Time) engine.Moment {
	return engine.Moment{Event: int64(t), At: t * engine.Time(engine.Second)}
}

func (c calls) Called(id engine.OpID) engine.Moment   { return second(c.all[id-1].from) }
func (c calls) Returned(id engine.OpID) engine.Moment { return second(c.all[id-1].to) }

func TestServiceTellsAnOutageThatContinuesFromOneThatIsOver(t *testing.T) {
	for name, c := range map[string]struct {
		calls   []call
		failing bool
		wait    engine.Duration
	}{
		"no calls":                      {nil, false, 0},
		"one is in flight":              {[]call{{from: 90, to: 91}, {from: 98}}, false, 2},
		"a recent failure":              {[]call{{from: 90, to: 95, failed: true}, {from: 96, to: 97}}, true, 7},
		"an old failure":                {[]call{{from: 10, to: 15, failed: true}, {from: 96, to: 97}}, false, 87},
		"nothing is served any more":    {[]call{{from: 1, to: 2}, {from: 20}}, true, 80},
		"an abandoned call":             {[]call{{from: 20}, {from: 30, to: 31}, {from: 95, to: 96}}, false, 11},
		"some calls hang, others don't": {[]call{{from: 85}, {from: 95, to: 96}}, true, 11},
	} {
		var slowest engine.Time
		for _, op := range c.calls {
			slowest = max(slowest, cmp.Or(op.to, 100)-op.from)
		}
		history := calls{all: c.calls}
		s := engine.Snapshot{Now: second(100).At, History: history, Past: history}
		if got := s.Service(10*engine.Second, nil); got.Failing != c.failing || got.LongestWait != c.wait*engine.Second ||
			got.Slowest != engine.Duration(second(slowest).At) {
			t.Errorf("%s: got %+v, want failing=%v and a wait of %d s", name, got, c.failing, c.wait)
		}
	}
}
