package lessons_test

import (
	"io/fs"
	"regexp"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/server/catalog/reference"
)

func TestTheTableOfSystemModelsMatchesTheEnginesAssumptions(t *testing.T) {
	text, err := fs.ReadFile(lessons.Files, "impossibility/lesson.md")
	if err != nil {
		t.Fatal(err)
	}
	declared := map[string]reference.SystemModel{}
	for _, e := range all.Protocols() {
		declared[e.Protocol.Name] = reference.SystemModelOf(e.Protocol.Assumes)
	}
	rows := regexp.MustCompile(`(?m)^\| \[.*\]\(/protocols/([a-z-]+)\) \| (.*) \| (.*) \| (.*) \|$`).FindAllStringSubmatch(string(text), -1)
	if len(rows) < 3 {
		t.Fatalf("found %d rows, want at least 3", len(rows))
	}
	for _, row := range rows {
		got := reference.SystemModel{Links: row[2], Nodes: row[3], Timing: row[4]}
		if want := declared[row[1]]; !strings.EqualFold(got.String(), want.String()) {
			t.Errorf("%s: the lesson says %q, but the engine assumes %q", row[1], got, want)
		}
	}
}
