package host

import (
	"context"
	"debug/buildinfo"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"quorumlab/protocols/internal/gocmd"
)

// IsGoBinary reports whether the file is an executable that the go command built.
func IsGoBinary(path string) bool {
	_, err := buildinfo.ReadFile(path)
	return err == nil
}

// Build compiles a main package, given as its folder or its only file, to the file out, for WASI or for this machine. The result
// depends neither on where the folder is nor on its state in version control. Errors quote the compiler.
func Build(ctx context.Context, source, out string, forWASI bool) error {
	dir, dirErr := filepath.Abs(source)
	out, outErr := filepath.Abs(out)
	if err := errors.Join(dirErr, outErr); err != nil {
		return err
	}
	target := "."
	if info, err := os.Stat(dir); err == nil && !info.IsDir() {
		dir, target = filepath.Dir(dir), "./"+filepath.Base(dir)
	}
	err := build(ctx, gocmd.Go{Dir: dir, Env: os.Environ()}, target, out, forWASI)
	failure, ran := errors.AsType[*gocmd.Error](err)
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return ctx.Err()
	case errors.Is(err, exec.ErrNotFound):
		return fmt.Errorf("cannot build %s: the go command is not in PATH; install Go, or name a compiled program", source)
	case ran && strings.Contains(failure.Output, "main redeclared"):
		return fmt.Errorf("cannot build %s: several of its files have a main function; name one of them", source)
	case ran && failure.Output != "":
		return fmt.Errorf("cannot build %s:\n%s", source, failure.Output)
	}
	return fmt.Errorf("cannot build %s: %w", source, err)
}

func build(ctx context.Context, goCommand gocmd.Go, target, out string, forWASI bool) error {
	native := goCommand.With("GOOS="+runtime.GOOS, "GOARCH="+runtime.GOARCH)
	if !forWASI {
		if _, err := dependencies(ctx, native, target); err != nil {
			return err
		}
		return native.Compile(ctx, out, target, "build")
	}
	err := buildForWASI(ctx, goCommand.ForWASI(), target, out)
	failure, ok := errors.AsType[*gocmd.Error](err)
	if !ok || failure.Package() == "" {
		return err
	}
	// An ordinary compile error is not to be blamed on WASI.
	if err := native.Compile(ctx, os.DevNull, target, "build"); err != nil {
		return err
	}
	return fmt.Errorf("package %s does not compile for WASI (GOOS=wasip1), which virtual time needs\n%s",
		failure.Package(), failure.Output)
}

// dependencies lists all that the target imports, directly or not. It refuses a library, for which go build would write
// an archive, and leaves other errors to the compiler.
func dependencies(ctx context.Context, goCommand gocmd.Go, target string) ([]string, error) {
	listing, err := goCommand.Run(ctx, "list", "-e", "-buildvcs=false", "-race=false", "-json=Name,Deps", target)
	if err != nil {
		return nil, err
	}
	var p struct {
		Name string
		Deps []string
	}
	if err := json.Unmarshal([]byte(listing), &p); err != nil {
		return nil, fmt.Errorf("reading the output of go list: %w", err)
	}
	if p.Name != "" && p.Name != "main" {
		return nil, fmt.Errorf("it holds package %s, which is not a program; name the folder of package main", p.Name)
	}
	return p.Deps, nil
}

func buildForWASI(ctx context.Context, goCommand gocmd.Go, target, out string) error {
	imported, err := dependencies(ctx, goCommand, target)
	if err != nil {
		return err
	}
	compile := func(command ...string) error {
		if slices.Contains(imported, "os/signal") {
			return buildWithoutSignals(ctx, goCommand, target, out, command)
		}
		return goCommand.Compile(ctx, out, target, command...)
	}
	err = compile("build")
	if failure, ok := errors.AsType[*gocmd.Error](err); !ok || !strings.Contains(failure.Output, "github.com/sirupsen/logrus") {
		return err
	}
	// Up to 1.9.3, logrus compiles for WASI only with the tag appengine. That changes other packages too, so it is a last resort.
	goFlags, err := goCommand.Run(ctx, "env", "GOFLAGS")
	if err != nil {
		return err
	}
	return compile("build", "-tags="+strings.Join(append(tagsIn(goFlags), "appengine"), ","))
}

// tagsIn returns the build tags in a value of GOFLAGS, which a -tags flag on the command line would replace.
func tagsIn(goFlags string) (tags []string) {
	for flag := range strings.FieldsSeq(goFlags) {
		if list, ok := strings.CutPrefix(strings.Trim(flag, `-'"`), "tags="); ok {
			tags = strings.FieldsFunc(list, func(r rune) bool { return r == ',' })
		}
	}
	return tags
}
