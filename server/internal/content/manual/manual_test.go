package manual

import (
	"bytes"
	"image"
	"image/png"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

const index = "# All\n\n## Using Quorumlab\n\n### Teachers\n\n[Guide](users/guide.md)\n\n## Changing Quorumlab\n\nInternals\n"

// sample returns a manual with one users' page.
func sample(t *testing.T, name, text string) fstest.MapFS {
	t.Helper()
	var picture bytes.Buffer
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 3, 2))); err != nil {
		t.Fatal(err)
	}
	return fstest.MapFS{
		"README.md":           {Data: []byte(index)},
		"CHANGELOG.md":        {Data: []byte("# Changelog\n")},
		"contributors/web.md": {Data: []byte("# The front end\n")},
		"pictures/ring.png":   {Data: picture.Bytes()},
		"users/" + name:       {Data: []byte(text)},
	}
}

func read(t *testing.T, name, text string) []Page {
	t.Helper()
	pages, err := Read(sample(t, name, text))
	if err != nil {
		t.Fatal(err)
	}
	return pages
}

func TestOnlyTheUsersPartOfTheManualHasPages(t *testing.T) {
	pages := read(t, "guide.md", "# Guide\n")
	var got []string
	for _, p := range pages {
		got = append(got, p.Path+" "+p.Top.Title)
	}
	if want := []string{"/docs Using Quorumlab", "/docs/guide Guide", "/docs/changelog Changelog"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if want := "<h2 id=\"teachers\">Teachers</h2>\n<p><a href=\"/docs/guide\">Guide</a></p>\n"; pages[0].HTML != want {
		t.Errorf("the index is %q, want %q", pages[0].HTML, want)
	}
}

func TestMarkdownIsAdaptedToTheSite(t *testing.T) {
	for _, c := range []struct{ markdown, want string }{
		{"[a](other.md#faults)", `<p><a href="/docs/other#faults">a</a></p>`},
		{"[a](../CHANGELOG.md) [b](../README.md)", `<a href="/docs/changelog">a</a> <a href="/docs">b</a>`},
		{"[a](#top) [b](https://a.example/x.md)", `<a href="#top">a</a> <a href="https://a.example/x.md">b</a>`},
		{"[`a` b](../../a.go), [c](../contributors/web.md#x)", "<p><code>a</code> b, c</p>"},
		{"`f[0](x.md)`", "<p><code>f[0](x.md)</code></p>"},
		{"![A ring](../pictures/ring.png)", `<img src="/docs/pictures/ring.png" alt="A ring" width="3" height="2">`},
		{"![A `ring`](../pictures/ring.png)", `alt="A ring"`},
		{"[a](javascript:b)", `<a href="">a</a>`},
		{"| A | B | C |\n|---|---|---|", "<th>C</th>"},
		{"Use <name>, <host:port> or --all<!-- note -->.", "<p>Use &lt;name&gt;, &lt;host:port&gt; or --all.</p>"},
		{"<script>\nx\n</script>", "<p>&lt;script&gt;\nx\n&lt;/script&gt;"},
		{"a\n\n<!-- note -->\n\nb", "<p>a</p>\n<p>b</p>"},
		{"```go\nfunc f()\n```", `<span class="hl-kd">func</span>`},
		{"```\ncluster raft\n```", `<span class="hl-k">cluster</span>`},
		{"```figure\n<b>\n```", `<pre class="ql-code" tabindex="0">&lt;b&gt;`},
		{"| A | B | `\"C\"` |\n|---|---|---|\n| 1 | 2 | 3 |", `<td data-label="&quot;C&quot;">3</td>`},
	} {
		if got := read(t, "guide.md", "# Guide\n\n"+c.markdown)[1].HTML; !strings.Contains(got, c.want) {
			t.Errorf("%q: got %q, want %q in it", c.markdown, got, c.want)
		}
	}
}

func TestSectionsHaveGitHubsAnchorsAndPlainText(t *testing.T) {
	const text = "# Guide\n\n## A lab's `check_all` & more\n\nIt runs [a.py](a.py)\nonce. Then `<b>`.\n\n" +
		"### Limits\n\n| A | B |\n|---|---|\n| x | y |\n\n## Limits\n\nRun:\n\n```sh\nls -l\n```\n"
	want := []Section{
		{"a-labs-check_all--more", 2, "A lab’s check_all & more", "It runs a.py once.", "It runs a.py once. Then <b>.\n"},
		{"limits", 3, "Limits", "", "A B x y\n"},
		{"limits-1", 2, "Limits", "Run", "Run:\nls -l\n"},
	}
	if got := read(t, "guide.md", text)[1].Sections; !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestAPageWithAnAliasHasBothKindsOfAnchor(t *testing.T) {
	got := read(t, "python.md", "# Python\n\n## In `go test`, too\n")[1].HTML
	if want := `<h2 id="in-go-test-too"><span id="s-in-go-test-too"></span>In `; !strings.HasPrefix(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAPageThatCannotBeShownIsAnErrorThatNamesIt(t *testing.T) {
	for text, want := range map[string]string{
		"No title":                            "users/guide.md: missing title",
		"# Guide\n\n![a](../pictures/no.png)": "users/guide.md: open pictures/no.png",
	} {
		if _, err := Read(sample(t, "guide.md", text)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}
