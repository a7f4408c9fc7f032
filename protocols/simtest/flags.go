package simtest

import (
	"errors"
	"flag"
	"regexp"
	"strconv"
	"strings"
	"time"
)

var (
	seedFlag      = positiveFlag("simtest.seed", "try only this `seed`: once in exact mode, otherwise up to 100 times")
	runsFlag      = positiveFlag("simtest.runs", "the `number` of seeds, or of attempts with -simtest.seed")
	timeFlag      = durationFlag("simtest.time", "try new seeds for this `duration` of real time in each test, such as 10m")
	exactFlag     = flag.Bool("simtest.exact", false, "use exact mode, in which a seed repeats exactly for an unchanged test binary")
	keepFlag      = flag.Bool("simtest.keep", false, "save the last run as a recording even if it passes")
	inProcessFlag = flag.Bool("simtest.inprocess", false, "run -simtest.seed in the test's own process, for a debugger")
)

// sweepFlags returns the flags that decided how many seeds a test tried, and in which mode.
func sweepFlags() (words []string) {
	if *runsFlag > 0 {
		words = append(words, "-simtest.runs="+strconv.Itoa(*runsFlag))
	}
	if *timeFlag > 0 {
		words = append(words, "-simtest.time="+timeFlag.String(), "-test.timeout=0")
	}
	if exactFlagGiven() {
		words = append(words, "-simtest.exact="+strconv.FormatBool(*exactFlag))
	}
	return words
}

func exactFlagGiven() (given bool) {
	flag.Visit(func(f *flag.Flag) { given = given || f.Name == "simtest.exact" })
	return given
}

// positiveFlag defines a flag whose value is 0 only if it was not given.
func positiveFlag(name, usage string) *int {
	n := new(int)
	flag.Func(name, usage, func(text string) (err error) {
		if *n, err = strconv.Atoi(text); err != nil || *n < 1 {
			return errors.New("expected a whole number from 1")
		}
		return nil
	})
	return n
}

// durationFlag defines a flag whose value is 0 only if it was not given.
func durationFlag(name, usage string) *time.Duration {
	d := new(time.Duration)
	flag.Func(name, usage, func(text string) (err error) {
		*d, err = time.ParseDuration(text)
		if err != nil || *d <= 0 {
			return errors.New("expected a duration such as 30s or 10m")
		}
		return nil
	})
	return d
}

// userArgs returns the arguments that can change what a test does: -test.short, and all that belong to neither go test nor simtest.
func userArgs(args []string) (kept []string) {
	for len(args) > 0 {
		name, _, hasValue := strings.Cut(strings.TrimLeft(args[0], "-"), "=")
		f := flag.Lookup(name)
		if f == nil || !strings.HasPrefix(args[0], "-") {
			break
		}
		size := min(2, len(args))
		if b, ok := f.Value.(interface{ IsBoolFlag() bool }); hasValue || ok && b.IsBoolFlag() {
			size = 1
		}
		if name == "test.short" || !strings.HasPrefix(name, "test.") && !strings.HasPrefix(name, "simtest.") {
			kept = append(kept, args[:size]...)
		}
		args = args[size:]
	}
	return append(kept, args...)
}

// testFlag returns the value of a flag of go test.
func testFlag(name string) string {
	if f := flag.Lookup("test." + name); f != nil {
		return f.Value.String()
	}
	return ""
}

// runPattern returns the value of -run that selects one test or subtest.
func runPattern(name string) string {
	return "^" + strings.ReplaceAll(regexp.QuoteMeta(name), "/", "$/^") + "$"
}
