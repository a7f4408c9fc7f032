package pages

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/protocols/compose/edit"
)

func TestEachMissingPartLeadsToSomethingThatExists(t *testing.T) {
	terms := map[string]bool{}
	for _, part := range missingParts() {
		for term := range strings.SplitSeq(part.terms, ", ") {
			if terms[term] {
				t.Errorf("%s has two notes", term)
			}
			terms[term] = true
		}
		isNearest := func(k edit.Kind) bool { return k.Name == part.nearest }
		if part.nearest != "" && !slices.ContainsFunc(edit.Palette(), isNearest) {
			t.Errorf("%s: the palette has no %s", part.terms, part.nearest)
		}
		if name, ok := strings.CutPrefix(part.link.path, "/play/"); ok && all.Protocol(name) == nil {
			t.Errorf("%s: there is no protocol %s", part.terms, name)
		}
		if id, ok := strings.CutPrefix(part.link.path, "/lessons/"); ok {
			if _, err := fs.Stat(lessons.Files, id+"/lesson.md"); err != nil {
				t.Errorf("%s: %v", part.terms, err)
			}
		}
	}
}
