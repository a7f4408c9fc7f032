package pages

import (
	"strconv"

	"github.com/a-h/templ"

	"quorumlab/server/lesson"
)

// unitOf returns the unit of an experiment's measure: "share" (millionths), "time" (microseconds) or "number".
func unitOf(e *lesson.Experiment) string {
	switch m := &e.Told.Measures[0]; {
	case m.Timed():
		return "time"
	case m.Number():
		return "number"
	}
	return "share"
}

// runsLabel returns the word for an experiment's runs.
func (m Lesson) runsLabel(e *lesson.Experiment) string {
	if e.Runs.Source != "" {
		return e.Runs.Source
	}
	return m.said().Runs
}

// publishedAttribute passes the published result for the value with index x to the script.
func publishedAttribute(e *lesson.Experiment, x int) templ.Attributes {
	if is, ok := e.Told.Published(x, 0); ok {
		return templ.Attributes{"data-published": strconv.FormatInt(is, 10)}
	}
	return nil
}

// published formats that result for readers.
func published(e *lesson.Experiment, x int) string {
	if is, ok := e.Told.Published(x, 0); ok {
		return e.Told.Measures[0].Amount(is)
	}
	return "–"
}
