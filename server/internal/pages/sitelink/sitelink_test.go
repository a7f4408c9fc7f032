package sitelink

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestOnlyLinksToTheSiteAreFound(t *testing.T) {
	const page = `<a href="/">, <img src="/a.png?v=1">, <form action="/find#top">, <a href="//host/x">, <a href="https://host/">,
		<p title="/no" data-href="/no">, href=&#34;/no&#34;`
	if got, want := Paths([]byte(page)), []string{"/", "/a.png", "/find"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestPrefixAgreesWithARegularExpression(t *testing.T) {
	link := regexp.MustCompile(`( (?:href|src|action|more)=\\?")(/(?:[^/"\\][^"]*)?")`)
	pieces := []string{` href=`, ` src=`, ` action=`, ` more=`, `href=`, ` href="/`, ` src=\"/`, `"`, `"`, `"/`, `\`, `/`, `a`, `é`, ` `, "\n"}
	random, changed := rand.New(rand.NewPCG(1, 2)), 0
	for range 20_000 {
		var page strings.Builder
		for range random.IntN(12) {
			page.WriteString(pieces[random.IntN(len(pieces))])
		}
		want := link.ReplaceAllString(page.String(), "${1}/lab${2}")
		if got := string(Prefix([]byte(page.String()), "/lab")); got != want {
			t.Fatalf("%q: got %q, want %q", page.String(), got, want)
		}
		if want != page.String() {
			changed++
		}
	}
	if changed < 1000 {
		t.Errorf("only %d pages had a link", changed)
	}
}
