// Command bench runs the benchmarks and prints each result beside its goal. It exits with 1 if a ratio or a count has
// regressed from its recorded baseline, if a required goal is missed, or if a result could not be measured.
// web/docs/contributors/benchmarks.md has the rules.
//
// Run it from the root of the repository, after `make build`.
//
// Most results are ratios to the calibration program:
//
//   - A module's result is the CPU time of the Chromium tab that runs it, with the site's requests and collector
//     settings. Every 150 ms it takes turns with the calibration program, which is built without the direct-branch
//     pass. One run of that takes about 30 ms.
//   - Other results are taken between two longer, native runs of the calibration program, of about 2.2 s each.
//
// The speedup from a second worker needs two idle cores, so it has no baseline.
package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
)

// A benchmark is a group of results that are measured, measured again and recorded together.
type benchmark struct {
	name    string
	measure func() ([]result, error)
}

type options struct {
	browser, pages, relay, scaling, storage, record bool
	against, only, data                             string
}

func main() {
	var o options
	flag.BoolVar(&o.browser, "browser", true, "include the browser benchmarks")
	flag.BoolVar(&o.pages, "pages", false, "benchmark only page loads and playback in a browser")
	flag.BoolVar(&o.relay, "relay", false, "benchmark only the room server, against a bare hub")
	flag.BoolVar(&o.scaling, "scaling", false, "benchmark only each engine's CPU time at 10x the duration and 10x the load")
	flag.BoolVar(&o.storage, "storage", false, "benchmark only how classes are stored; needs -against and Linux")
	flag.StringVar(&o.data, "data", "", "with -storage, keep the large datasets in this `directory` for the next run")
	flag.BoolVar(&o.record, "record", false, "store the measured ratios and counts as baselines in "+baselinesFile)
	flag.StringVar(&o.against, "against", "",
		"compare the modules and pages (with -pages or -storage, only that) against the built checkout in this `directory`")
	flag.StringVar(&o.only, "only", "", "run only the benchmarks whose names match this `regexp`")
	serve := flag.String("serve", "", "run as the server under test: a room server with its logs in this directory, or a bare hub for -")
	flag.Parse()
	var err error
	switch {
	case flag.NArg() > 0:
		err = fmt.Errorf("unexpected argument %q; -help lists the flags", flag.Arg(0))
	case *serve != "":
		err = serveForLoad(*serve)
	default:
		err = run(o)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

func (o options) check() error {
	switch {
	case o.pages && o.relay || o.pages && o.scaling || o.relay && o.scaling:
		return errors.New("choose one of -pages, -relay and -scaling")
	case o.storage && (o.against == "" || o.pages):
		return errors.New("-storage compares two builds' servers: use it with -against, and without -pages")
	case o.data != "" && !o.storage:
		return errors.New("-data applies only to -storage")
	case o.against != "" && (o.relay || o.scaling || !o.browser && !o.storage):
		return errors.New("-against compares builds in a browser: use it alone, or with -pages or -storage")
	case o.against != "" && o.record:
		return errors.New("-against has no baselines to record")
	}
	return nil
}

func run(o options) error {
	if err := o.check(); err != nil {
		return err
	}
	recorded, err := loadBaselines(baselinesFile)
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "quorumlab-bench-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	tests, browser := &goTests{dir: dir}, &browser{dir: dir}
	defer browser.close()

	var all []benchmark
	release := targetRelease
	switch {
	case o.storage:
		all, release = storageBenchmarks(o.against, dir, cmp.Or(o.data, dir)), storageRelease
	case o.against != "" && o.pages:
		all = pageComparisons(tests, o.against)
	case o.against != "":
		all, err = moduleComparisons(browser, o.against)
		all = append(all, pageComparisons(tests, o.against)...)
	case o.relay:
		all, err = relayBenchmarks(dir)
	case o.scaling:
		all, err = scalingBenchmarks(tests)
	case o.pages:
		all = pageBenchmarks(tests)
	case o.browser:
		all, err = moduleBenchmarks(browser)
		all = slices.Concat(engineBenchmarks(tests), all, playerBenchmarks(tests))
	default:
		all = engineBenchmarks(tests)
	}
	if err != nil {
		return err
	}
	if all, err = selected(all, o.only); err != nil {
		return err
	}
	rows, err := evaluate(all, recorded, o.record, os.Stderr)
	printReport(os.Stdout, rows)
	if o.against != "" {
		fmt.Printf("\nThe goals for ratios to the other build apply if it is release %s.\n", release)
	}
	if o.record {
		err = errors.Join(err, recorded.save(baselinesFile))
	}
	return err
}

// selected returns the benchmarks whose names match a pattern. It is an error if there are none.
func selected(all []benchmark, pattern string) ([]benchmark, error) {
	only, err := regexp.Compile(pattern)
	if err != nil {
		return nil, fmt.Errorf("-only: %w", err)
	}
	var names []string
	var matching []benchmark
	for _, b := range all {
		if names = append(names, b.name); only.MatchString(b.name) {
			matching = append(matching, b)
		}
	}
	if len(matching) == 0 {
		return nil, fmt.Errorf("-only %q matches none of %q", pattern, names)
	}
	return matching, nil
}
