package all

import (
	"errors"
	"flag"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var correct = flag.String("correct", "", "record the released runs that differ in testdata/corrections, with this reason")

// A correction is a released scenario that runs differently today because the released result was wrong. Any other change to a released
// run breaks compatibility: add a parameter whose default is the old behavior instead.
//
// testdata/corrections/PROTOCOL.txt has a line "COMMIT/NAME HASH REASON" for each, with today's hash. Indented lines below it are the
// expectations that relied on the wrong result and fail now. To record a fix:
//
//	go test ./protocols/all -run 'Released/^kafka$' -correct 'the consumer kept fetching from a dead leader'
//
// Corrections that change no hash are in [correctedVerdicts].
type correction struct {
	hash, why string
	unmet     []string
}

func correctionsFile(protocol string) string {
	return filepath.Join("testdata", "corrections", protocol+".txt")
}

// readCorrections returns a protocol's corrections by "COMMIT/NAME".
func readCorrections(t *testing.T, protocol string) map[string]*correction {
	t.Helper()
	text, err := os.ReadFile(correctionsFile(protocol))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		t.Fatal(err)
	}
	all := map[string]*correction{}
	var last *correction
	for line := range strings.Lines(string(text)) {
		line = strings.TrimSuffix(line, "\n")
		if unmet, ok := strings.CutPrefix(line, "\t"); ok && last != nil {
			last.unmet = append(last.unmet, unmet)
			continue
		}
		fields := strings.SplitN(line, " ", 3)
		if len(fields) < 3 || fields[2] == "" {
			t.Fatalf("%s: expected a scenario, a hash and a reason, not %q", correctionsFile(protocol), line)
		}
		last = &correction{hash: fields[1], why: fields[2]}
		all[fields[0]] = last
	}
	return all
}

func writeCorrections(t *testing.T, protocol string, all map[string]*correction) {
	t.Helper()
	var text strings.Builder
	for _, key := range slices.Sorted(maps.Keys(all)) {
		text.WriteString(key + " " + all[key].hash + " " + all[key].why + "\n")
		for _, unmet := range all[key].unmet {
			text.WriteString("\t" + unmet + "\n")
		}
	}
	err := os.Remove(correctionsFile(protocol))
	if len(all) > 0 {
		err = os.WriteFile(correctionsFile(protocol), []byte(text.String()), 0o644)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		t.Fatal(err)
	}
}

// record updates one scenario's entry with its current result.
func record(all map[string]*correction, key, released, now string, unmet []string) {
	switch c := all[key]; {
	case now == released && len(unmet) == 0:
		delete(all, key)
	case c == nil:
		all[key] = &correction{now, *correct, unmet}
	case c.hash != now || !slices.Equal(c.unmet, unmet):
		if !strings.Contains(c.why, *correct) {
			c.why += "; " + *correct
		}
		c.hash, c.unmet = now, unmet
	}
}
