package configfile

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
)

// A codec converts a key's values between the real system's syntax and a parameter's.
type codec struct {
	// read returns an unmodeled error for a valid value that the model lacks. Any other error completes "Expected …" and quotes nothing.
	read func(f *engine.Field, name, text string) (value, error)
	// write returns "" if the real system has no such value.
	write func(f *engine.Field, name, setting string) string
}

// A value is a word, or else a number: a count, or a duration in microseconds.
type value struct {
	word   string
	number int64

	nearest string // if the value is only the nearest that the model has, why
	private bool   // the text has more than the model reads, so the report leaves it out
}

// An unmodeled error explains, in a full sentence, why a valid value is not applied.
type unmodeled string

func (u unmodeled) Error() string { return string(u) }

// setting returns a value as a cluster line has it. A number outside the field's range becomes the nearest limit, which is named.
func (v value) setting(f *engine.Field) (text, limit string) {
	if v.word != "" {
		return v.word, ""
	}
	n := v.number
	if f.Min != "" && n < numberOf(f.Min) {
		n, limit = numberOf(f.Min), "minimum"
	}
	if f.Max != "" && n > numberOf(f.Max) {
		n, limit = numberOf(f.Max), "maximum"
	}
	if f.Type == "duration" {
		return engine.Duration(n).String(), limit
	}
	return strconv.FormatInt(n, 10), limit
}

// numberOf reads a count or a duration of a cluster line.
func numberOf(setting string) int64 {
	if d, err := engine.ParseDuration(setting); err == nil {
		return int64(d)
	}
	n, _ := strconv.ParseInt(setting, 10, 64)
	return n
}

// times multiplies without overflow, for a product that is then limited to a parameter's range.
func times(n, unit int64) int64 { return min(n, math.MaxInt64/unit) * unit }

// unitOf returns the unit that the engine declares for a bare number under a key, or 1 for a count.
func unitOf(f *engine.Field, name string) int64 { return numberOf("1" + f.UnitOf(name)) }

// integer is a whole number in the real system's range, without a unit.
func integer(least, most int64) codec {
	return codec{
		read: func(f *engine.Field, name, text string) (value, error) {
			n, err := strconv.ParseInt(text, 10, 64)
			if err == nil && n >= least && n <= most {
				return value{number: times(n, unitOf(f, name))}, nil
			}
			what := "a whole number" + map[string]string{"ms": " of milliseconds", "s": " of seconds"}[f.UnitOf(name)]
			if most >= math.MaxInt32 && n <= most {
				return value{}, fmt.Errorf("%s, at least %d", what, least)
			}
			return value{}, fmt.Errorf("%s from %d to %d", what, least, most)
		},
		write: func(f *engine.Field, name, setting string) string {
			return strconv.FormatInt(numberOf(setting)/unitOf(f, name), 10)
		},
	}
}

// nonzero is for a key whose 0 means something other than the parameter's.
func nonzero(c codec, why unmodeled) codec {
	return codec{
		read: func(f *engine.Field, name, text string) (value, error) {
			v, err := c.read(f, name, text)
			if err == nil && v.number <= 0 {
				return value{}, why
			}
			return v, err
		},
		write: func(f *engine.Field, name, setting string) string {
			if numberOf(setting) == 0 {
				return ""
			}
			return c.write(f, name, setting)
		},
	}
}

// words maps the real system's words, in any case, to the parameter's. pairs has THEIRS=OURS, separated by commas; the first pair for
// each of ours is the one that is written.
func words(expected, pairs string) codec {
	return codec{
		read: func(_ *engine.Field, _, text string) (value, error) {
			for pair := range strings.SplitSeq(pairs, ",") {
				if theirs, ours, _ := strings.Cut(pair, "="); strings.EqualFold(theirs, text) {
					return value{word: ours}, nil
				}
			}
			return value{}, errors.New(expected)
		},
		write: func(_ *engine.Field, _, setting string) string {
			for pair := range strings.SplitSeq(pairs, ",") {
				if theirs, ours, _ := strings.Cut(pair, "="); ours == setting {
					return theirs
				}
			}
			return ""
		},
	}
}

var boolean = words("true or false", "true=true,false=false")
