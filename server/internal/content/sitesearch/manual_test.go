package sitesearch

import (
	"strings"
	"testing"

	"quorumlab/server/internal/content/finder"
)

func TestTheManualComesFirstOnlyWhereNothingElseAnswers(t *testing.T) {
	entry := func(kind Kind, path, names, says string, asked ...string) Entry {
		return Entry{Kind: kind, Path: path, Document: finder.Thing{Names: names, Says: says, Asked: asked, Worth: 1}}
	}
	x := New(Corpus{Entries: []Entry{
		entry(Lesson, "laggards", "Laggards", "A backup task helps a slow system."),
		entry(Scenario, "rolling", "Rolling upgrade", "One backup task at a time."),
		entry(Page, "teach", "Teach", "", "roster"),
		entry(Manual, "#backup", "Backup", "Stop the systemd unit first."),
		entry(Manual, "#upgrade", "Upgrade", "Laggards reconnect."),
		entry(Manual, "#roster", "The roster", ""),
	}})
	for query, want := range map[string]string{
		"backup":      "laggards #backup rolling",
		"laggards":    "laggards #upgrade",
		"roster":      "teach #roster",
		"upgrade":     "#upgrade rolling",
		"reconn":      "#upgrade",
		"systemd":     "#backup", // not a misspelling of "system"
		"backup task": "laggards rolling",
	} {
		r := x.Search(query)
		var got []string
		for _, at := range r.Found {
			got = append(got, x.Entries[at].Path)
		}
		if strings.Join(got, " ") != want || r.Partial || len(r.Corrections) > 0 {
			t.Errorf("%q: got %q in %+v, want %s", query, got, r, want)
		}
	}
}
