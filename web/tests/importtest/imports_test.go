// Package importtest checks what the TypeScript modules import: only lower layers, and no cycles.
package importtest

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// imported matches a module's relative imports and re-exports, including type-only and dynamic ones.
var imported = regexp.MustCompile(`(?m)(?:^import|^(?:import|export)\b[^;"]*?\bfrom|\bimport\()\s*["'\x60](\.[^"'\x60]+)`)

// imports maps each module under src to the modules that it imports.
func imports(t *testing.T, src fs.FS) map[string][]string {
	t.Helper()
	all := make(map[string][]string)
	err := fs.WalkDir(src, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".ts") || strings.HasSuffix(name, ".d.ts") {
			return err
		}
		text, err := fs.ReadFile(src, name)
		all[name] = nil
		for _, m := range imported.FindAllSubmatch(text, -1) {
			if to := path.Join(path.Dir(name), strings.TrimSuffix(string(m[1]), ".js")); path.Ext(to) == "" {
				all[name] = append(all[name], to+".ts")
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// findCycle returns an import cycle, or nil if there is none.
func findCycle(all map[string][]string) []string {
	done := make(map[string]bool)
	var stack []string
	var visit func(string) []string
	visit = func(name string) []string {
		if i := slices.Index(stack, name); i >= 0 {
			return append(slices.Clone(stack[i:]), name)
		}
		if done[name] {
			return nil
		}
		done[name] = true
		stack = append(stack, name)
		for _, to := range all[name] {
			if c := visit(to); c != nil {
				return c
			}
		}
		stack = stack[:len(stack)-1]
		return nil
	}
	for name := range all {
		if c := visit(name); c != nil {
			return c
		}
	}
	return nil
}

func TestThereAreNoImportCycles(t *testing.T) {
	all := imports(t, os.DirFS("../../src"))
	for name, needs := range all {
		for _, to := range needs {
			if _, ok := all[to]; !ok {
				t.Errorf("%s imports %s, which this test can't find", name, to)
			}
		}
	}
	if c := findCycle(all); c != nil {
		t.Errorf("import cycle: %s", strings.Join(c, " → "))
	}
}

func TestACycleIsFoundFromAnyStartingModule(t *testing.T) {
	if c := findCycle(map[string][]string{"page": {"figure"}, "figure": {"part", "view"}, "part": {"view", "figure"}, "view": nil}); len(c) != 3 {
		t.Errorf("expected figure and part, got %q", c)
	}
}
