package glossary

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func parse(text string) (*Glossary, error) {
	return Parse(fstest.MapFS{"a.txt": {Data: []byte(text)}})
}

func TestAnEntryIsParsedWithAllItsFields(t *testing.T) {
	g, err := parse("topic: Commit\r\n\r\nterm: two-phase commit\ndefinition: First: prepare.\n  Then: commit.\nsynonyms: 2PC\nkeywords: XA, JTA\n" +
		"related: Abort\nfigure: atomic#all-yes\nlesson: atomic\n\n\nterm: abort\nanchor: rollback\ndefinition: Undo.\nfigure: twophase/one-no")
	if err != nil {
		t.Fatal(err)
	}
	abort, commit := g.Terms()[0], g.Terms()[1]
	got := []string{commit.Path(), commit.Topic, commit.Definition, strings.Join(commit.Names(), "|"), commit.Figure.Path(), commit.Lesson, commit.Related[0].Path(), abort.Figure.Path()}
	want := []string{"/glossary#two-phase-commit", "Commit", "First: prepare. Then: commit.", "two-phase commit|2PC|XA|JTA", "/lessons/atomic#fig-all-yes", "atomic", "/glossary#rollback", "/play/twophase/one-no"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEachProblemIsReportedWithItsLine(t *testing.T) {
	const valid = "topic: T\n\nterm: failover\ndefinition: D.\n"
	for text, want := range map[string]string{
		"":                                    `a.txt:1: the file must start with "topic: NAME"`,
		"term: a\ndefinition: D.":             `a.txt:1: the file must start with "topic: NAME"`,
		valid + "more text":                   `a.txt:5: expected "key: value"`,
		valid + "see: a":                      `a.txt:5: unknown key "see"`,
		valid + "term: b":                     `a.txt:5: "failover" has a second "term" line`,
		valid + "figure: raft":                `a.txt:5: invalid figure "raft"`,
		valid + "related: quorum":             `a.txt:5: related term "quorum" is not in the glossary`,
		valid + "related: failover":           `a.txt:5: related term "failover" repeats "failover"`,
		valid + "anchor: A B":                 `a.txt:3: invalid anchor "A B"`,
		valid + "synonyms: a,":                `a.txt:3: "failover" has an empty name`,
		valid + "\ndefinition: D.":            `a.txt:6: an entry must start with "term:"`,
		valid + "\nterm: b":                   `a.txt:6: "b" has no definition`,
		valid + "\nterm: Fail-over":           `a.txt:6: "Fail-over" is already a name of "failover"`,
		valid + "\nterm: b\nsynonyms: B":      `a.txt:6: "B" is already a name of "b"`,
		valid + "\nterm: b\nanchor: failover": `a.txt:6: "b" and "failover" have the same anchor`,
	} {
		if _, err := parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func TestLookupAcceptsSynonymsPluralsAndOtherSpellings(t *testing.T) {
	for name, want := range map[string]string{
		"quorum": "quorum", "Quorums": "quorum", "retries": "retry", "caches": "cache", "watches": "watch", "sibling": "siblings",
		"2PC": "two-phase-commit", "two phase commit": "two-phase-commit", "WAL": "write-ahead-log", "in-sync replica": "isr",
		"master/slave": "single-leader-replication", "multimaster": "multi-leader-replication", "Brewer’s theorem": "cap-theorem",
		"ack": "acknowledgment", "acks": "acks", "linearizable": "linearizability", "serializable": "serializability",
		"pizza": "", "": "", "?": "", "ca": "",
	} {
		got := ""
		if term, ok := Builtin().Lookup(name); ok {
			got = term.Anchor
		}
		if got != want {
			t.Errorf("%q: got %q, want %q", name, got, want)
		}
	}
}

func TestEveryDefinitionIsOneToThreeSentences(t *testing.T) {
	sentenceEnd := regexp.MustCompile(`\.( |$)`)
	for _, term := range Builtin().Terms() {
		if n := len(sentenceEnd.FindAllString(term.Definition, -1)); n > 3 || !strings.HasSuffix(term.Definition, ".") {
			t.Errorf("%s: %d sentences, want 1 to 3 and a final period: %s", term.Name, n, term.Definition)
		}
		if len(term.Related) == 0 {
			t.Errorf("%s has no related term", term.Name)
		}
	}
}

func TestAnchorsDoNotChange(t *testing.T) {
	const file = "testdata/anchors.txt"
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	listed := strings.Fields(string(text))
	for _, term := range Builtin().Terms() {
		if i := slices.Index(listed, term.Anchor); i >= 0 {
			listed = slices.Delete(listed, i, i+1)
		} else {
			t.Errorf("add the new anchor %s to %s", term.Anchor, file)
		}
	}
	for _, anchor := range listed {
		t.Errorf(`links to #%s would break; keep it with "anchor: %[1]s"`, anchor)
	}
}
