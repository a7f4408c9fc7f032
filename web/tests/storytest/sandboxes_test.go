package storytest

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/evanw/esbuild/pkg/api"

	"quorumlab/protocols/all"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/wasm/bridge"
	"quorumlab/web/tests/internal/testkit"
)

// A sandbox is played for Ms of real time, after an optional action.
type sandbox struct {
	Name   string `json:"name"`
	Module string `json:"module"`
	Text   string `json:"text"`
	Ms     int    `json:"ms"`
	Action string `json:"action"`
}

type playback struct {
	Changes, LongestStillMs, Restarts int
	Stopped                           bool
}

func play(t *testing.T, sandboxes []sandbox) map[string]playback {
	t.Helper()
	results := runScript[map[string]playback](t, "sandboxes.ts", sandboxes)
	if len(results) != len(sandboxes) {
		t.Fatalf("played %d of %d sandboxes", len(results), len(sandboxes))
	}
	return results
}

// runScript runs a script on the files of its input and its results, and answers its requests to the engines.
func runScript[T any](t *testing.T, source string, input any) (results T) {
	t.Helper()
	prereq.Require(t, prereq.Node)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	dir := t.TempDir()
	script, in, out := filepath.Join(dir, "play.mjs"), filepath.Join(dir, "in.json"), filepath.Join(dir, "out.json")
	bundle := testkit.Bundle(t, api.BuildOptions{EntryPoints: []string{source}, Format: api.FormatESModule, Platform: api.PlatformNode})
	list, err := json.Marshal(input)
	must(err)
	must(os.WriteFile(script, bundle[0].Contents, 0o600))
	must(os.WriteFile(in, list, 0o600))

	var stderr bytes.Buffer
	node := exec.CommandContext(t.Context(), "node", script, in, out)
	node.Stderr = &stderr
	responses, err := node.StdinPipe()
	must(err)
	requests, err := node.StdoutPipe()
	must(err)
	must(node.Start())
	engines := bridge.New(registry.Engines(all.Protocols())).WithMasses()
	for lines := json.NewDecoder(requests); lines.More(); {
		var line struct{ Request string }
		must(lines.Decode(&line))
		_, err := responses.Write(append(engines.Handle([]byte(line.Request)), '\n'))
		must(err)
	}
	if err := node.Wait(); err != nil {
		t.Fatalf("node: %v\n%s", err, &stderr)
	}
	written, err := os.ReadFile(out)
	must(err)
	must(json.Unmarshal(written, &results))
	return results
}

func TestNoSandboxStandsStillForTwoSeconds(t *testing.T) {
	var sandboxes []sandbox
	for _, e := range all.Protocols() {
		if box := e.Protocol.Sandbox; box != nil {
			sandboxes = append(sandboxes, sandbox{Name: e.Protocol.Name, Module: e.Module, Text: box.Scenario, Ms: 4000})
		}
	}
	for name, got := range play(t, sandboxes) {
		if got.Changes == 0 || got.LongestStillMs >= 2000 || got.Stopped || got.Restarts > 0 {
			t.Errorf("%s, in its first 4 s of playback: %+v", name, got)
		}
	}
}

func TestOnlyAnUntouchedSandboxRestartsBeforeTheEventLimit(t *testing.T) {
	text := strings.Replace(all.Protocol("kafka").Sandbox.Scenario, "cluster kafka", "cluster kafka limit=2000", 1)
	got := play(t, []sandbox{
		{Name: "untouched", Text: text, Ms: 600_000},
		{Name: "touched", Text: text, Ms: 600_000, Action: "crash n3"},
	})
	if p := got["untouched"]; p.Restarts != 1 || p.Stopped {
		t.Errorf("untouched: %+v, want a restart while it still plays", p)
	}
	if p := got["touched"]; p.Restarts != 0 || !p.Stopped {
		t.Errorf("after a crash: %+v, want it to stop at the limit", p)
	}
}
