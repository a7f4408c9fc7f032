package layouttest

import (
	"io/fs"
	"path"
	"strings"
	"testing"
)

// promisedFile refers to the names that users can rely on.
const promisedFile = "web/tests/exampletest/testdata/module/promised/promised.go"

func TestEveryImportablePackageIsPromisedOrShared(t *testing.T) {
	for _, problem := range checkImportable(t, repository) {
		t.Error(problem)
	}
}

// checkImportable reports the packages that belong under internal. Parts and models stay importable for users' engines and assertions.
func checkImportable(t *testing.T, root fs.FS) (problems []string) {
	m, examples := readModule(t, root), module{}
	if err := examples.add(root, promisedFile); err != nil {
		t.Fatal(err)
	}
	promised := examples[path.Dir(promisedFile)].imports
	for _, dir := range m.public() {
		open := within(dir, "protocols/kit") || within(dir, "protocols/models") || within(dir, "protocols/engine")
		if m[dir].declares && !open && !promised[dir] && !m.shared(dir) {
			problems = append(problems, dir+" is not promised, and no other top-level folder imports it: move it under internal")
		}
	}
	return problems
}

// shared reports whether code or a test in another top-level folder imports dir.
func (m module) shared(dir string) bool {
	for importer, p := range m {
		if topFolder(importer) != topFolder(dir) && (p.imports[dir] || p.testImports[dir]) {
			return true
		}
	}
	return false
}

func within(dir, folder string) bool { return strings.HasPrefix(dir+"/", folder+"/") }
