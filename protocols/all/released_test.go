package all

import (
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"quorumlab/protocols/scenario"
)

// A pinned is a scenario as it was in a release.
type pinned struct {
	name, text string
	hash       string // of its run in that release
}

// readReleases reads each testdata/released-COMMIT.txtar, whose files are named "NAME HASH", and returns the scenarios by commit.
func readReleases(t *testing.T) map[string][]pinned {
	t.Helper()
	files, err := filepath.Glob("testdata/released-*.txtar")
	if err != nil || len(files) == 0 {
		t.Fatalf("expected releases in testdata, got %v, %v", files, err)
	}
	releases := map[string][]pinned{}
	for _, file := range files {
		archive, err := txtar.ParseFile(file)
		if err != nil {
			t.Fatal(err)
		}
		commit := strings.TrimSuffix(strings.TrimPrefix(filepath.Base(file), "released-"), ".txtar")
		for _, f := range archive.Files {
			name, hash, _ := strings.Cut(f.Name, " ")
			releases[commit] = append(releases[commit], pinned{name, string(f.Data), hash})
		}
	}
	return releases
}

var (
	clusterLine = regexp.MustCompile(`(?m)^(?:cluster )?(\S+)`) // a system's first line has no "cluster"
	commentLine = regexp.MustCompile(`(?m)^#.*\n`)
)

// A replayed is the result of a scenario today.
type replayed struct {
	hash  string
	unmet []string // its failed expectations
}

// replays holds results by scenario text without comments. Most scenarios are in several releases, and run only once.
type replays map[string]replayed

func (r replays) of(t *testing.T, text string) replayed {
	t.Helper()
	if _, err := scenario.Parse(text, Protocol); err != nil {
		return replayed{"refused", []string{err.Error()}}
	}
	key := commentLine.ReplaceAllString(text, "")
	if _, ok := r[key]; !ok {
		hash, unmet := runHash(t, text)
		r[key] = replayed{hash, unmet}
	}
	return r[key]
}

// The subtests are named PROTOCOL/COMMIT/NAME, so -run 'Released/^raft$' replays every raft scenario, including those of lessons.
func TestEveryReleasedScenarioIsStillTheRunThatItWas(t *testing.T) {
	byProtocol := map[string]map[string]pinned{}
	for commit, scenarios := range readReleases(t) {
		for _, s := range scenarios {
			cluster := clusterLine.FindStringSubmatch(commentLine.ReplaceAllString(s.text, ""))
			if cluster == nil {
				t.Fatalf("%s/%s has no cluster line", commit, s.name)
			}
			if byProtocol[cluster[1]] == nil {
				byProtocol[cluster[1]] = map[string]pinned{}
			}
			byProtocol[cluster[1]][commit+"/"+s.name] = s
		}
	}
	for _, protocol := range slices.Sorted(maps.Keys(byProtocol)) {
		t.Run(protocol, func(t *testing.T) {
			t.Parallel()
			scenarios := byProtocol[protocol]
			corrections := readCorrections(t, protocol)
			for key := range corrections {
				if _, ok := scenarios[key]; !ok {
					t.Errorf("%s is corrected, but no release has it", key)
				}
			}
			results := replays{}
			for _, key := range slices.Sorted(maps.Keys(scenarios)) {
				t.Run(key, func(t *testing.T) { replay(t, key, scenarios[key], results, corrections) })
			}
			if *correct != "" {
				writeCorrections(t, protocol, corrections)
			}
		})
	}
}

// replay checks a run against its released hash, or against its correction.
func replay(t *testing.T, key string, s pinned, results replays, corrections map[string]*correction) {
	result := results.of(t, s.text)
	now, unmet := result.hash, result.unmet
	if *correct != "" {
		record(corrections, key, s.hash, now, unmet)
	}
	c, corrected := corrections[key]
	if !corrected {
		c = &correction{}
	}
	if !slices.Equal(unmet, c.unmet) {
		t.Errorf("failed expectations: got %q, expected %q", unmet, c.unmet)
	}
	switch {
	case corrected && now == s.hash && len(unmet) == 0:
		t.Errorf("the run has its released hash again: remove the correction %q", c.why)
	case corrected && now != c.hash:
		t.Errorf("got the hash %s, expected %s since this was corrected: %s", now, c.hash, c.why)
	case !corrected && now != s.hash:
		t.Errorf("got the hash %s, expected %s: a released run has changed. If the old result was wrong, record why with -correct", now, s.hash)
	}
}

// runOf runs a scenario.
func runOf(t testing.TB, text string) *scenario.Result {
	t.Helper()
	s, err := scenario.Parse(text, Protocol)
	if err != nil {
		t.Fatal(err)
	}
	res, err := scenario.Run(s)
	if err != nil {
		t.Fatal(err)
	}
	return res
}

// runHash runs a scenario, and returns its hash and its failed expectations.
func runHash(t *testing.T, text string) (hash string, unmet []string) {
	t.Helper()
	s, err := scenario.Parse(text, Protocol)
	var res *scenario.Result
	if err == nil {
		res, err = scenario.Run(s)
	}
	if err != nil {
		return "refused", []string{err.Error()}
	}
	for _, b := range res.Branches {
		failures := b.Failures() // the failed outcomes, then an unexpected ending
		for _, o := range b.Outcomes() {
			if !o.OK { // record the raw result, which does not depend on how an engine words its goals
				unmet, failures = append(unmet, o.Text+": "+o.Got), failures[1:]
			}
		}
		for _, e := range failures {
			unmet = append(unmet, e.Text)
		}
	}
	return fmt.Sprintf("%016x", res.Hash()), unmet
}
