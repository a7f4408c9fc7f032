package exercise

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Open returns the built-in exercise with a name if spec is "", and otherwise what [ParseSpec] returns, under that name.
func Open(name, spec string) (*Exercise, error) {
	if spec == "" {
		if e := Find(name); e != nil {
			return e, nil
		}
		return nil, say.Errorf("there is no exercise %s", engine.Quote(name))
	}
	e, err := ParseSpec(spec)
	if err != nil {
		return nil, say.Errorf("the exercise %s is invalid: %s", engine.Quote(name), strings.TrimPrefix(err.Error(), "scenario: "))
	}
	e.Name = name
	return e, nil
}

// ParseSpec returns a variant of a built-in exercise. The spec's first line names that exercise. Each other line scales the load, gives a
// target another bound, or drops it:
//
//	base checkout
//	load 200%
//	budget 600
//	p99 100ms
//	recovery off
//
// The prose is still the built-in exercise's. The error is a *scenario.Error.
func ParseSpec(spec string) (*Exercise, error) {
	var e *Exercise
	var seen []string
	for i, line := range strings.Split(strings.TrimSuffix(spec, "\n"), "\n") {
		key, value, _ := strings.Cut(line, " ")
		var err error
		switch {
		case slices.Contains(seen, key):
			err = say.Errorf("it is set twice")
		case i == 0 && key != "base":
			err = say.Errorf("expected base first")
		case i == 0:
			e, err = findBase(value)
		case key == "load":
			err = e.setLoad(value)
		default:
			t := slices.IndexFunc(e.Targets, func(t *Target) bool { return t.Name == key })
			if t < 0 {
				return nil, errorAt(i+1, "%v", engine.Unknown("target", key, e.targetNames()))
			}
			err = e.setTarget(t, value)
		}
		if seen = append(seen, key); err != nil {
			return nil, errorAt(i+1, "%s: %v", key, err)
		}
	}
	return e, nil
}

func findBase(name string) (*Exercise, error) {
	var names []string
	for _, e := range All() {
		if names = append(names, e.Name); e.Name == name {
			return e, nil
		}
	}
	return nil, engine.Unknown("exercise", name, names)
}

func (e *Exercise) targetNames() (names []string) {
	for _, t := range e.Targets {
		names = append(names, t.Name)
	}
	return names
}

// loadPercentMax keeps a sound design's runs below eventLimit. A load below 100% could leave a fault without a request to hit.
const loadPercentMax = 300

func (e *Exercise) setLoad(value string) error {
	digits, isPercent := strings.CutSuffix(value, "%")
	percent, err := strconv.Atoi(digits)
	if !isPercent || err != nil || percent < 100 || percent > loadPercentMax {
		return say.Errorf("expected 100%% to %d%%, not %s", loadPercentMax, engine.Quote(value))
	}
	e.loadPercent = percent
	for i, line := range e.load {
		if before, load, ok := strings.Cut(line, " visit "); ok {
			e.load[i] = before + " visit " + e.scaled(load)
		}
	}
	return nil
}

// scaled applies the spec's load to the words after `visit`. A burst of a fixed count keeps its rate, because faults are timed to hit it.
func (e *Exercise) scaled(load string) string {
	before, rest, random := strings.Cut(load, "every=exp(")
	if e.loadPercent == 0 || !random || strings.Contains(load, " count=") || strings.HasPrefix(load, e.unscaled+" ") {
		return load
	}
	text, after, _ := strings.Cut(rest, ")")
	mean, _ := engine.ParseDuration(text) // the exercise's own
	micros := mean / engine.Microsecond * 100 / engine.Duration(e.loadPercent)
	return before + "every=exp(" + (micros * engine.Microsecond).String() + ")" + after
}

// setTarget gives target i another amount, or drops it for "off".
func (e *Exercise) setTarget(i int, amount string) error {
	t := e.Targets[i]
	comparison, old, _ := strings.Cut(t.Bound, " ")
	switch {
	case amount == "off" && t.goal != "cost":
		e.Targets = slices.Delete(e.Targets, i, i+1)
		return nil
	case t.safety && amount != old:
		return say.Errorf("this target checks correctness, so it is either %s or off", old)
	case !sameUnit(amount, old):
		return say.Errorf("expected a value such as %s, not %s", old, engine.Quote(amount))
	}
	t.Bound = comparison + " " + amount
	for _, start := range []string{"At most ", "At least "} {
		if rest, ok := strings.CutPrefix(t.Title, start+old+" "); ok {
			t.Title = start + amount + " " + rest
		}
	}
	return nil
}

// sameUnit reports whether an amount is valid, and is a percentage, a duration or a count as the example is.
func sameUnit(amount, example string) bool {
	var err error
	switch unit := example[len(example)-1]; {
	case amount == "" || amount[0] < '0' || amount[0] > '9':
		return false
	case unit == '%':
		share, err := engine.ParsePerMillion(amount)
		return err == nil && share <= 1_000_000
	case unit == 's':
		_, err = engine.ParseDuration(amount)
	default:
		_, err = strconv.ParseInt(amount, 10, 32)
	}
	return err == nil
}

// withoutDroppedTargets removes the checks of the targets that a spec has dropped, and the trials that have no other.
func (e *Exercise) withoutDroppedTargets(trials []trial) (left []trial) {
	for _, t := range trials {
		t.checks = slices.DeleteFunc(slices.Clone(t.checks), func(c check) bool { return !slices.Contains(e.Targets, c.target) })
		if len(t.checks) > 0 {
			left = append(left, t)
		}
	}
	return left
}
