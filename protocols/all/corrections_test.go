package all

import (
	"flag"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
)

var correct = flag.String("correct", "", "record the released runs that differ in "+correctedRuns+", with this reason")

// correctedRuns lists the released scenarios that run differently today because the released result was wrong. Each paragraph is one
// correction, oldest first:
//
//	# the consumer kept fetching from a dead leader
//	bef7987/kafka/rebalance 412:9c01d2e7
//		expect duplicates = 1: 0
//
// A scenario has its fingerprint under the last correction that changed it. The indented lines below it are the expectations that
// relied on the wrong result and fail now. To record a fix:
//
//	go test ./protocols/all -run 'Released/^kafka$' -correct 'the consumer kept fetching from a dead leader'
//
// Corrections that change no event and no expectation are in [correctedVerdicts].
const correctedRuns = "testdata/corrections/runs.txt"

type correction struct {
	why  string
	runs map[string]behavior // by "COMMIT/NAME"; zero if a later correction changed the run again
}

// A correctionList is the content of [correctedRuns]. Parallel tests may call latest and record.
type correctionList struct {
	mu  sync.Mutex
	all []correction
}

func readCorrections(t *testing.T) *correctionList {
	t.Helper()
	text, err := os.ReadFile(correctedRuns)
	if err != nil {
		t.Fatal(err)
	}
	list := &correctionList{}
	for paragraph := range strings.SplitSeq(strings.TrimSpace(string(text)), "\n\n") {
		lines := strings.Split(paragraph, "\n")
		why, ok := strings.CutPrefix(lines[0], "# ")
		if !ok || why == "" || len(lines) == 1 {
			t.Fatalf("%s: expected \"# REASON\" and its scenarios, not\n%s", correctedRuns, paragraph)
		}
		c := correction{why, map[string]behavior{}}
		var key string
		var b behavior
		for _, line := range lines[1:] {
			if unmet, ok := strings.CutPrefix(line, "\t"); ok {
				b.unmet = append(b.unmet, unmet)
			} else {
				key, b.fingerprint, _ = strings.Cut(line, " ")
				b.unmet = nil
			}
			c.runs[key] = b
		}
		list.all = append(list.all, c)
	}
	return list
}

func (l *correctionList) write(t *testing.T) {
	t.Helper()
	var paragraphs []string
	for _, c := range l.all {
		lines := []string{"# " + c.why}
		for _, key := range slices.Sorted(maps.Keys(c.runs)) {
			lines = append(lines, strings.TrimSpace(key+" "+c.runs[key].fingerprint))
			for _, unmet := range c.runs[key].unmet {
				lines = append(lines, "\t"+unmet)
			}
		}
		if len(c.runs) > 0 {
			paragraphs = append(paragraphs, strings.Join(lines, "\n")+"\n")
		}
	}
	if err := os.WriteFile(correctedRuns, []byte(strings.Join(paragraphs, "\n")), 0o644); err != nil {
		t.Fatal(err)
	}
}

// keys returns the set of corrected scenarios.
func (l *correctionList) keys() map[string]bool {
	keys := map[string]bool{}
	for _, c := range l.all {
		for key := range c.runs {
			keys[key] = true
		}
	}
	return keys
}

// latest returns a scenario's behavior since its last correction, and that one's reason, which is "" if it has none.
func (l *correctionList) latest(key string) (b behavior, why string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, c := range slices.Backward(l.all) {
		if b, ok := c.runs[key]; ok {
			return b, c.why
		}
	}
	return behavior{}, ""
}

// record lists a scenario under a reason if its behavior has changed, and under none if it is the released one.
func (l *correctionList) record(key, why string, released, now behavior) {
	if listed, _ := l.latest(key); now.equal(listed) && !now.equal(released) {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, c := range l.all {
		if now.equal(released) {
			delete(c.runs, key)
		} else if _, ok := c.runs[key]; ok {
			c.runs[key] = behavior{}
		}
	}
	if now.equal(released) {
		return
	}
	if l.all[len(l.all)-1].why != why {
		l.all = append(l.all, correction{why, map[string]behavior{}})
	}
	l.all[len(l.all)-1].runs[key] = now
}
