package exampletest

import (
	"strings"
	"testing"
)

// Package clonetest serves the site of a module with this main function.
func TestThePromisedNamesTheFragmentsAndTheSiteCompile(t *testing.T) {
	t.Parallel()
	m := newModule(t, "promised", "fragments", "site")
	m.useWorkspace()
	m.passes("list", "-export", "./promised", "./fragments", "./site") // compiles without linking
}

func TestTheExamplesImportOnlyPromisedPackages(t *testing.T) {
	promised := read(t, templates, "promised/promised.go")
	for name, source := range expand(t, readManual(t), templates).files {
		for _, m := range quorumlabImport.FindAllStringSubmatch(source, -1) {
			if !strings.Contains(promised, `"`+m[1]+`"`) {
				t.Errorf("%s imports %s: add the names that it uses to promised/promised.go", name, m[1])
			}
		}
	}
}
