package program

import (
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// manualQueries lists queries, each with the start of a path that must be among the first results.
const manualQueries = `
	backup                /docs/hosting#
	nginx                 /docs/hosting
	systemd               /docs/hosting#
	embed attributes      /docs/embedding#attributes
	release grades        /docs/teaching#
	6.5840                /docs/gotest
	changelog             /docs/changelog
	what's new            /docs/changelog
	language reference    /docs/python
	documentation         /docs
`

var anyAnswer = regexp.MustCompile(`<li><a href="([^"]*)"`)

func TestTheSearchFindsTheManualsPagesAndSections(t *testing.T) {
	site := sharedSite(t)
	for _, row := range columns(manualQueries) {
		_, body := get(t, site+"/find?q="+url.QueryEscape(row[0]))
		var first []string
		for _, m := range anyAnswer.FindAllSubmatch(body, 4) {
			first = append(first, string(m[1]))
		}
		if !slices.ContainsFunc(first, func(path string) bool { return strings.HasPrefix(path, row[1]) }) {
			t.Errorf("%q: got %q, want %s among them", row[0], first, row[1])
		}
	}
}
