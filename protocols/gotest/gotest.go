package gotest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"regexp"
	"runtime"
	"strings"
	"time"

	"quorumlab/protocols/gotest/internal/checkout"
)

// A tester has the test binary of a package.
type tester struct {
	Options
	temp, binary string
	env          []string // of each run
	names        []string // of the selected tests
}

// Test builds and runs the tests of a package. That executes the user's code, so nothing but a command may call it. An error means
// that no test could run; one about an option starts with the name of its flag.
func Test(ctx context.Context, o Options) (*Result, error) {
	if err := o.complete(); err != nil {
		return nil, err
	}
	temp, remove, err := makeTemp()
	if err != nil {
		return nil, err
	}
	defer remove()

	t := &tester{Options: o, temp: temp, env: os.Environ()}
	t.Progress("building " + o.Dir + "; the first time, this takes up to a minute")
	if t.binary, err = checkout.Build(ctx, o.Dir, temp); err != nil {
		return nil, err
	}
	if err := t.list(ctx); err != nil {
		return nil, err
	}
	return t.search(ctx)
}

// complete checks the options, and fills in the defaults.
func (o *Options) complete() error {
	if _, err := regexp.Compile(o.Run); err != nil {
		return fmt.Errorf("-run: %w", err)
	}
	switch {
	case o.Seeds < 0:
		return errors.New("-seeds must be at least 1")
	case o.Seed > math.MaxInt64:
		return fmt.Errorf("-seed must be at most %d", math.MaxInt64)
	case o.Parallel < 0:
		return errors.New("-parallel must be at least 1")
	case o.CPULimit != 0 && o.CPULimit < time.Second:
		return errors.New("-cpu-limit must be at least 1s")
	}
	if o.Seed == 0 {
		o.Seed, o.Seeds = 1+rand.Uint64N(999_999), cmp.Or(o.Seeds, DefaultSeeds)
	}
	o.Seeds, o.Parallel, o.CPULimit = cmp.Or(o.Seeds, 1), cmp.Or(o.Parallel, runtime.GOMAXPROCS(0)), cmp.Or(o.CPULimit, DefaultCPULimit)
	if o.Progress == nil {
		o.Progress = func(string) {}
	}
	return nil
}

var testName = regexp.MustCompile(`^Test[\pL\pN_]*$`)

// list asks the binary for its tests.
func (t *tester) list(ctx context.Context) error {
	p, err := t.execute(ctx, t.Seed, "-test.list=^Test")
	if err != nil {
		return err
	}
	a := t.examine(p)
	if !a.coursePassed {
		return fmt.Errorf("the package stops before any test starts:\n%s", strings.TrimSpace(a.output()))
	}
	selects := regexp.MustCompile(t.Run)
	var all []string
	for line := range strings.SplitSeq(a.output(), "\n") {
		if testName.MatchString(line) {
			if all = append(all, line); selects.MatchString(line) {
				t.names = append(t.names, line)
			}
		}
	}
	if len(t.names) == 0 {
		return fmt.Errorf("-run %s matches no test; the tests are %s", t.Run, cmp.Or(strings.Join(all, ", "), "none"))
	}
	return nil
}
