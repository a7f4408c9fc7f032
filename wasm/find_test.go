package wasm_test

import (
	"io/fs"
	"slices"
	"testing"

	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/all/registry"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/internal/trials"
	"quorumlab/wasm/modules"
)

func TestTheFindModuleHasEachSmallProtocolAndMatchesNativeCounts(t *testing.T) {
	find := start(t, modules.Find)
	for name, m := range map[string]*module{modules.Find: find, modules.RaftFind: start(t, modules.RaftFind)} {
		var held struct{ Protocols []struct{ Name string } }
		m.ask(t, &held, "list")
		var names, want []string
		for _, p := range held.Protocols {
			names = append(names, p.Name)
		}
		for _, e := range all.Protocols() {
			if (e.Module == all.Module) == (name == modules.RaftFind) {
				want = append(want, e.Protocol.Name)
			}
		}
		slices.Sort(names)
		slices.Sort(want)
		if !slices.Equal(names, want) {
			t.Errorf("%s has %v, expected %v: its main.go names the families", name, names, want)
		}
	}

	text, err := fs.ReadFile(protocols.Scenarios("raft-small"), "experiments/figure-16.txt")
	if err != nil {
		t.Fatal(err)
	}
	native := bridge.New(registry.Engines(all.Protocols())).With(trials.Verbs(all.Protocol))
	request := append([]byte("part 4 1 300\n----\n"), text...)
	if a, b := string(native.Handle(request)), string(find.Handle(request)); a != b || len(a) < 100 {
		t.Errorf("native result: %s; module result: %s", a, b)
	}
}
