package roomlog

import (
	"os"
	"strings"
	"testing"
)

func TestTheTableOfEntriesHasEachKindWithItsMembersAndItsRight(t *testing.T) {
	doc, err := os.ReadFile("doc.go")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(doc), "what it does\n")
	members := map[string]bool{}
	for _, m := range new(Entry).members() {
		members[m.name] = true
	}
	needs := map[string]string{}
	for line := range strings.Lines(table) {
		if !strings.HasPrefix(line, "//") || len(line) > 3 && !strings.HasPrefix(line, "//\t") {
			break
		}
		if len(line) < 60 {
			continue
		}
		for _, is := range strings.Fields(line[3:14]) {
			needs[is] = strings.TrimSpace(line[51:60])
		}
		for _, m := range strings.Fields(line[14:51]) {
			if !members[m] {
				t.Errorf("an entry has no %s: %s", m, line)
			}
		}
	}
	rights := map[Can]string{server: "server", CanTeach: "teach", CanDrive: "drive", CanWatch: "below"}
	for _, k := range kinds {
		if got := needs[k.is]; got != rights[k.needs] {
			t.Errorf("%s: the table says %q, expected %q", k.is, got, rights[k.needs])
		}
		delete(needs, k.is)
	}
	if len(needs) > 0 {
		t.Errorf("there are no such kinds: %v", needs)
	}
}
