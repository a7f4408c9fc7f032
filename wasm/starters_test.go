package wasm_test

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/engine"
	"quorumlab/wasm/modules"
)

// starterEntries returns a starter's protocols, as the full modules have them.
func starterEntries(starter string) []registry.Entry {
	names := modules.StarterProtocols(starter)
	return slices.DeleteFunc(all.Protocols(), func(e registry.Entry) bool { return !slices.Contains(names, e.Protocol.Name) })
}

func TestAStarterHasPartOfOneFullModule(t *testing.T) {
	for _, starter := range modules.Starters() {
		if !strings.HasSuffix(starter, "-starter") || slices.Contains(modules.Names(), starter) {
			t.Errorf("%s: a starter's name must end in -starter, and must not be part of a build", starter)
		}
		if protocols := modules.StarterProtocols(starter); len(protocols) == 0 || !all.Together(protocols) {
			t.Errorf("%s: no full module has all of %v", starter, protocols)
		}
		for _, e := range starterEntries(starter) {
			if slices.ContainsFunc(e.Protocol.Kinds, func(k engine.Kind) bool { return k.Bulk }) {
				t.Errorf("%s: %s has bulk traffic, so the starter's bridge needs WithMasses", starter, e.Protocol.Name)
			}
		}
	}
}
