package layouttest

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"testing"
)

// folderImports lists the other top-level folders that each may import.
var folderImports = map[string][]string{
	"protocols": {},
	"lessons":   {"protocols"},
	"wasm":      {"protocols"},
	"server":    {"protocols", "lessons", "wasm"},
	"web":       {"protocols", "lessons", "wasm", "server"},
}

// platformOrder has the lowest layers of the platform, bottom first, each with its subpackages. All other platform packages
// form one layer above them.
var platformOrder = []string{"protocols/engine", "protocols/history", "protocols/sim", "protocols/analysis/tracing", "protocols/scenario"}

// embeddable lists the engines that other engines may import.
var embeddable = []string{"protocols/raft", "protocols/models/raft-small", "protocols/models/swim"}

// Imports in test files are not restricted: an engine's tests need the kernel, and the kernel's tests need engines.
func TestImportsFollowTheLayers(t *testing.T) {
	for _, problem := range checkLayers(t, repository) {
		t.Error(problem)
	}
}

func checkLayers(t *testing.T, root fs.FS) (problems []string) {
	m, kinds := readModule(t, root), kindsOf(readRows(t, root))
	for _, dir := range sortedKeys(m) {
		if _, ok := folderImports[topFolder(dir)]; !ok {
			problems = append(problems, fmt.Sprintf("%s is outside the top-level folders %v", dir, sortedKeys(folderImports)))
			continue
		}
		for _, imported := range m.uses(dir) {
			rule := brokenRule(dir, imported, kinds)
			if rule == "" {
				continue
			}
			if !m[dir].imports[imported] {
				imported += " through an internal package"
			}
			problems = append(problems, fmt.Sprintf("%s imports %s: %s", dir, imported, rule))
		}
	}
	return problems
}

// brokenRule states the rule that an import breaks, or returns "" if the import is allowed.
func brokenRule(from, to string, kinds map[string]kind) string {
	top, target := topFolder(from), kinds[to]
	isEngine := target == engine || target == specification
	unless := func(allowed bool, rule string) string {
		if allowed {
			return ""
		}
		return rule
	}
	switch {
	case top != topFolder(to) && !slices.Contains(folderImports[top], topFolder(to)):
		return fmt.Sprintf("%s/ may not import %s/", top, topFolder(to))
	case top != "protocols":
		return unless(!isEngine, "code outside protocols/ gets engines from a registry")
	case platformLayer(to) == 0:
		return ""
	}
	switch kinds[from] {
	case platform:
		return unless(target == platform && platformLayer(to) <= platformLayer(from), "the platform imports only platform packages of the same or a lower layer")
	case part:
		return unless(target == part, "a part imports only engine and other parts")
	case engine, specification:
		return unless(target == part || slices.Contains(embeddable, to), "an engine imports only engine, parts and embeddable engines")
	case composition:
		return unless(target != registry, "systems import the engines that they use, and no registry")
	case registry:
		return unless(isEngine || target == registry || to == "protocols/compose", "a registry imports only engine, engines, compose and other registries")
	}
	return "" // an internal package is checked through its importers; checkTables reports a public one that has no row
}

func platformLayer(dir string) int {
	for layer, base := range platformOrder {
		if strings.HasPrefix(dir+"/", base+"/") {
			return layer
		}
	}
	return len(platformOrder)
}

func topFolder(dir string) string {
	top, _, _ := strings.Cut(dir, "/")
	return top
}
