package all

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"

	"quorumlab/protocols"
	"quorumlab/protocols/scenario/scenariotest"
)

// currentHashes has "NAME HASH" for each protocol's scenarios. A hash also covers what messages and disks contain, so it notices accidents
// that neither the events nor the narration show. It is no promise: after a deliberate change, run
//
//	go test ./protocols/all -run RecordedHash -rewrite
const currentHashes = "testdata/hashes.txt"

func TestEveryScenarioHasItsRecordedHash(t *testing.T) {
	var got strings.Builder
	for _, e := range Playable() {
		name := e.Protocol.Name
		folder := protocols.Scenarios(name)
		files, err := fs.Glob(folder, "scenarios/*.txt")
		if err != nil {
			t.Fatal(err)
		}
		for _, file := range files {
			data, err := fs.ReadFile(folder, file)
			if err != nil {
				t.Fatal(err)
			}
			text, _, _ := strings.Cut(string(data), "\n----\n")
			fmt.Fprintf(&got, "%s/%s %016x\n", name, strings.TrimSuffix(path.Base(file), ".txt"), replayOf(text+"\n").hash)
		}
	}
	if scenariotest.Rewrite() {
		if err := os.WriteFile(currentHashes, []byte(got.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(currentHashes)
	if err != nil {
		t.Fatal(err)
	}
	if d := scenariotest.Diff(string(want), got.String()); d != "" {
		t.Errorf("%s differs; if you meant to change these runs, update it with -rewrite:\n%s", currentHashes, d)
	}
}
