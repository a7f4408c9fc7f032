package labs_test

import (
	"regexp"
	"testing"

	"quorumlab/protocols/script"
)

var pythonBlock = regexp.MustCompile("(?s)```python\n(.*?)```")

// The site shows these programs to anyone who looks up the language.
func TestNoExampleEarnsPoints(t *testing.T) {
	const folder = "../../protocols/script"
	examples := map[string]string{}
	for _, path := range glob(t, folder, "examples", "*.py") {
		examples[path] = read(t, path)
	}
	for _, doc := range []string{"../../web/docs/users/python.md", "../../web/docs/users/writing-labs.md"} {
		for _, block := range pythonBlock.FindAllStringSubmatch(read(t, folder, doc), -1) {
			examples[doc+": "+block[1][:min(len(block[1]), 20)]] = block[1]
		}
	}
	for _, dir := range folders(t) {
		l := checks(t, dir)
		for name, code := range examples {
			g := l.Grade(code, secret, script.Lookup(nil))
			if g.Finish(); g.Points() > 0 {
				t.Errorf("%s gets %d points in %s", name, g.Points(), dir)
			}
		}
	}
}
