package program

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"quorumlab/protocols/gotest"
)

// gotestFlags are our flags, and those of go test that students type from habit. Package gotest has the defaults and limits.
type gotestFlags struct {
	gotest.Options
	gradescopeFlags
	verbose     bool
	out, format string
	race        bool
	timeout     string
}

func (f *gotestFlags) define(flags *flag.FlagSet) {
	flags.StringVar(&f.Run, "run", "", "")
	flags.Func("seed", "", positive(&f.Seed))
	flags.Func("seeds", "", positive(&f.Seeds))
	flags.Func("count", "", positive(&f.Seeds))
	flags.BoolVar(&f.All, "all", false, "")
	flags.BoolVar(&f.NoChecks, "no-checks", false, "")
	flags.Func("cpu-limit", "", f.setCPULimit)
	flags.Func("parallel", "", positive(&f.Parallel))
	flags.BoolVar(&f.verbose, "v", false, "")
	flags.StringVar(&f.format, "format", "text", "text|json")
	flags.StringVar(&f.out, "out", "", "DIR")
	f.gradescopeFlags.define(flags)
	flags.BoolVar(&f.race, "race", false, "")
	flags.Bool("failfast", false, "")
	flags.StringVar(&f.timeout, "timeout", "", "")
}

func (f *gotestFlags) setCPULimit(text string) (err error) {
	if f.CPULimit, err = time.ParseDuration(text); err != nil || f.CPULimit < time.Second {
		return errors.New("expected a duration of at least 1s, such as 90s or 5m")
	}
	return nil
}

// complete checks the flags, and adds what they and the arguments imply.
func (f *gotestFlags) complete(args []string) (err error) {
	switch {
	case f.race:
		return errors.New("-race can't work in virtual time, where goroutines are not preempted; leave it out here, and run `go test -race` too")
	case f.format != "text" && f.format != "json":
		return fmt.Errorf("-format %q: expected text or json", f.format)
	}
	if err := f.gradescopeFlags.check(); err != nil {
		return err
	}
	if f.gradescope != "" {
		f.All, f.Seed = true, cmp.Or(f.Seed, 1)
	}
	f.Dir, err = packageFolder(args)
	return err
}

// packageFolder returns the one folder that the arguments name. A Go file stands for its folder.
func packageFolder(args []string) (string, error) {
	dir := "."
	for i, arg := range args {
		named := arg
		if strings.HasSuffix(arg, ".go") && exists(arg) && !isFolder(arg) {
			named = filepath.Dir(arg)
		}
		switch {
		case strings.ContainsAny(leadingDashes(arg), typographicDashes):
			return "", fmt.Errorf("%q starts with a typographic dash; type -%s", arg, strings.TrimPrefix(arg, leadingDashes(arg)))
		case strings.HasSuffix(arg, "..."):
			return "", fmt.Errorf("%s: only one package runs at a time; name its folder, such as . or src/raft", arg)
		case i > 0 && !exists(arg):
			return "", fmt.Errorf("unexpected argument %q; to select tests, use -run %[1]s", arg)
		case i > 0 && filepath.Clean(named) != filepath.Clean(dir):
			return "", fmt.Errorf("only one package runs at a time; run this command once for %s, and once for %s", dir, named)
		}
		dir = named
	}
	return dir, nil
}
