package recorded

import (
	"fmt"
	"os"
	"regexp"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
)

var comment = regexp.MustCompile(` # .*`)

// Each file is a failure as that release saved it. The hash is what its `quorumlab run FILE --hash` printed.
func TestEachReleasesRecordingOpensWhole(t *testing.T) {
	for _, want := range []struct {
		file, hash string
		verdict    engine.Verdict
	}{
		{"testdata/released-e46bd3e.txt", "f7c3e755700459f0", engine.Broken},
		{"testdata/released-f248c87.txt", "df61d6c5d9e3175f", engine.Broken},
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
			printed := parsed.String() // the hash leaves out logs and fields
			if comment.ReplaceAllString(printed, "") != comment.ReplaceAllString(text, "") {
				t.Errorf("it was read as:\n%s", printed)
			}
			result := play(t, text)
			if got := fmt.Sprintf("%016x", result.Hash()); got != want.hash {
				t.Errorf("got the hash %s, want %s", got, want.hash)
			}
			if got := result.Main().Recording().Head().Protocol().Recorded.Verdict; got != want.verdict {
				t.Errorf("got the verdict %v, want %v", got, want.verdict)
			}
		})
	}
}
