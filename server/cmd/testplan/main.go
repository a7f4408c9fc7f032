// Command testplan runs the tests in two halves: make test runs a core and whatever the changed files select, and make test-all
// runs the rest. The selection is the table in table.go, and web/docs/contributors/testing.md is the manual.
//
// The table has suites, which are named sets of slow tests, and rules, which map paths to suites. A test that no suite lists
// always runs. Each file that differs from the base revision selects its own package's tests, and the suites of the first rule
// that matches its path. A path without a rule selects everything. A rule can also narrow a suite to the subtests about some
// protocols or lessons.
//
// For example, a change to protocols/models/kafka/params.go selects that package's tests, and narrows the suites "engines",
// "lessons" and a few others to the engines that use the file, and to the lessons with their figures. The flag -n prints the plan.
//
// The selection becomes a -run pattern for each package. The other half gives the same pattern to -skip, so the two halves together
// cover every test. The exception is the table's sweeps, of which the second half runs only samples. The flag -sweeps runs those.
//
// It imports only the standard library, so that it compiles quickly in a fresh clone.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"time"
)

type options struct {
	root         string // of the repository
	goCommand    string
	since        string
	rest, sweeps bool
	dryRun       bool

	before, beside, after string // make targets, separated by spaces
}

// errFailed means that the tests ran, and that the verdict has said what failed.
var errFailed = errors.New("failed")

func main() {
	o := options{root: "."}
	flag.StringVar(&o.since, "since", "", "select tests by what changed since this `revision` (default: the upstream branch)")
	flag.BoolVar(&o.rest, "rest", false, "run the tests that a run without this flag leaves out")
	flag.BoolVar(&o.sweeps, "sweeps", false, "run the sweeps, of which -rest runs only samples")
	flag.BoolVar(&o.dryRun, "n", false, "print the plan, its commands and the suites that it leaves out, without running anything")
	flag.StringVar(&o.before, "before", "", "make `targets` that must succeed before any test runs")
	flag.StringVar(&o.beside, "beside", "", "make `targets` to start once all tests have started, as cores become free")
	flag.StringVar(&o.after, "after", "", "make `targets` to run one at a time after the tests, even if those fail")
	flag.StringVar(&o.goCommand, "go", "go", "the go `command`")
	flag.Parse()
	if flag.NArg() > 0 {
		fmt.Fprintf(os.Stderr, "testplan: unexpected argument %q\n", flag.Arg(0))
		flag.Usage()
		os.Exit(2)
	}
	if err := run(o, projectTable(), os.Stdout); err != nil {
		if !errors.Is(err, errFailed) {
			fmt.Fprintln(os.Stderr, "testplan:", err)
		}
		os.Exit(1)
	}
}

// run plans one half of the tests, or the sweeps, and runs that.
func run(o options, t table, out io.Writer) error {
	start := time.Now()
	repo, err := loadRepository(o.root, o.goCommand)
	if err != nil {
		return err
	}
	if err := t.validate(repo); err != nil {
		return fmt.Errorf("the table in server/cmd/testplan/table.go is out of date:\n%w", err)
	}
	changed, err := findChanges(o.root, o.since)
	if err != nil {
		return err
	}
	p := newPlan(t, repo, changed.paths)
	setup, jobs := p.schedule(o.goCommand, o.rest)
	if o.sweeps {
		setup, jobs = nil, p.scheduleSweeps(o.goCommand)
	}
	jobs = append(jobs, makeJobs(o.beside)...)
	setup, after := append(makeJobs(o.before, p.vetVariable(o.rest)), setup...), makeJobs(o.after)

	fmt.Fprintln(out, changed.summary)
	switch {
	case o.sweeps:
		fmt.Fprintln(out, "Running the sweeps.")
	case o.rest:
		fmt.Fprintln(out, "Running the tests that `make test` leaves out, with samples of the sweeps. `make test-sweeps` runs those whole.")
	default:
		p.printSelected(out)
	}
	firstHalf := !o.rest && !o.sweeps
	if o.dryRun {
		printCommands(out, slices.Concat(setup, jobs, after))
		if firstHalf {
			p.printLeftOut(out)
		}
		return nil
	}

	results := runJobs(o.root, setup, 1, out)
	if !newVerdict(repo.module, results).failed() {
		results = append(results, runJobs(o.root, jobs, runtime.GOMAXPROCS(0), out)...)
		results = append(results, runJobs(o.root, after, 1, out)...)
	}
	v := newVerdict(repo.module, results)
	v.print(out, time.Since(start))
	if v.failed() {
		return errFailed
	}
	if firstHalf {
		fmt.Fprintln(out, "`make test-all` runs the remaining tests, and `make test-plan` lists them.")
	}
	return nil
}
