package suite

import (
	"flag"
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/internal/recording"
)

var (
	full   = flag.Bool("full", false, "also test 200 seeds, grpc-go, the race detector and exact mode")
	reruns = flag.Int("reruns", 3, "with -full, how often to repeat a seed in exact mode")
)

type example struct {
	pkg              string
	random, scripted string   // tests
	bugs             []string // flags
	failure          string   // a pattern for the verdict on a bug
	names            string   // a pattern for the names of its messages
}

func examples() []example {
	const status = `|\d{3} [A-Za-z ]+`
	return []example{
		{"saga", "TestOrders", "TestScriptedLostResponse", []string{"-bug"}, `charged twice|the customer paid`,
			`POST /(orders/\d+|charge|refund|reserve)|GET /paid` + status},
		{"twophase", "TestAtomicity", "TestScriptedCoordinatorCrash", []string{"-bug"}, `, but \w+ on another host`,
			`(Coordinator\.(Commit|Outcome)|Participant\.(Prepare|Decide))( response)?`},
		{"raftkv", "TestStore", "TestScriptedNewLeader", []string{"-bug=local", "-bug=verify"}, `^stale read|not linearizable`,
			`(AppendEntries|RequestVote|RequestPreVote)( response)?|(GET|PUT) /x` + status},
		{"internal/grpctest", "TestRetries", "", []string{"-bug"}, `charged twice`,
			`Health/Check|OK|AlreadyExists|HTTP/2 (settings|ping|window update|cancel|GOAWAY)( ack)?`},
	}
}

func TestScriptedFaultsFailEachBugAndPassEachFix(t *testing.T) {
	for _, e := range examples() {
		if e.scripted == "" {
			continue
		}
		t.Run(e.pkg, func(t *testing.T) {
			t.Parallel()
			p := build(t, e.pkg)
			e.findBugs(t, p, e.scripted, 10)
			e.checkLabels(t, p.pass(t, e.scripted, runs(3)))
			checkReplay(t, p.pass(t, e.random, runs(3)))
		})
	}
}

func forEachInFull(t *testing.T, test func(*testing.T, example)) {
	if !*full {
		t.Skip("needs -full")
	}
	for _, e := range examples() {
		t.Run(e.pkg, func(t *testing.T) { test(t, e) })
	}
}

func TestRandomFaultsFailEachBugAndPassEachFix(t *testing.T) {
	forEachInFull(t, func(t *testing.T, e example) {
		p := build(t, e.pkg)
		e.findBugs(t, p, e.random, 200)
		p.pass(t, e.random, runs(200))
	})
}

func TestRecordingsAreLabeledAndReplay(t *testing.T) {
	forEachInFull(t, func(t *testing.T, e example) {
		p, failed := build(t, e.pkg), 0
		results := make([]result, 100)
		for i := range results {
			results[i] = p.run(t, e.random, seed(i+1), runs(1), e.bugs[0])
			if checkReplay(t, results[i]); !results[i].passed {
				failed++
			}
		}
		t.Logf("%d of %d seeds fail with %s", failed, len(results), e.bugs[0])
		e.checkLabels(t, results...)
	})
}

func TestExamplesHaveNoDataRace(t *testing.T) {
	forEachInFull(t, func(t *testing.T, e example) { build(t, e.pkg, "-race").pass(t, e.random, runs(10)) })
}

func TestExactModeRepeats(t *testing.T) {
	forEachInFull(t, func(t *testing.T, e example) {
		p := build(t, e.pkg)
		first := p.pass(t, e.random, "-simtest.exact", seed(1))
		e.checkLabels(t, first)
		for i := range *reruns {
			if p.pass(t, e.random, "-simtest.exact", seed(1)).text != first.text {
				t.Fatalf("rerun %d has a different recording", i+1)
			}
		}
	})
}

func (e example) findBugs(t *testing.T, p program, test string, seeds int) {
	for _, bug := range e.bugs {
		r := p.run(t, test, runs(seeds), bug)
		if v := r.Check(); r.passed || !regexp.MustCompile(e.failure).MatchString(v.Title+": "+v.Text) {
			t.Fatalf("%s %s did not fail with %q:\n%s", test, bug, e.failure, r.output)
		}
		t.Logf("%s fails at seed %d", bug, r.Seed)
		checkReplay(t, r)
	}
}

// checkLabels requires the right names on 99% of the messages with data, and none of the examples' headers.
func (e example) checkLabels(t *testing.T, results ...result) {
	names := regexp.MustCompile("^(" + e.names + ")$")
	total, named, others := 0, 0, map[string]int{}
	for _, r := range results {
		for _, header := range []string{"~", "charge-", "refund-", "Go-http-client", "grpc-go", "text/plain"} {
			if strings.Contains(r.text, header) {
				t.Errorf("the recording of seed %d has %q from a header", r.Seed, header)
			}
		}
		for _, m := range r.Messages {
			if m.Role == recording.TCP || m.Role == recording.Reset {
				continue
			}
			if total++; names.MatchString(m.Name) {
				named++
			} else {
				others[m.Name]++
			}
		}
	}
	if t.Logf("%d of %d messages are named; the others: %v", named, total, others); named == 0 || 100*named < 99*total {
		t.Error("expected at least 99%")
	}
}
