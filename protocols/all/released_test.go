package all

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"quorumlab/protocols/scenario/scenariotest"
)

// A pinned is a scenario as it was in a release.
type pinned struct {
	name, text  string
	fingerprint string // of its run in that release
}

// readReleases reads each testdata/released-COMMIT.txtar, whose files are named "NAME FINGERPRINT", and returns the scenarios by commit.
// With -rewrite, it adds the fingerprints that a new release lacks. It never changes one.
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
		added := false
		for i, f := range archive.Files {
			name, events, ok := strings.Cut(f.Name, " ")
			if !ok && scenariotest.Rewrite() {
				events, added = replayOf(string(f.Data)).fingerprint, true
				archive.Files[i].Name += " " + events
			}
			releases[commit] = append(releases[commit], pinned{name, string(f.Data), events})
		}
		if added {
			if err := os.WriteFile(file, txtar.Format(archive), 0o644); err != nil {
				t.Fatal(err)
			}
		}
	}
	return releases
}

var clusterLine = regexp.MustCompile(`(?m)^(?:cluster )?(\S+)`) // a system's first line has no "cluster"

// The subtests are named PROTOCOL/COMMIT/NAME, so -run 'Released/^raft$' replays every raft scenario, including those of lessons.
func TestEveryReleasedScenarioIsStillTheRunThatItWas(t *testing.T) {
	corrections := readCorrections(t)
	unknown := corrections.keys()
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
			delete(unknown, commit+"/"+s.name)
		}
	}
	for key := range unknown {
		t.Errorf("%s is corrected, but no release has it", key)
	}
	if *correct != "" {
		t.Cleanup(func() { corrections.write(t) })
	}
	for _, protocol := range slices.Sorted(maps.Keys(byProtocol)) {
		t.Run(protocol, func(t *testing.T) {
			t.Parallel()
			scenarios := byProtocol[protocol]
			for _, key := range slices.Sorted(maps.Keys(scenarios)) {
				t.Run(key, func(t *testing.T) { checkReleased(t, key, scenarios[key], corrections) })
			}
		})
	}
}

// checkReleased compares a run with the released one, or with its latest correction.
func checkReleased(t *testing.T, key string, s pinned, corrections *correctionList) {
	now, released := replayOf(s.text).behavior, behavior{fingerprint: s.fingerprint}
	if *correct != "" {
		corrections.record(key, *correct, released, now)
	}
	want, why := corrections.latest(key)
	if why == "" {
		want = released
	}
	switch {
	case why != "" && now.equal(released):
		t.Errorf("the run is the released one again: remove it from the correction %q", why)
	case !slices.Equal(now.unmet, want.unmet):
		t.Errorf("failed expectations: got %q, expected %q", now.unmet, want.unmet)
	case now.fingerprint != want.fingerprint && why != "":
		t.Errorf("got the events %s, expected %s since this was corrected: %s", now.fingerprint, want.fingerprint, why)
	case now.fingerprint != want.fingerprint:
		t.Errorf("got the events %s, expected %s: a released run has changed. If the old result was wrong, record why with -correct",
			now.fingerprint, want.fingerprint)
	}
}
