package experiment_test

import (
	"flag"
	"io/fs"
	"os"
	"os/exec"
	"strings"
	"testing"

	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/analysis/experiment"
	"quorumlab/protocols/enginetest/testinput"
)

var trials = flag.Uint64("trials", 2_500, "maximum number of trials per published value; 0 runs as many as the experiment specifies")

// This runs each experiments/NAME.txt in the protocols' folders.
func TestEveryExperimentGivesWhatWasPublished(t *testing.T) {
	found := 0
	for _, p := range all.Protocols() {
		files := protocols.Scenarios(p.Protocol.Name)
		names, err := fs.Glob(files, "experiments/*.txt")
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range names {
			found++
			t.Run(p.Protocol.Name+"/"+name, func(t *testing.T) {
				text, err := fs.ReadFile(files, name)
				if err != nil {
					t.Fatal(err)
				}
				e, err := experiment.Parse(string(text), all.Protocol)
				if err != nil {
					t.Fatal(err)
				}
				n := *trials
				if e.Within != nil {
					n = min(n, e.Within.Trials)
				}
				experiment.Holds(t, e, n)
			})
		}
	}
	if found == 0 {
		t.Error("found no experiments")
	}
}

func TestInitiallyLoadedModulesDoNotLinkExperiments(t *testing.T) {
	testinput.WasmPackages(t, "../../../wasm/cmd/core", "../../../wasm/cmd/raft")
	list := exec.Command("go", "list", "-deps", "../../../wasm/cmd/core", "../../../wasm/cmd/raft")
	list.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	out, err := list.Output()
	if err != nil {
		t.Fatal(err)
	}
	if deps := string(out); !strings.Contains(deps, "quorumlab/protocols/scenario\n") || strings.Contains(deps, "quorumlab/protocols/analysis/experiment\n") {
		t.Errorf("got %s", deps)
	}
}
