package testmodule

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// A project is the user's module.
type project struct {
	modFile
	root         string
	workFile     string        // the go.work that applies to it, or ""
	replacements []replacement // all that apply to it, in rising order of precedence

	noProxy, noSumDB string // the values of GONOPROXY and GONOSUMDB, which default to GOPRIVATE
}

// findProject reads the module that contains dir.
func findProject(ctx context.Context, dir string) (*project, error) {
	t := tool{dir: dir}
	var env struct{ GOMOD, GOWORK, GONOPROXY, GONOSUMDB string }
	if err := t.goJSON(ctx, &env, "env", "-json", "GOMOD", "GOWORK", "GONOPROXY", "GONOSUMDB"); err != nil {
		return nil, err
	}
	switch env.GOMOD {
	case "":
		return nil, errors.New("cannot find your module, because GO111MODULE is off; unset it")
	case os.DevNull:
		return nil, fmt.Errorf("no go.mod in %s or above it; run init inside your module, or create one with `go mod init NAME`", dir)
	}
	p := &project{root: filepath.Dir(env.GOMOD), noProxy: env.GONOPROXY, noSumDB: env.GONOSUMDB}
	var err error
	if p.modFile, err = readGoMod(ctx, t, p.root); err != nil {
		return nil, fmt.Errorf("cannot read %s; fix it first: %w", env.GOMOD, err)
	}
	if err := p.check(); err != nil {
		return nil, err
	}
	p.replacements = p.Replace
	if env.GOWORK == "" || env.GOWORK == "off" {
		return p, nil
	}
	p.workFile = env.GOWORK
	if err := p.addWorkspace(ctx, t); err != nil {
		return nil, fmt.Errorf("cannot read the workspace %s; fix it, or set GOWORK=off: %w", p.workFile, err)
	}
	return p, nil
}

// check refuses a module that should not get a nested one.
func (p *project) check() error {
	path := p.Module.Path
	isTestModule := filepath.Base(p.root) == folder && strings.HasSuffix(path, "/"+folder)
	switch {
	case path == "":
		return fmt.Errorf("the go.mod in %s has no module line; add one with `go mod edit -module=NAME`", p.root)
	case path == quorumlab:
		return fmt.Errorf("%s is Quorumlab itself; run init inside the module that you want to test", p.root)
	case isTestModule:
		return fmt.Errorf("%s is already a test module; run `go test ./...` in it", p.root)
	}
	return nil
}

// addWorkspace expresses the workspace as replacements, so that the tests build the same code as the user's module does.
func (p *project) addWorkspace(ctx context.Context, t tool) error {
	work, err := readModFile(ctx, t, "work", p.workFile)
	if err != nil {
		return err
	}
	base := filepath.Dir(p.workFile)
	var members, inherited []replacement
	isMember := false
	for _, use := range work.Use {
		dir := resolve(base, use.DiskPath)
		if dir == p.root {
			isMember = true
			continue
		}
		if dir == filepath.Join(p.root, folder) {
			continue
		}
		member, err := readGoMod(ctx, t, dir)
		if err != nil {
			return err
		}
		inherited = append(inherited, member.Replace...)
		members = append(members, replacement{moduleVersion{Path: member.Module.Path}, moduleVersion{Path: use.DiskPath}, base})
	}
	if isMember {
		p.replacements = slices.Concat(inherited, p.Replace, work.Replace, members)
	}
	return nil
}

// privateEnv returns the environment in which Go fetches a module from its repository, and tells no public service its path.
// It returns nil for "".
func (p *project) privateEnv(modulePath string) []string {
	if modulePath == "" {
		return nil
	}
	return []string{"GONOPROXY=" + modulePath + "," + p.noProxy, "GONOSUMDB=" + modulePath + "," + p.noSumDB}
}

// notes returns what the user should know about their own module.
func (p *project) notes() (notes []string) {
	if slices.ContainsFunc(p.Require, func(m moduleVersion) bool { return m.Path == quorumlab }) {
		notes = append(notes, "Your own go.mod requires quorumlab, which breaks `go mod tidy` for your module's users.\n"+
			"Move the code that imports it to simtests, then run this in your module's root:\n"+
			"    go mod edit -droprequire=quorumlab -dropreplace=quorumlab\n    go mod tidy")
	}
	if _, err := os.Stat(filepath.Join(p.root, "vendor", "modules.txt")); err == nil {
		notes = append(notes, "The tests don't use your vendor folder. Go downloads their dependencies instead.")
	}
	if p.workFile == "" {
		return notes
	}
	if os.Getenv("GOWORK") == p.workFile {
		return append(notes, "GOWORK names a workspace that lacks the test module. Set GOWORK=off to run the tests.")
	}
	return append(notes, "simtests/go.work keeps the tests out of your workspace, whose versions they would raise.")
}
