package layouttest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const sampleAPI = `package lib

import "quorumlab/lib/internal/inner"

const (
	First Kind = iota
	Second
)

type Kind int

type Node interface{ Step(in int) }

type base struct{ ID string }

type Config struct {
	base
	Size int
}

func (Config) Valid() bool { return true }

type Moved struct{ N int }

var Default = Config{}

func Open(name string, m Moved) *inner.Handle { return nil }

func Pick[T any](all ...T) {}
`

const sampleInner = `package inner

type Handle struct{}

func (*Handle) Close() {}

type Target struct{ N int }
`

func writeFiles(t *testing.T, root string, files map[string]string) {
	t.Helper()
	for name, text := range files {
		file := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func TestEachKindOfAPIChangeGetsItsVerdict(t *testing.T) {
	const broken, added = "released API was removed or changed", recordCommand
	root := t.TempDir()
	write := func(old, new string) {
		writeFiles(t, root, map[string]string{
			"go.mod":                  "module quorumlab\n\ngo 1.24\n",
			"lib/lib.go":              strings.Replace(sampleAPI, old, new, 1),
			"lib/internal/inner/a.go": strings.Replace(sampleInner, old, new, 1),
			nextAPI:                   "",
		})
	}
	write("", "")
	release := strings.Join(listAPI(loadPublic(t, root), nil), "\n")
	writeFiles(t, root, map[string]string{strings.Replace(releasedAPI, "*", "1", 1): release})
	for name, c := range map[string]struct{ old, new, want string }{
		"a renamed parameter":             {"name string", "path string", ""},
		"a renamed type parameter":        {"[T any](all ...T)", "[E any](all ...E)", ""},
		"an unexported field":             {"Size int", "Size int; count int", ""},
		"a type that moved to internal":   {"type Moved struct{ N int }", "type Moved = inner.Target", ""},
		"a new function":                  {"func Pick", "func New() {}\nfunc Pick", added},
		"a new field":                     {"Size int", "Size, Max int", added},
		"a removed function":              {"func Pick", "func pick", broken},
		"another parameter type":          {"name string", "name []byte", broken},
		"a narrower constraint":           {"[T any]", "[T comparable]", broken},
		"a renumbered constant":           {"Second", "between\nSecond", broken},
		"a variable of another type":      {"= Config{}", "= &Config{}", broken},
		"a removed promoted field":        {"ID string", "id string", broken},
		"a pointer receiver":              {"(Config) Valid", "(*Config) Valid", broken},
		"a struct that is not comparable": {"Size int", "Size int; all []int", broken},
		"an internal type's method":       {"Close()", "Stop()", broken},
		"a new interface method":          {"Step(in int)", "Step(in int); Stop()", "neither gain nor lose a method"},
		"an interface that is sealed":     {"Step(in int)", "Step(in int); stop()", "neither gain nor lose a method"},
	} {
		if !strings.Contains(sampleAPI+sampleInner, c.old) {
			t.Fatalf("%s: the sample does not have %q", name, c.old)
		}
		write(c.old, c.new)
		got := strings.Join(checkAPI(t, root, false), "\n")
		if !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: expected %q, got %q", name, c.want, got)
		}
		if c.want == "" {
			continue
		}
		checkAPI(t, root, true)
		if after := checkAPI(t, root, false); (len(after) == 0) != (c.want == added) {
			t.Errorf("%s: after recording, got %q", name, after)
		}
	}
	write("", "")
	writeFiles(t, root, map[string]string{nextAPI: "lib func New()\n"})
	if got := strings.Join(checkAPI(t, root, false), "\n"); !strings.Contains(got, "out of date") {
		t.Errorf("a recorded name that is gone: got %q", got)
	}
}
