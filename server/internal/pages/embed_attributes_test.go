package pages

import (
	"os"
	"regexp"
	"slices"
	"testing"
)

// The manual, the npm package and the site are shipped separately, so each has its own list.
func TestEveryListOfAttributesAgreesWithTheElement(t *testing.T) {
	const (
		element  = "../../../web/src/assembly/element/quorum-lab.ts"
		quoted   = `"([a-z-]+)"`
		tableRow = "(?m)^\\| `([a-z-]+)"
		table    = `(?s)\n\| Attribute \|.*?\n\n`
	)
	// The element observes all of its public attributes but two: a style sheet matches theme, and more is read at the start.
	want := slices.Concat(
		namesIn(t, element, `runAttributes = \[.*\]`, quoted),
		namesIn(t, "../../../web/src/features/system/page-hooks.ts", `attributeFilter: \[.*\]`, quoted),
		namesIn(t, "../../../web/styles/tokens.css", `:host\(\[\w+="light"\]\)`, `\[(\w+)=`),
		namesIn(t, element, `more: this\.getAttribute\(.*?\)`, quoted),
	)
	slices.Sort(want)

	var onSite []string
	for _, attribute := range englishEmbed().Attributes {
		onSite = append(onSite, attribute.Name)
	}
	for list, got := range map[string][]string{
		"english_embed.go": onSite,
		"embedding.md":     namesIn(t, "../../../web/docs/users/embedding.md", table, tableRow),
		"quorumlab.d.ts":   namesIn(t, "../../cmd/assets/npm/quorumlab.d.ts", `(?s)QuorumLabAttributes \{.*?\n\}`, `([a-z-]+)"?\?:`),
	} {
		slices.Sort(got)
		if !slices.Equal(got, want) {
			t.Errorf("%s lists\n%q, but the element has\n%q", list, got, want)
		}
	}
}

// namesIn returns the first group of each match of name, within the file's first match of passage.
func namesIn(t *testing.T, file, passage, name string) (names []string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	found := regexp.MustCompile(passage).Find(text)
	for _, match := range regexp.MustCompile(name).FindAllSubmatch(found, -1) {
		names = append(names, string(match[1]))
	}
	if len(names) == 0 {
		t.Fatalf("%s has no names in a passage that matches %s", file, passage)
	}
	return names
}
