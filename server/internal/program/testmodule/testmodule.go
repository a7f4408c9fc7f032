// Package testmodule is quorumlab init: it writes a nested Go module for tests that use package simtest.
//
// The module path "quorumlab" resolves only through a replace directive, and Go ignores those in a dependency. A module that
// requires Quorumlab therefore breaks go mod tidy and go install for its own users. They never download a nested module.
package testmodule

import (
	"cmp"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"go/version"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

const (
	folder    = "simtests"  // of the nested module, in the root of the user's
	quorumlab = "quorumlab" // the module path
)

//go:embed first_test.go.txt
var firstTest string

// ErrNoSource means that no source was given, and that the user's go.mod names none.
var ErrNoSource = errors.New("no source given; give the Git URL that you cloned Quorumlab from, or the path of your clone")

// A Result describes the new module.
type Result struct {
	Dir   string   // absolute
	Notes []string // paragraphs that the user should read
}

// Init writes the nested module of the module that contains dir, which must be absolute. from is Quorumlab's Git URL, a clone's
// path, or "" for the one that the user's go.mod names. Init changes no existing file, and leaves nothing behind if it fails or
// ctx is canceled. Neither the result nor an error contains the URL's credentials.
func Init(ctx context.Context, dir, from string) (Result, error) {
	parent, err := findProject(ctx, dir)
	if err != nil {
		return Result{}, err
	}
	src, err := chooseSource(parent, dir, from)
	if err != nil {
		return Result{}, err
	}
	nested := filepath.Join(parent.root, folder)
	err = os.Mkdir(nested, 0o777)
	if errors.Is(err, fs.ErrExist) {
		return Result{}, fmt.Errorf("%s already exists, and init overwrites nothing; rename or remove it first", nested)
	}
	if err != nil {
		return Result{}, fmt.Errorf("cannot create the test module: %w", err)
	}
	err = fill(ctx, nested, parent, src)
	if err == nil {
		return Result{Dir: nested, Notes: append(src.notes(), parent.notes()...)}, nil
	}
	if ctx.Err() != nil {
		err = errors.New("interrupted")
	}
	return Result{}, errors.Join(err, os.RemoveAll(nested))
}

// fill writes the module into the empty folder dir.
func fill(ctx context.Context, dir string, parent *project, src source) error {
	goMod := fmt.Sprintf("// A module of its own, so that the parent module's users don't depend on Quorumlab.\nmodule %q\n",
		parent.Module.Path+"/"+folder)
	err := errors.Join(
		write(dir, "go.mod", goMod),
		write(dir, "first_test.go", firstTest),
		write(dir, ".gitignore", "simtest-failures/\n"))
	if err != nil {
		return err
	}
	t := tool{dir: dir, env: append(parent.privateEnv(src.modulePath()), "GOWORK=off")}
	lib, err := src.locate(ctx, t)
	if err != nil {
		return err
	}
	goLine := laterGo(lib.goLine, parent.Go)
	if _, err := t.run(ctx, "go", editArguments(dir, parent, lib, goLine)...); err != nil {
		return err
	}
	if err := joinChecksums(dir, parent.root, lib.dir); err != nil {
		return err
	}
	if err := tidy(ctx, t, parent.Module.Path); err != nil {
		return fmt.Errorf("cannot resolve the test module's dependencies: %w\n"+
			"Check that `go mod tidy` works in %s, and that GOPRIVATE lists your private hosts", err, parent.root)
	}
	if parent.workFile == "" {
		return nil
	}
	// Go uses the nearest go.work, and refuses a module that it doesn't list. Joining the user's would raise their versions.
	tidied, err := readGoMod(ctx, t, dir)
	if err != nil {
		return err
	}
	return write(dir, "go.work", "// Keeps this module out of the workspace around it.\ngo "+tidied.Go+"\n\nuse .\n")
}

// editArguments returns the go command that writes the directives of the module in dir. Go obeys replace and exclude only in the
// main module, so the parent's are repeated. Of two replacements of one module, the later wins.
func editArguments(dir string, parent *project, lib library, goLine string) []string {
	own := parent.Module.Path
	args := []string{"mod", "edit", "-go=" + goLine, "-require=" + own + "@" + firstVersion(own), "-require=quorumlab@v0.0.0"}
	for _, excluded := range parent.Exclude {
		args = append(args, "-exclude="+excluded.String())
	}
	for _, r := range parent.replacements {
		args = append(args, "-replace="+r.Old.String()+"="+r.target(dir))
	}
	return append(args, "-replace="+own+"=..", "-replace=quorumlab="+lib.target(dir))
}

var majorSuffix = regexp.MustCompile(`^gopkg\.in/.*\.(v\d+)(?:-unstable)?$|/(v\d+)$`)

// firstVersion returns the lowest version that a module path allows, such as v2.0.0 for example.com/shop/v2.
func firstVersion(path string) string {
	match := majorSuffix.FindStringSubmatch(path)
	if match == nil {
		return "v0.0.0"
	}
	return cmp.Or(match[1], match[2]) + ".0.0"
}

// laterGo returns the later of two go lines, such as "1.27.0". Either may be empty.
func laterGo(a, b string) string {
	if version.Compare("go"+a, "go"+b) < 0 {
		return b
	}
	return a
}

// joinChecksums starts the go.sum in dir from those of other modules, so that Go checks downloads against what they trust.
func joinChecksums(dir string, modules ...string) error {
	var all strings.Builder
	for _, module := range modules {
		sums, err := os.ReadFile(filepath.Join(module, "go.sum"))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		all.Write(sums)
		all.WriteString("\n")
	}
	return write(dir, "go.sum", all.String())
}

// tidy runs go mod tidy as if the tests imported every package of the parent module. Otherwise it would drop that module and its
// dependencies, and the user's first import would not compile.
func tidy(ctx context.Context, t tool, parentPath string) error {
	const (
		importLine = `{{if and (ne .Name "main") (or .GoFiles .CgoFiles)}}import _ "{{.ImportPath}}"{{end}}`
		temporary  = "imports_test.go"
	)
	imports, err := t.run(ctx, "go", "list", "-mod=mod", "-e", "-find", "-f", importLine, parentPath+"/...")
	if err != nil {
		return err
	}
	if err := write(t.dir, temporary, "package "+folder+"\n"+imports); err != nil {
		return err
	}
	if _, err := t.run(ctx, "go", "mod", "tidy"); err != nil {
		return err
	}
	if strings.TrimSpace(imports) == "" { // the parent has no package yet, so it was dropped all the same
		if _, err := t.run(ctx, "go", "mod", "edit", "-require="+parentPath+"@"+firstVersion(parentPath)); err != nil {
			return err
		}
	}
	return os.Remove(filepath.Join(t.dir, temporary))
}

func write(dir, name, text string) error {
	return os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666)
}
