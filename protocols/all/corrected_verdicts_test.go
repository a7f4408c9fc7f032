package all

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// A verdict, a grade or a picture is no event, so no replay notices when one is corrected. Such corrections are listed
// by hand in this folder, in COMMIT.txt for the last release that had the wrong result. A blank line separates entries,
// and a line that starts with a tab continues the one above it:
//
//	What: Atlas's Time to alert
//	Now: Counts from the first instance that still fails
//	Why: Breaking a second instance restarted it
const correctedVerdicts = "testdata/corrections/verdicts"

var verdictEntry = regexp.MustCompile(`^What: \S.*\nNow: \S.*\nWhy: \S.*$`)

func TestEveryCorrectedVerdictHasAReleaseAndAReason(t *testing.T) {
	files, err := os.ReadDir(correctedVerdicts)
	if err != nil || len(files) == 0 {
		t.Fatalf("expected lists in %s, got %v, %v", correctedVerdicts, files, err)
	}
	releases := readReleases(t)
	for _, file := range files {
		path := filepath.Join(correctedVerdicts, file.Name())
		commit := strings.TrimSuffix(file.Name(), ".txt")
		if releases[commit] == nil {
			t.Errorf("%s: %s is not a release; name the file after the last release with the wrong result", path, commit)
		}
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		unwrapped := strings.ReplaceAll(strings.TrimSpace(string(text)), "\n\t", " ")
		for entry := range strings.SplitSeq(unwrapped, "\n\n") {
			if !verdictEntry.MatchString(entry) {
				t.Errorf("%s: expected the lines What:, Now: and Why:, each with a text, not\n%s", path, entry)
			}
		}
	}
}
