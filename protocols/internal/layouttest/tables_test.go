package layouttest

import (
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const readme = "web/docs/contributors/protocols.md"

// A kind of package is the README heading under which it is listed.
type kind string

const (
	platform      kind = "Platform"
	part          kind = "Shared parts"
	engine        kind = "Engines"
	specification kind = "Specifications"
	composition   kind = "Systems"
	registry      kind = "Registries"
)

// A row is one package in the README's tables.
type row struct {
	line             int
	kind             kind
	dir, link, about string
	registries       string // the third column, for an engine or a specification
}

var rowPattern = regexp.MustCompile("^\\| \\[`([^`]+)`\\]\\(([^)]*)\\) \\|([^|]*)\\|(?:([^|]*)\\|)?$")

func readRows(t *testing.T, root fs.FS) (rows []row) {
	t.Helper()
	var heading kind
	for i, line := range readLines(t, root, readme) {
		if level, title, _ := strings.Cut(line, " "); level == "##" || level == "###" {
			heading = kind(title)
		}
		cells := rowPattern.FindStringSubmatch(line)
		if cells != nil && slices.Contains([]kind{platform, part, engine, specification, composition, registry}, heading) {
			rows = append(rows, row{i + 1, heading, "protocols/" + cells[1], "protocols/" + cells[2], strings.TrimSpace(cells[3]), strings.TrimSpace(cells[4])})
		}
	}
	return rows
}

func kindsOf(rows []row) map[string]kind {
	kinds := map[string]kind{"protocols": platform}
	for _, r := range rows {
		kinds[r.dir] = r.kind
	}
	return kinds
}

func TestTheReadmeHasOneCorrectRowPerPackage(t *testing.T) {
	for _, problem := range checkTables(t, repository) {
		t.Error(problem)
	}
}

func checkTables(t *testing.T, root fs.FS) (problems []string) {
	m, rows := readModule(t, root), readRows(t, root)
	public, kinds := m.public(), kindsOf(rows)
	for _, dir := range public {
		if strings.HasPrefix(dir, "protocols/") && kinds[dir] == "" {
			problems = append(problems, fmt.Sprintf("%s has no row for %s", readme, dir))
		}
	}
	seen := map[string]bool{}
	for _, r := range rows {
		problem := ""
		switch registries := m.registryCell(r, kinds); {
		case seen[r.dir]:
			problem = "has a second row"
		case !slices.Contains(public, r.dir):
			problem = "is not a public package"
		case r.link != r.dir:
			problem = "links to " + r.link
		case r.about == "":
			problem = "has no description"
		case registries == "" && (r.kind == engine || r.kind == specification):
			problem = "is in no registry"
		case r.registries != registries:
			problem = fmt.Sprintf("has %q in its last column, but the imports say %q", r.registries, registries)
		}
		if problem != "" {
			problems = append(problems, fmt.Sprintf("%s:%d: %s %s", readme, r.line, r.dir, problem))
		}
		seen[r.dir] = true
	}
	return problems
}

// registryCell is what the third column of a row must say. Only engines and specifications have one.
func (m module) registryCell(r row, kinds map[string]kind) string {
	if r.kind != engine && r.kind != specification {
		return ""
	}
	var names []string
	for _, dir := range sortedKeys(kinds) {
		if kinds[dir] == registry && m[dir] != nil && slices.Contains(m.uses(dir), r.dir) {
			names = append(names, "`"+strings.TrimPrefix(dir, "protocols/")+"`")
		}
	}
	return strings.Join(names, ", ")
}
