package lesson

import (
	"strings"
	"testing"
	"testing/fstest"
)

func readSample(t *testing.T, text string) *Lesson {
	t.Helper()
	files := fstest.MapFS{"a/task.md": {Data: []byte(text)}, "a/a_b.svg": {}, "a/c&amp;d.svg": {}}
	l, problems := ReadDocument(files, "a/task.md", &struct{}{})
	if len(problems) > 0 {
		t.Fatalf("%q: %v", text, problems)
	}
	return l
}

func TestFootnotesStandApartFromTheBlocks(t *testing.T) {
	l := readSample(t, "[^a]: First\n\n# Title[^t]\n\nOne[^a], two[^a].\n\n[^a]: Second\n[^t]: Of the title\n[^u]: [Unused](missing.pdf)\n")
	if len(l.Blocks) != 1 || !l.Blocks[0].(*Prose).Lede || l.Head.Title.Source != "Title" {
		t.Errorf("got the title %q and the blocks %s", l.Head.Title, HTML(l.Blocks))
	}
	for text, want := range map[string]int{"First": 1, "Of the title": 1, "Second": 0, "Unused": 0, "doc-backlink": 3, "doc-noteref": 0} {
		if got := strings.Count(l.Footnotes, text); got != want {
			t.Errorf("%q is %d times in %s, want %d", text, got, l.Footnotes, want)
		}
	}
}

func TestEntitiesAndEscapesNeverBecomeMarkup(t *testing.T) {
	for text, want := range map[string]string{
		`&lt;b&gt; \<i\> &#60;u&#62; &amp;lt;`: `>&lt;b&gt; &lt;i&gt; &lt;u&gt; &amp;lt;<`,
		`[a](/&#47;example.org)`:               `href="/&amp;#47;example.org"`,
		"![`a` &quot;b&quot;](a\\_b.svg)":      `src="/lessons/a/files/a_b.svg" alt="a &#34;b&#34;"`,
		`![](c&amp;d.svg)`:                     `src="/lessons/a/files/c&amp;amp;d.svg"`,
	} {
		if got := HTML(readSample(t, text).Blocks); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s in it", text, got, want)
		}
	}
}
