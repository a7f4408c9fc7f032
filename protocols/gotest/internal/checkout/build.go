package checkout

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/protocols/gotest/internal/instrument"
	"quorumlab/protocols/gotest/internal/seeded"
	"quorumlab/protocols/internal/gocmd"
)

// sources are the checkout's own files that a test binary is made of.
type sources struct {
	files   map[string]*instrument.File // by path; nil for one with a syntax error
	usesNet bool
	broken  bool // the compiler will have something to say
}

func (c *checkout) build(ctx context.Context) (string, error) {
	library, err := seeded.Overlay(c.goRoot)
	if err != nil {
		return "", wrongRelease("this one differs from it: " + err.Error())
	}
	s := &sources{files: map[string]*instrument.File{}}
	if err := c.list(ctx, s, "-test", "."); err != nil {
		return "", err
	}
	daemons, err := c.addDaemons(ctx, s)
	if err != nil {
		return "", err
	}
	overlay := maps.Clone(library)
	var hooked []string
	for path, f := range s.files {
		if f == nil {
			continue
		}
		f.Instrument()
		if hooked = append(hooked, f.Hooked...); len(f.Hooked) > 0 && s.usesNet {
			f.Import("_", "socket")
		}
		if name, ok := daemons[path]; ok {
			f.AsDaemon(name, c.name+"_test")
			path = filepath.Join(c.dir, name+"_daemon_test.go")
		}
		if text, edited := f.Text(); edited {
			overlay[path] = text
		}
	}
	if err := c.checkEdition(hooked); err != nil && !s.broken {
		return "", err
	}
	binary := filepath.Join(c.temp, "test")
	err = c.compile(ctx, binary, overlay)
	if err != nil && ctx.Err() == nil {
		return "", c.explain(ctx, library, err)
	}
	return binary, err
}

func (c *checkout) compile(ctx context.Context, binary string, overlay gocmd.Overlay) error {
	flag, err := overlay.Write(c.temp)
	if err != nil {
		return err
	}
	return c.goCommand.Compile(ctx, binary, ".", "test", "-c", "-vet=off", "-tags="+seeded.Tags, "-gcflags=all=-dwarf=false", "-ldflags=-s -w", flag)
}

// explain returns the compiler's errors for the source as it is. If there are none, the hooks do not fit it. The seeded library has
// just been compiled, and the ordinary one may not be.
func (c *checkout) explain(ctx context.Context, library gocmd.Overlay, withHooks error) error {
	if err := c.compile(ctx, os.DevNull, library); err != nil {
		return err
	}
	return fmt.Errorf("%s builds, but not with Quorumlab's hooks in it; if you changed labrpc or the tester, restore the course's files:\n%s",
		c.name, withHooks.Error())
}

func (c *checkout) checkEdition(hooked []string) error {
	missing := slices.DeleteFunc(instrument.Network(), func(part string) bool { return slices.Contains(hooked, part) })
	switch {
	case len(hooked) == 0:
		return fmt.Errorf("the tests of package %s do not use the course's labrpc, so they can't run here; this command is for the Raft, "+
			"key-value and sharding labs of MIT 6.5840 (2020 to 2026) and COS 418, and not for MapReduce", c.name)
	case len(missing) > 0:
		return fmt.Errorf("unknown edition of the labs: its labrpc lacks %s as the editions from 2020 to 2026 have it; if you changed "+
			"labrpc.go, restore the course's file, and otherwise use go test", strings.Join(missing, ", "))
	}
	return nil
}

// list adds the checkout's own files that some packages or files depend on.
func (c *checkout) list(ctx context.Context, s *sources, args ...string) error {
	flags := []string{"list", "-e", "-deps", "-json=ImportPath,Dir,GoFiles,Standard,Module,Incomplete"}
	listing, err := c.goCommand.Run(ctx, slices.Concat(flags, args)...)
	if err != nil {
		return err
	}
	for decoder := json.NewDecoder(strings.NewReader(listing)); decoder.More(); {
		var p struct {
			ImportPath, Dir      string
			GoFiles              []string
			Standard, Incomplete bool
			Module               *struct{ Main bool }
		}
		if err := decoder.Decode(&p); err != nil {
			return fmt.Errorf("reading the output of go list: %w", err)
		}
		s.usesNet, s.broken = s.usesNet || p.ImportPath == "net", s.broken || p.Incomplete
		if p.Standard || p.Module != nil && !p.Module.Main || strings.HasSuffix(p.ImportPath, ".test") {
			continue
		}
		for _, name := range p.GoFiles {
			if err := s.add(filepath.Join(p.Dir, name)); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *sources) add(path string) error {
	if _, known := s.files[path]; known {
		return nil
	}
	text, err := os.ReadFile(path)
	s.files[path] = instrument.Parse(path, string(text))
	s.broken = s.broken || s.files[path] == nil
	return err
}

// addDaemons finds the programs that a tester starts as servers: those in the folder main whose names it has as strings. It returns
// those names by the programs' paths.
func (c *checkout) addDaemons(ctx context.Context, s *sources) (map[string]string, error) {
	files := slices.DeleteFunc(slices.Collect(maps.Values(s.files)), func(f *instrument.File) bool { return f == nil })
	starters := slices.DeleteFunc(slices.Clone(files), func(f *instrument.File) bool { return !f.StartsProcesses() })
	if c.root == "" || len(starters) == 0 {
		return nil, nil
	}
	programs, _ := os.ReadDir(filepath.Join(c.root, "main")) // without that folder there are none
	daemons := map[string]string{}
	for _, f := range files {
		for _, name := range f.Strings() {
			if slices.ContainsFunc(programs, func(e os.DirEntry) bool { return e.Name() == name+".go" }) {
				daemons[filepath.Join(c.root, "main", name+".go")] = name
			}
		}
	}
	for path := range daemons {
		if err := c.list(ctx, s, path); err != nil {
			return nil, err
		}
	}
	for _, f := range starters {
		if len(daemons) > 0 && slices.ContainsFunc(f.Strings(), func(value string) bool { return strings.HasSuffix(value, "main") }) {
			f.ReplaceExec()
		}
	}
	return daemons, nil
}
