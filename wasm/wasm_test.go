// Package wasm_test holds the modules to the engines that they were made of: the same run, to the last bit.
package wasm_test

import (
	"bufio"
	"encoding/json"
	"flag"
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/analysis/export"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/modules"
)

var every = flag.Bool("every", false, "run every scenario to its end, not only its first thousands of events")

// someAsked is how often a module is asked for more of a run where no run goes to its end.
const someAsked = 3

// exportedTime is how much of each run is exported, in microseconds.
const exportedTime = 300_000

// A module is one that runs in Node.
type module struct {
	in  io.Writer
	out *bufio.Reader
	pid int
}

func start(t testing.TB, name string) *module {
	t.Helper()
	return startFor(t, t, name)
}

// startFor starts a module in test t and stops it when test owner ends.
func startFor(t, owner testing.TB, name string) *module {
	t.Helper()
	prereq.Require(t, prereq.Node)
	script, err := modules.Exec()
	if err != nil {
		t.Fatal(err)
	}
	testinput.Files(t, "testdata/drive.mjs")
	cmd := exec.Command("node", "testdata/drive.mjs", script, compiled(t, name))
	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	var said strings.Builder
	cmd.Stderr = &said
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	owner.Cleanup(func() {
		_ = in.Close()
		if err := cmd.Wait(); err != nil {
			owner.Errorf("the module ended: %v\n%s", err, said.String())
		}
	})
	return &module{in, bufio.NewReaderSize(out, 1<<20), cmd.Process.Pid}
}

func (m *module) Handle(request []byte) []byte {
	line, err := json.Marshal(string(request))
	if err != nil {
		panic(err)
	}
	if _, err := m.in.Write(append(line, '\n')); err != nil {
		return nil
	}
	answer, err := m.out.ReadBytes('\n')
	if err != nil {
		return nil
	}
	return answer[:len(answer)-1]
}

// scenarios are all that are built in, by name.
func scenarios(t *testing.T, entries []registry.Entry) map[string]string {
	t.Helper()
	var lib protocols.Library
	for _, e := range entries {
		if err := lib.AddProtocol(e.Protocol.Name); err != nil {
			t.Fatal(err)
		}
	}
	if err := lib.AddLessons(lessons.Files); err != nil {
		t.Fatal(err)
	}
	lookup := func(name string) *engine.Protocol { return registry.Named(entries, name) }
	texts := map[string]string{}
	for _, name := range lib.Names() {
		text, _ := lib.Text(name)
		if _, err := scenario.Parse(text, lookup); err != nil {
			if strings.HasPrefix(name, "lesson/") {
				continue // of a protocol that is not in this module
			}
			t.Fatalf("%s: %v", name, err)
		}
		texts[name] = text
	}
	return texts
}

type answer struct {
	Count  int
	Hash   string
	Text   string
	Branch string
	More   bool
	Error  *struct{ Text string }

	Branches []struct{ Name string }
}

// hashes carries a scenario out, and gives the checksum of an export, event count and hash of each of its branches, and the picture at its end.
func hashes(t *testing.T, handle func([]byte) []byte, text string) []string {
	t.Helper()
	ask := func(request string) (a answer, raw string) {
		t.Helper()
		b := handle([]byte(request))
		if err := json.Unmarshal(b, &a); err != nil {
			t.Fatalf("%.80q is answered with %q: %v", request, b, err)
		}
		if a.Error != nil {
			t.Fatalf("%.80q: %s", request, a.Error.Text)
		}
		return a, string(b)
	}
	a, told := ask("open 1 events=3000\n" + text)
	hs := []string{fmt.Sprintf("told %08x", crc32.ChecksumIEEE([]byte(told)))}
	for asked := 1; a.More && (asked < someAsked || *every); asked++ {
		a, told = ask("more 1 events=3000")
		hs = append(hs, fmt.Sprintf("told %08x", crc32.ChecksumIEEE([]byte(told))))
	}
	// One format per scenario, and only the start of the run, keeps this quick.
	format := export.Formats()[len(text)%len(export.Formats())]
	_, exported := ask(fmt.Sprintf("export 1 %s to=%d", format, exportedTime))
	hs = append(hs, fmt.Sprintf("%s %08x", format, crc32.ChecksumIEEE([]byte(exported))))
	for _, b := range a.Branches {
		x, _ := ask("switch 1 " + b.Name)
		_, frame := ask(fmt.Sprintf("frame 1 %d", x.Count))
		_, replay := ask(fmt.Sprintf("frame 1 %d", x.Count/2))
		hs = append(hs, fmt.Sprintf("%s: %d events, %s\n%s\n%s", b.Name, x.Count, x.Hash, frame, replay))
	}
	return hs
}

// The subtests are MODULE/PROTOCOL/SCENARIO and MODULE/lesson/LESSON/FIGURE. A module starts only if one of its subtests runs.
func TestEachScenarioIsTheSameRunNativelyAndAsWebAssembly(t *testing.T) {
	for _, m := range all.Modules() {
		t.Run(m.Name, func(t *testing.T) {
			// The module of etcd/raft has the protocols of core as well; once is enough.
			family, least := m.Name, 4
			if m.Name == all.SystemRaftModule {
				family, least = all.SystemModule, 2
			}
			texts := scenarios(t, slices.DeleteFunc(slices.Clone(m.Protocols), func(e registry.Entry) bool { return e.Module != family }))
			maps.DeleteFunc(texts, func(_, text string) bool { return all.ModuleFor(family, text) != m.Name })
			if len(texts) < least {
				t.Fatalf("expected more than %d scenarios", len(texts))
			}
			names := sampled(texts)
			if registry.Named(m.Protocols, "etcd") != nil { // its built-in scenarios take minutes to be busy enough for summaries
				names, texts["etcd/busy"] = append(names, "etcd/busy"), "cluster etcd\nrun 4s\nload c1 call every=5ms\nrun 2s\n"
			}
			compareWithNative(t, m, names, texts)
		})
	}
	// A starter has the same native counterpart as the full modules, so it also agrees with them.
	for _, starter := range modules.Starters() {
		t.Run(starter, func(t *testing.T) {
			entries := starterEntries(starter)
			texts := scenarios(t, entries)
			names := sampled(texts)
			for _, e := range entries {
				if sandbox := e.Protocol.Sandbox; sandbox != nil {
					name := e.Protocol.Name + "/sandbox"
					names, texts[name] = append(names, name), sandbox.Scenario
				}
			}
			compareWithNative(t, all.Holding{Name: starter, Protocols: entries}, names, texts)
		})
	}
}

// sampled returns the names of the scenarios to compare.
func sampled(texts map[string]string) []string {
	names := slices.Sorted(maps.Keys(texts))
	if *every {
		return names
	}
	return testinput.Sample(names, 6)
}

// compareWithNative runs the named scenarios natively and in a module, each as a subtest.
func compareWithNative(t *testing.T, m all.Holding, names []string, texts map[string]string) {
	var wasm *module
	owner := t // of the module's process, which outlives each subtest
	native := bridge.New(registry.Engines(m.Protocols)).WithMasses()
	for _, name := range names {
		passed := t.Run(name, func(t *testing.T) {
			if wasm == nil {
				wasm = startFor(t, owner, m.Name)
			}
			want, got := hashes(t, native.Handle, texts[name]), hashes(t, wasm.Handle, texts[name])
			if strings.Join(got, "\n") != strings.Join(want, "\n") {
				t.Errorf("%s is another run as WebAssembly:\n%.300s\nnatively:\n%.300s", name, got, want)
			}
		})
		if !passed && wasm == nil {
			return // the module does not start
		}
	}
}
