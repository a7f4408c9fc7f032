package recorded

import (
	"os"
	"regexp"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest/fingerprint"
	"quorumlab/protocols/internal/recording"
)

var comment = regexp.MustCompile(` # .*`)

// Each file is a failure as that release saved it. The fingerprint is that of its run in that release.
func TestEachReleasesRecordingOpensWhole(t *testing.T) {
	for _, want := range []struct {
		file, events string
		verdict      engine.Verdict
	}{
		{"testdata/released-e46bd3e.txt", "47:7951f338", engine.Broken},
		{"testdata/released-f248c87.txt", "25:957f3e81", engine.Broken},
	} {
		t.Run(want.file, func(t *testing.T) {
			data, err := os.ReadFile(want.file)
			if err != nil {
				t.Fatal(err)
			}
			text := string(data)
			parsed, err := recording.Parse(text)
			if err != nil {
				t.Fatal(err)
			}
			printed := parsed.String() // the fingerprint leaves out logs and fields
			if comment.ReplaceAllString(printed, "") != comment.ReplaceAllString(text, "") {
				t.Errorf("it was read as:\n%s", printed)
			}
			result := play(t, text)
			if got := fingerprint.Of(result); got != want.events {
				t.Errorf("got the events %s, want %s", got, want.events)
			}
			if got := result.Main().Recording().Head().Protocol().Recorded.Verdict; got != want.verdict {
				t.Errorf("got the verdict %v, want %v", got, want.verdict)
			}
		})
	}
}
