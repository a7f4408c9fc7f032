package importtest

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"
)

var (
	cssArguments = regexp.MustCompile(`\([^()]*\)`)
	// This matches a selector whose arguments have been removed. It assumes that :is() and :where() name an element.
	hasThenAnyElement = regexp.MustCompile(`:has[^,{]*[ >+~](\*|:[^iw][\w-]*)(:+[\w-]+)* *[,{]`)
)

// Chromium invalidates styles for all of a sheet's :has() selectors together. If one of them ends without a tag, class or attribute,
// a change under any element that uses :has() restyles its whole subtree, which can be the stage in every frame.
func TestASelectorAfterHasNamesItsElement(t *testing.T) {
	for rule, want := range map[string]bool{
		`li:has(> :nth-child(2)) > * {`:  true,
		`a:has(b, c) d > :not(.e), f {`:  true,
		`a:not(:has(b)) > :last-child {`: true,
		`a:has(b) > c:not(.d) {`:         false,
		`a:has(b) > :is(c, d) {`:         false,
		`a:has(+ *), b > * {`:            false,
	} {
		if got := restylesSubtree(rule); got != want {
			t.Errorf("restylesSubtree(%q) = %v, want %v", rule, got, want)
		}
	}
	styles := os.DirFS("../../styles")
	err := fs.WalkDir(styles, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".css") {
			return err
		}
		text, err := fs.ReadFile(styles, path)
		for i, line := range strings.Split(string(text), "\n") {
			if restylesSubtree(line) {
				t.Errorf("styles/%s:%d: end a selector that uses :has() with a tag, class or attribute", path, i+1)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func restylesSubtree(rule string) bool {
	rule = strings.ReplaceAll(rule, ":not(:has(", ":has((")
	for cssArguments.MatchString(rule) {
		rule = cssArguments.ReplaceAllString(rule, "")
	}
	return hasThenAnyElement.MatchString(rule)
}
