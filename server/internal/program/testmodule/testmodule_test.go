package testmodule

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestTheFirstTestPassesAndFindsABugThatItsCommentSuggests(t *testing.T) {
	t.Setenv("GOWORK", "off")
	made := mustInit(t, shop.write(t, tempDir(t)), checkout(t))
	run(t, made.Dir, "go", "test", ".", "-simtest.runs=20")

	files{"first_test.go": strings.Replace(firstTest, "if id > state.LastID {", "{", 1)}.write(t, made.Dir)
	if out, err := try(made.Dir, "go", "test", "-vet=off"); err == nil || !strings.Contains(out, "the balance is") {
		t.Errorf("without the check for a retry, got %v:\n%s", err, out)
	}
}

func TestTheModulesOwnUsersAreUnaffected(t *testing.T) {
	isolate(t)
	const module = "shop.example/shop.git"
	dir := shop.write(t, t.TempDir())
	mustInit(t, dir, stub.write(t, t.TempDir()))
	publish(t, dir, "https://shop.example/shop")
	run(t, dir, "git", "tag", "v1.0.0")

	user := files{"go.mod": "module user\n", "user.go": "package user\n\nimport _ \"" + module + "\"\n"}.write(t, t.TempDir())
	run(t, user, "go", "get", module+"@v1.0.0")
	run(t, user, "go", "mod", "tidy")
	if all := run(t, user, "go", "list", "-m", "all"); all != "user\n"+module+" v1.0.0" {
		t.Errorf("the user depends on:\n%s", all)
	}
	t.Setenv("GOBIN", t.TempDir())
	run(t, user, "go", "install", module+"/cmd/shop@v1.0.0")
}

func TestInternalPackagesCanBeImportedAtOnceAndNoFileChanges(t *testing.T) {
	isolate(t)
	const (
		usesLib  = "package stock\n\nimport _ \"lib.example/lib\"\n"
		needsLib = "module shop\ngo 1.21\nrequire lib.example/lib v1.0.0\n"
	)
	for name, c := range map[string]struct {
		module string
		files  files  // around the module, which is in shop
		has    string // in the nested go.mod or the notes
	}{
		"no dot, and an old go line": {"shop", files{"shop/go.mod": "module shop\ngo 1.13\n"}, "go 1.27.0\n"},
		"no go line":                 {"shop", files{"shop/go.mod": "module shop\n"}, "shop => ..\n"},
		"major version": {"shop.example/shop/v2", files{"shop/go.mod": "module shop.example/shop/v2\n"},
			"module shop.example/shop/v2/simtests\n"},
		"gopkg.in": {"gopkg.in/shop.v3", files{"shop/go.mod": "module gopkg.in/shop.v3\n"}, "gopkg.in/shop.v3 v3.0.0"},
		"CRLF": {"shop", files{"shop/go.mod": "// a shop\r\nmodule \"shop\"\r\n\r\ngo 1.21\r\n", "shop/go.sum": "\r\n"},
			"shop/simtests\n"},
		"exclude": {"shop", files{"shop/go.mod": "module shop\nexclude lib.example/lib v1.1.0\n"}, "exclude lib.example/lib v1.1.0"},
		"relative replace": {"shop", files{
			"shop/go.mod":                  needsLib + "replace lib.example/lib v1.0.0 => \"../my lib\"\n",
			"shop/internal/stock/stock.go": usesLib,
		}, `lib.example/lib v1.0.0 => "../../my lib"`},
		"vendor": {"shop", files{"shop/go.mod": "module shop\ngo 1.21\n", "shop/vendor/modules.txt": ""}, "vendor folder"},
		"workspace": {"shop", files{
			"go.work":                      "go 1.21\nuse ./shop\nuse \"./my lib\"\n",
			"shop/go.mod":                  "module shop\ngo 1.21\n",
			"shop/internal/stock/stock.go": usesLib,
		}, "simtests/go.work"},
		"a workspace's replace wins": {"shop", files{
			"go.work":                      "go 1.21\nuse ./shop\nreplace lib.example/lib => \"./my lib\"\n",
			"shop/go.mod":                  needsLib + "replace lib.example/lib => ./gone\n",
			"shop/internal/stock/stock.go": usesLib,
		}, `lib.example/lib => "../../my lib"`},
	} {
		t.Run(name, func(t *testing.T) {
			top := tempDir(t)
			stub.write(t, filepath.Join(top, "quorum lab"))
			shop.write(t, filepath.Join(top, "shop"))
			files{"go.mod": "module lib.example/lib\ngo 1.21\n", "lib.go": "package lib\n"}.write(t, filepath.Join(top, "my lib"))
			before := snapshot(t, c.files.write(t, top))

			made := mustInit(t, filepath.Join(top, "shop", "cmd"), "../../quorum lab")
			after := snapshot(t, top)
			told := after["shop/simtests/go.mod"] + strings.Join(made.Notes, "\n")
			if !strings.Contains(told, c.has) || !strings.Contains(told, `quorumlab => "../../quorum lab"`) {
				t.Errorf("want %q and a relative path to the clone in:\n%s", c.has, told)
			}
			maps.DeleteFunc(after, func(name, _ string) bool { return strings.HasPrefix(name, "shop/simtests") })
			if !maps.Equal(before, after) {
				t.Errorf("files outside simtests changed from\n%q\nto\n%q", before, after)
			}
			files{"own/own.go": "package own\n\nimport _ \"" + c.module + "/internal/stock\"\n"}.write(t, made.Dir)
			run(t, made.Dir, "go", "build", "./own")
		})
	}
}

func TestTheParentsDownloadedDependenciesAreReadyToo(t *testing.T) {
	isolate(t)
	lib := files{"go.mod": "module lib.example/lib.git\n", "lib.go": "package lib\n"}.write(t, t.TempDir())
	publish(t, lib, "https://lib.example/lib")
	dir := shop.write(t, t.TempDir())
	files{"internal/stock/stock.go": "package stock\n\nimport _ \"lib.example/lib.git\"\n"}.write(t, dir)
	run(t, dir, "go", "get", "lib.example/lib.git@trunk")

	made := mustInit(t, dir, stub.write(t, t.TempDir()))
	want := []string{".", ".gitignore", "first_test.go", "go.mod", "go.sum"}
	if got := slices.Sorted(maps.Keys(snapshot(t, made.Dir))); !slices.Equal(got, want) {
		t.Errorf("got the files %q, want %q", got, want)
	}
	run(t, made.Dir, "go", "build", "shop.example/shop.git/internal/stock")
}

func TestAPackageThatIsWrittenLaterCanBeImported(t *testing.T) {
	isolate(t)
	dir := files{"go.mod": "module shop\ngo 1.27.0\n"}.write(t, t.TempDir())
	made := mustInit(t, dir, stub.write(t, t.TempDir()))
	files{"internal/stock/stock.go": "package stock\n"}.write(t, dir)
	run(t, made.Dir, "go", "build", "shop/internal/stock")
}

func TestTheDefaultSourceIsTheOneInTheUsersGoMod(t *testing.T) {
	isolate(t)
	top := t.TempDir()
	stub.write(t, filepath.Join(top, "lab"))
	dir := files{"go.mod": "module shop\ngo 1.27.0\nrequire quorumlab v0.0.0\nreplace quorumlab => ../lab\n"}.write(t, top+"/shop")
	made := mustInit(t, dir, "")
	told := snapshot(t, made.Dir)["go.mod"] + strings.Join(made.Notes, "\n")
	if !strings.Contains(told, "quorumlab => ../../lab\n") || !strings.Contains(told, "-droprequire=quorumlab") {
		t.Errorf("want the same clone, and how to drop the requirement:\n%s", told)
	}
}

func TestAFailureSaysWhyAndChangesNothing(t *testing.T) {
	isolate(t)
	lab := stub.write(t, t.TempDir())
	publish(t, lab, "https://git.example/lab")
	const goMod = "module shop\ngo 1.21\n"
	for name, c := range map[string]struct {
		files          files
		in, from, want string
	}{
		"no go.mod":      {files{}, ".", lab, "go mod init"},
		"bad go.mod":     {files{"go.mod": "module shop\nnonsense\n"}, ".", lab, "go.mod:2"},
		"no module line": {files{"go.mod": "go 1.21\n"}, ".", lab, "no module line"},
		"bad go.work":    {files{"go.mod": goMod, "go.work": "use ./gone\n"}, ".", lab, "GOWORK=off"},
		"folder exists":  {files{"go.mod": goMod, "simtests/a.go": "package a"}, ".", lab, "already exists"},
		"file exists":    {files{"go.mod": goMod, "simtests": "text"}, ".", lab, "already exists"},
		"in simtests":    {files{"simtests/go.mod": "module shop/simtests\n"}, "simtests", lab, "already a test module"},
		"in Quorumlab":   {stub, ".", lab, "Quorumlab itself"},
		"no source":      {files{"go.mod": goMod}, ".", "", "no source given"},
		"no such folder": {files{"go.mod": goMod}, ".", "../gone", "does not exist"},
		"clone with ref": {files{"go.mod": goMod}, ".", lab + "@trunk", "only a URL takes @REF"},
		"not the root":   {files{"go.mod": goMod}, ".", lab + "/protocols", "has no go.mod"},
		"other module":   {files{"go.mod": goMod}, ".", ".", "but the module shop"},
		"old clone":      {files{"go.mod": goMod, "old/go.mod": stub["go.mod"]}, ".", "old", "without package simtest"},
		"no repository":  {files{"go.mod": goMod}, ".", "https://git.example/lab/gone", "cannot read the repository"},
		"no such ref":    {files{"go.mod": goMod}, ".", "https://git.example/lab@main", `no branch or tag "main"`},
		"no such commit": {files{"go.mod": goMod}, ".", "https://git.example/lab@0123456789ab", "cannot download"},
		"tidy fails":     {files{"go.mod": goMod, "a.go": "package a\nimport _ \"gone.test/a\"\n"}, ".", lab, "gone.test/a"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := c.files.write(t, t.TempDir())
			before := snapshot(t, dir)
			_, err := Init(t.Context(), filepath.Join(dir, c.in), c.from)
			if err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %v, want %q", err, c.want)
			}
			if after := snapshot(t, dir); !maps.Equal(before, after) {
				t.Errorf("the files changed from\n%q\nto\n%q", before, after)
			}
		})
	}
}

func TestWithoutGoTheErrorSaysWhereToGetIt(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	if _, err := Init(t.Context(), t.TempDir(), "."); err == nil || !strings.Contains(err.Error(), "https://go.dev/dl") {
		t.Errorf("got %v", err)
	}
}

// canceledOnceExists is a context that is canceled as soon as it is asked after path was created.
type canceledOnceExists struct {
	context.Context
	cancel func()
	path   string
}

func (c canceledOnceExists) Done() <-chan struct{} {
	if _, err := os.Stat(c.path); err == nil {
		c.cancel()
	}
	return c.Context.Done()
}

func TestAnInterruptLeavesNothingBehind(t *testing.T) {
	isolate(t)
	dir := shop.write(t, t.TempDir())
	before := snapshot(t, dir)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	_, err := Init(canceledOnceExists{ctx, cancel, filepath.Join(dir, folder)}, dir, stub.write(t, t.TempDir()))
	if after := snapshot(t, dir); err == nil || err.Error() != "interrupted" || !maps.Equal(before, after) {
		t.Errorf("got %v and the files %q", err, after)
	}
}
