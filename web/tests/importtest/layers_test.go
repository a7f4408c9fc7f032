package importtest

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// A layer is a group of folders in src, lowest first.
type layer struct {
	name    string
	folders []string
}

// layers lists every folder of src, lowest first. A folder may import only those before it, so folders form no cycle.
// A nested folder is part of its top folder. The files directly in src are entry points, which nothing imports.
var layers = []layer{
	{"generated", []string{"bridge"}},
	{"base", []string{"dom", "syntax", "words"}},
	{"model", []string{"engine", "view", "playback"}},
	{"room client", []string{roomClient, "class-client"}},
	{"drawing", []string{"draw", "stage", "picture"}},
	{"figure", []string{"figure"}},
	{"features", []string{
		"actions", "story", "console", "recording", "system", "search", "share", "compare",
		"configuration", "survey", "sandbox",
	}},
	{"assembly", []string{"class-ui", "layouts", "room", "element"}},
	{"pages", []string{
		"page", "roles", "grading", "results", "assignments", "lesson", "interview", "lab", "design", "exercise", "map",
		"student", "gradebook", "desk",
	}},
	{"targets", []string{"static", "offline", "package", "standalone", "build"}},
}

const tableFile = "web/tests/importtest/layers_test.go"

// folderOf returns the top folder that a module counts as part of, or "" for an entry point.
func folderOf(module string) string {
	if slices.Contains(roomClientInRoom, module) {
		return roomClient
	}
	if folder, _, nested := strings.Cut(module, "/"); nested {
		return folder
	}
	return ""
}

// checkTable reports where the table doesn't list each of the modules' folders exactly once.
func checkTable(table []layer, all map[string][]string) (problems []string) {
	listed := make(map[string]bool)
	for _, l := range table {
		for _, folder := range l.folders {
			if listed[folder] {
				problems = append(problems, fmt.Sprintf("%s/ is listed twice. Remove one from %s.", folder, tableFile))
			}
			listed[folder] = true
		}
	}
	for _, module := range slices.Sorted(maps.Keys(all)) {
		if folder := folderOf(module); folder != "" && !listed[folder] {
			problems = append(problems, fmt.Sprintf(
				"%s is in no layer. Add %q to the layers in %s, after the folders that it imports.", module, folder, tableFile))
			listed[folder] = true
		}
	}
	return problems
}

// checkImports reports the imports that point upward. It leaves unlisted folders to checkTable.
func checkImports(table []layer, all map[string][]string) (problems []string) {
	rank, layerOf := make(map[string]int), make(map[string]string)
	for _, l := range table {
		for _, folder := range l.folders {
			rank[folder], layerOf[folder] = len(rank), l.name
		}
	}
	for _, module := range slices.Sorted(maps.Keys(all)) {
		for _, target := range slices.Compact(slices.Sorted(slices.Values(all[module]))) {
			switch from, to := folderOf(module), folderOf(target); {
			case to == "":
				problems = append(problems, fmt.Sprintf(
					"%s imports the entry point %s. Move what they share into a folder.", module, target))
			case layerOf[from] != "" && rank[to] > rank[from]:
				problems = append(problems, fmt.Sprintf(
					"%s (%s) imports %s (%s), which comes later in %s. Move what they share down, or declare an interface "+
						"in %s/ and have the caller pass it in. See \"Source layout\" in web/docs/contributors/web.md.",
					module, layerOf[from], target, layerOf[to], tableFile, from))
			}
		}
	}
	return problems
}

func checkLayers(table []layer, all map[string][]string) []string {
	return slices.Concat(checkTable(table, all), checkImports(table, all))
}

func TestFoldersImportOnlyLowerFolders(t *testing.T) {
	for _, problem := range checkLayers(layers, imports(t, os.DirFS("../../src"))) {
		t.Error(problem)
	}
}

func TestEachKindOfWrongImportIsReported(t *testing.T) {
	table := []layer{{"core", []string{"view", "figure"}}, {"features", []string{"story"}}}
	const upward = "figure/a.ts (core) imports story/card.ts (features)"
	for _, c := range []struct{ name, file, text, want string }{
		{"value", "figure/a.ts", `import { Card } from "../story/card";`, upward},
		{"type", "figure/a.ts", `import type { Card } from "../story/card";`, upward},
		{"several lines", "figure/a.ts", "import {\n  Card,\n} from \"../story/card\";", upward},
		{"side effect", "figure/a.ts", `import "../story/card";`, upward},
		{"re-export", "figure/a.ts", `export * from "../story/card";`, upward},
		{"dynamic", "figure/a.ts", "const load = () => import(\n  `../story/card`\n);", upward},
		{"type of a module", "figure/a.ts", `type M = typeof import("../story/card");`, upward},
		{"another style", "figure/a.ts", `import { Card } from '../story/card.js'`, upward},
		{"within a layer", "view/a.ts", `import "../figure/figure";`, "view/a.ts (core) imports figure/figure.ts"},
		{"nested folder", "figure/story/a.ts", `import "../../story/card";`, "figure/story/a.ts (core) imports story/"},
		{"entry point", "story/a.ts", `import "../main";`, "story/a.ts imports the entry point main.ts"},
		{"between entry points", "a.ts", `import "./main";`, "a.ts imports the entry point main.ts"},
		{"new folder", "quiz/a.ts", `import "../story/card";`, `quiz/a.ts is in no layer. Add "quiz"`},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := checkLayers(table, imports(t, fstest.MapFS{
				"view/view.ts":     {},
				"figure/figure.ts": {Data: []byte(`import "../view/view";`)},
				"story/card.ts":    {Data: []byte(`import "../figure/figure";`)},
				"main.ts":          {Data: []byte(`import "./story/card";`)},
				c.file:             {Data: []byte(c.text)},
			}))
			if len(got) != 1 || !strings.HasPrefix(got[0], c.want) {
				t.Errorf("got %q, want one problem that starts with %q", got, c.want)
			}
		})
	}
}

func TestAFolderInTwoLayersIsReported(t *testing.T) {
	got := checkLayers([]layer{{"low", []string{"view"}}, {"high", []string{"view"}}}, nil)
	if want := "view/ is listed twice"; len(got) != 1 || !strings.HasPrefix(got[0], want) {
		t.Errorf("got %q, want one problem that starts with %q", got, want)
	}
}
