package importtest

import (
	"io/fs"
	"os"
	"regexp"
	"testing"
)

// eagerFormatter matches an Intl formatter that is created when its module loads.
var eagerFormatter = regexp.MustCompile(`(?m)^(?:export )?const [^=]*=[^>\n]*\bnew Intl\..*`)

func TestNoModuleCreatesAnIntlFormatterOnLoad(t *testing.T) {
	src := os.DirFS("../../src")
	for name := range imports(t, src) {
		text, err := fs.ReadFile(src, name)
		if err != nil {
			t.Fatal(err)
		}
		if m := eagerFormatter.Find(text); m != nil {
			t.Errorf("%s: %s\nCreating the first formatter blocks the page for 40 ms on a phone. Format numbers with words/numbers.ts instead.", name, m)
		}
	}
}
