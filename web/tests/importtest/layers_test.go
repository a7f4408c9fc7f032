package importtest

import (
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// layers are the folders of src, lowest first. A module may import its own layer and those before it, but no entry point.
var layers = []string{"base", "model", "clients", "drawing", "figure", "features", "assembly", "pages", "targets", "entry"}

func layerOf(module string) string {
	layer, _, _ := strings.Cut(module, "/")
	return layer
}

// groupOf returns the folder directly below a module's layer, such as pages/lab, or the layer if there is none.
func groupOf(module string) string {
	folders := strings.Split(path.Dir(module), "/")
	return path.Join(folders[:min(len(folders), 2)]...)
}

func checkLayers(all map[string][]string) (problems []string) {
	for _, module := range slices.Sorted(maps.Keys(all)) {
		rank := slices.Index(layers, layerOf(module))
		if rank < 0 {
			problems = append(problems, fmt.Sprintf("%s is in no layer. Move it into one of %v.", module, layers))
			continue
		}
		for _, target := range slices.Compact(slices.Sorted(slices.Values(all[module]))) {
			switch {
			case layerOf(target) == "entry":
				problems = append(problems, fmt.Sprintf(
					"%s imports the entry point %s. Move what they share into a lower layer.", module, target))
			case slices.Index(layers, layerOf(target)) > rank:
				problems = append(problems, fmt.Sprintf(
					"%s imports %s, from a higher layer. Move what they share down, or declare an interface and have the "+
						"caller pass it in.", module, target))
			}
		}
	}
	return problems
}

// checkFolderCycles reports folders that import each other. folderOf says which folder a module counts as part of.
func checkFolderCycles(all map[string][]string, folderOf func(string) string) []string {
	folders := make(map[string][]string)
	for module, targets := range all {
		for _, target := range targets {
			if from, to := folderOf(module), folderOf(target); from != to {
				folders[from] = append(folders[from], to)
			}
		}
	}
	if c := findCycle(folders); c != nil {
		return []string{"these folders import each other: " + strings.Join(c, " → ") + ". Move what they share into the lowest."}
	}
	return nil
}

// checkFolders returns the problems of the first check that finds any, because an upward import often closes a cycle too.
func checkFolders(all map[string][]string) []string {
	for _, problems := range [][]string{checkLayers(all), checkFolderCycles(all, path.Dir), checkFolderCycles(all, groupOf)} {
		if problems != nil {
			return problems
		}
	}
	return nil
}

func TestFoldersImportOnlyLowerFolders(t *testing.T) {
	for _, problem := range checkFolders(imports(t, os.DirFS("../../src"))) {
		t.Error(problem)
	}
}

func TestEachKindOfWrongImportIsReported(t *testing.T) {
	const (
		upward = "figure/a.ts imports features/story/card.ts, from a higher layer"
		cycle  = "these folders import each other"
	)
	for _, c := range []struct{ name, file, text, want string }{
		{"value", "figure/a.ts", `import { Card } from "../features/story/card";`, upward},
		{"type", "figure/a.ts", `import type { Card } from "../features/story/card";`, upward},
		{"several lines", "figure/a.ts", "import {\n  Card,\n} from \"../features/story/card\";", upward},
		{"side effect", "figure/a.ts", `import "../features/story/card";`, upward},
		{"re-export", "figure/a.ts", `export * from "../features/story/card";`, upward},
		{"dynamic", "figure/a.ts", "const load = () => import(\n  `../features/story/card`\n);", upward},
		{"type of a module", "figure/a.ts", `type M = typeof import("../features/story/card");`, upward},
		{"another style", "figure/a.ts", `import { Card } from '../features/story/card.js'`, upward},
		{"nested folder", "figure/b/a.ts", `import "../../features/story/card";`, "figure/b/a.ts imports features/story/"},
		{"within a layer", "features/story/a.ts", `import "../share/link";`, cycle},
		{"through a nested folder", "features/story/b/a.ts", `import "../../share/link";`, cycle},
		{"entry point", "figure/a.ts", `import "../entry/main";`, "figure/a.ts imports the entry point entry/main.ts"},
		{"between entry points", "entry/a.ts", `import "./main";`, "entry/a.ts imports the entry point entry/main.ts"},
		{"new folder", "quiz/a.ts", `import "../figure/figure";`, "quiz/a.ts is in no layer"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := checkFolders(imports(t, fstest.MapFS{
				"figure/figure.ts":       {},
				"features/story/card.ts": {Data: []byte(`import "../../figure/figure";`)},
				"features/share/link.ts": {Data: []byte(`import "../story/card";`)},
				"entry/main.ts":          {Data: []byte(`import "../features/story/card";`)},
				c.file:                   {Data: []byte(c.text)},
			}))
			if len(got) != 1 || !strings.HasPrefix(got[0], c.want) {
				t.Errorf("got %q, want one problem that starts with %q", got, c.want)
			}
		})
	}
}
