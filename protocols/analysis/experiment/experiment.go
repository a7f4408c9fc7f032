package experiment

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

// Limits on an experiment.
const (
	valuesMax = 200
	trialsMax = 10_000_000
)

// trialsUsual is the default number of trials per value.
const trialsUsual = 1000

// An Experiment is a scenario with variables, to be run many times. It is not safe for concurrent use.
type Experiment struct {
	Name     string
	Trials   uint64   // per value
	Varied   string   // name of the axis variable
	Values   []string // values on the axis
	Measures []Measure
	Curves   []Curve
	Within   *Tolerance // nil if there is no within line

	source []line
	setups []setup // one per value
}

// A Measure is a goal that is evaluated in each trial.
type Measure struct {
	Name string
	Text string // the goal, before variables are substituted

	line   int
	column int             // offset of the goal in its line
	number bool            // false for a yes-or-no measure
	expect scenario.Expect // parsed with the first value
}

// Number reports whether the measure is a number or a duration, rather than a percentage of the trials.
func (m *Measure) Number() bool { return m.number }

// Timed reports whether the measure is a duration, in microseconds.
func (m *Measure) Timed() bool { return m.number && m.expect.Goal.Timed }

// Amount formats a value of the measure in its unit.
func (m *Measure) Amount(v int64) string {
	if m.number {
		return m.expect.Goal.Amount(v)
	}
	return engine.PerMillion(v).String()
}

// A Curve holds published results for a measure.
type Curve struct {
	Source  string
	Fitted  string // what was tuned to match them; "" if nothing
	Measure int
	Points  []Published
}

// Published is one point of a curve, in the unit of an [Estimate]. Its Value need not be on the axis.
type Published struct {
	Value string
	Is    int64
}

// A Tolerance is the allowed deviation from published results, in parts per million.
type Tolerance struct {
	Usual  engine.PerMillion
	At     map[string]engine.PerMillion // overrides by axis value
	Trials uint64                       // the sample size that the tolerance assumes
}

// Published returns the published result for a measure at axis index x.
func (e *Experiment) Published(x, measure int) (is int64, known bool) {
	for _, c := range e.Curves {
		for _, p := range c.Points {
			if c.Measure == measure && p.Value == e.Values[x] {
				return p.Is, true
			}
		}
	}
	return 0, false
}
